// The sends of one producer: executes the rule's actions, and reports their results to the rule.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "simulator/context.h"
#include "simulator/routes.h"
#include "simulator/rule.h"

namespace sidestep::simulator {

struct Message {
  std::int32_t topic = 0;  ///< the position in the scenario's topics
  /// the code with which every broker refuses the message; 0: none. The results count only the
  /// others
  std::int32_t refusal = 0;
  bool awaited = false;  ///< a thread sends its next message when this one is done
};

class SimulatedSends {
 public:
  /// All arguments must outlive this object.
  SimulatedSends(SimulationContext& context, SimulatedRoutes& routes, SimulatedRule& rule,
                 std::uint32_t producer);

  void begin(Micros now, const Message& message);
  void on_response(Micros now, const Task& task);
  void timer(Micros now, const Task& task);

  std::size_t in_flight() const { return sends_.size() - idle_.size(); }

 private:
  struct Send {
    Message message{};
    bool oneway = false;
    std::int32_t attempt = 0;  ///< the number of the latest one
    Micros began = 0;
    std::int32_t copies = 0;    ///< how many of its attempts the brokers store
    Micros stored_at = kNever;  ///< the first of these copies
    /// Java: the broker on whose connection the send waits for a response
    std::optional<std::int32_t> connection{};
    /// the generation of its responses; it grows when the send gives up all open attempts
    std::uint32_t responses = 0;
    /// the generation of its timer; it grows with each action of the rule
    std::uint32_t timers = 0;
  };

  std::int32_t take_slot();
  Send& at(std::int32_t slot) { return sends_[static_cast<std::size_t>(slot)]; }
  /// Does what the rule asks for, until the send has to wait.
  void advance(Micros now, std::int32_t slot, Step step);
  /// Starts an attempt. Returns the rule's next step if the attempt ended at once.
  std::optional<Step> attempt(Micros now, std::int32_t slot, const Step& step);
  /// What the client's transport notices of a reply.
  BrokerReply as_seen_by_client(BrokerReply reply, bool oneway) const;
  /// Hands the message to a broker, and counts the copy if the broker stores it.
  BrokerReply transmit(Micros now, Send& send, std::int32_t broker, std::int32_t address,
                       std::int32_t queue);
  /// The sends that wait on the connection fail at once. The broker still processes their requests.
  void close_connection(Micros now, std::int32_t broker);
  Step query_route(Micros now, std::int32_t slot, Query query);
  void finish(Micros now, std::int32_t slot, bool is_confirmed);
  void add_response(std::int32_t slot, std::int32_t attempt, const BrokerReply& reply);
  void set_timer(Micros due, std::int32_t slot);

  SimulationContext* context_;
  SimulatedRoutes* routes_;
  SimulatedRule* rule_;
  std::uint32_t producer_;
  bool java_, modern_, closes_on_timeout_;
  SendOptions options_;
  std::vector<Send> sends_;        ///< by caller slot, which stands for a thread of the application
  std::deque<std::int32_t> idle_;  ///< free slots; the slot that was used last is at the end
};

}  // namespace sidestep::simulator
