// The rule of one producer: the core's executor, with virtual time and seeded random numbers.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "check/random/random.h"
#include "core/executor.h"
#include "simulate/client.h"
#include "simulate/task_queue.h"

namespace sidestep::simulate {

/// The topic of every message.
inline const std::string kTopic = "T";

class SimulatedRule {
 public:
  SimulatedRule(const ClientConfig& client, std::vector<std::string> brokers, std::uint64_t seed, std::int64_t producer);

  /// Executes an event at `now`. Sets the clock and supplies draws first, as the networked producer does.
  core::Outcome step(Time now, const core::Event& event);

 private:
  void supply_entropy();

  core::Executor executor_;
  check::SeededRandom random_;
  std::vector<std::string> brokers_;
  std::int64_t clock_ = -1;
};

}  // namespace sidestep::simulate
