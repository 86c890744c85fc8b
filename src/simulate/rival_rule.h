// A rival in the send loop of `strict`. The loop decides about retries, limits and routes; the rival chooses the broker, and the queues of
// a broker take turns. No other file of the simulator knows core::StrictSend.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/rule/selection.h"
#include "core/rule/send_types.h"
#include "simulate/rivals.h"
#include "simulate/rule.h"

namespace sidestep::simulate {

class RivalRule final : public SimulatedRule {
 public:
  /// The context's client must be a rival.
  RivalRule(const SimulationContext& context, std::uint32_t producer);

  /// Takes SetRoute, Begin, Timer, and Observe for a send.
  core::Outcome step(Time now, const core::Event& event) override;

 private:
  /// What a topic has on one broker.
  struct Queues {
    std::int32_t count = 0;  ///< 0: the topic can't be written on this broker
    std::int32_t next = 0;
  };
  struct Route {
    std::vector<Queues> brokers;
    std::size_t turn = 0;  ///< the broker that comes next
  };
  struct Send {
    core::SendState state;
    std::string topic;
    Route* route = nullptr;
    std::vector<core::Mark> marks;  ///< by broker
    Time attempt_began = 0;
    bool refresh = false;  ///< the next attempt, or the end, asks for an early refresh of the route
  };

  Send& send_of(std::int32_t slot);
  Route& route_of(const std::string& topic);
  core::Outcome set_route(Time now, const core::SetRoute& event);
  core::Outcome begin(Time now, const core::Begin& event);
  /// Steps the send loop until its next action needs the caller.
  core::Outcome drive(Time now, Send& send, core::SendEvent event);
  core::Outcome outcome_of(Time now, Send& send, const core::SendAction& action);
  core::SendEvent select(Time now, Send& send);

  const SimulationContext* context_;
  check::SeededRandom random_;
  std::unique_ptr<Rival> rival_;
  std::map<std::string, Route> routes_;  ///< by topic
  std::vector<Send> sends_;              ///< by caller slot
  Candidates candidates_;                ///< a buffer for select()
};

}  // namespace sidestep::simulate
