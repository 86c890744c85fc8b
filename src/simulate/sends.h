// The sends of one producer: executes the rule's actions, and reports their results to the rule.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "simulate/cluster.h"
#include "simulate/routes.h"
#include "simulate/rule.h"
#include "simulate/statistics.h"
#include "simulate/task_queue.h"

namespace sidestep::simulate {

class SimulatedSends {
 public:
  /// All arguments must outlive this object.
  SimulatedSends(const ClientConfig& client, TaskQueue& tasks, SimulatedCluster& cluster, Statistics& statistics, SimulatedRoutes& routes,
                 SimulatedRule& rule, std::uint32_t producer);

  /// Sends a message. `refusal`: the code with which every broker refuses it; 0: none.
  void begin(Time now, std::int32_t refusal);
  void answered(Time now, const Task& task);
  void timer(Time now, const Task& task);

  std::size_t in_flight() const { return sends_.size() - idle_.size(); }

 private:
  struct Send {
    Time began = 0;
    Time deadline = 0;             ///< when the limit of the attempt in flight has passed
    std::uint32_t generation = 0;  ///< grows with each wait, so that earlier tasks become stale
    std::int32_t refusal = 0;
  };

  std::int32_t take_slot();
  Send& at(std::int32_t slot) { return sends_[static_cast<std::size_t>(slot)]; }
  /// Does what the rule asks for, until the send has to wait.
  void advance(Time now, std::int32_t slot, core::Outcome outcome);
  /// Starts an attempt. Returns the rule's next outcome if the attempt ended at once.
  std::optional<core::Outcome> attempt(Time now, std::int32_t slot, const core::Attempt& attempt);
  core::Outcome look_up(Time now, std::int32_t slot, const core::Lookup& lookup);
  void finish(Time now, std::int32_t slot, const core::Finished& end);
  core::Outcome observe(Time now, std::int32_t slot, core::What what, std::int32_t code);
  void wait(Time until, TaskKind kind, std::int32_t slot, const BrokerReply& reply = {});

  const ClientConfig* client_;
  TaskQueue* tasks_;
  SimulatedCluster* cluster_;
  Statistics* statistics_;
  SimulatedRoutes* routes_;
  SimulatedRule* rule_;
  std::uint32_t producer_;
  core::Event begin_, observe_;    ///< events with the members that are the same for all sends
  std::vector<Send> sends_;        ///< by caller slot, which stands for a thread of the application
  std::deque<std::int32_t> idle_;  ///< free slots; the slot that was used last is at the end
};

}  // namespace sidestep::simulate
