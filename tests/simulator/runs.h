// Small scenarios, and their results.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/common/codes.h"
#include "simulator/simulate.h"

namespace sidestep::simulator {

/// Three brokers of 100 messages a second for 30 s.
inline Scenario scenario_with(std::vector<Fault> faults) {
  return {.rate = 100, .producers = 5, .end = 30000, .faults = std::move(faults)};
}

/// Faults that end attempts in every way. Some of them overlap.
inline std::vector<Fault> every_fault() {
  return {{.kind = FaultKind::grey, .brokers = {"a"}, .from = 2000, .to = 9000},
          {.kind = FaultKind::killed, .brokers = {"a"}, .from = 5000, .to = 8000},
          {.kind = FaultKind::frozen, .from = 10000, .to = 14000},
          {.kind = FaultKind::new_master, .brokers = {"b"}, .from = 15000, .to = 17000},
          {.kind = FaultKind::loses_responses, .brokers = {"c"}, .from = 18000, .to = 19000},
          {.kind = FaultKind::killed, .from = 20000, .to = 22000},
          {.kind = FaultKind::client_pause, .from = 23000, .to = 24000},
          {.kind = FaultKind::read_only, .from = 25000},
          {.kind = FaultKind::refused_messages, .every = 700, .code = core::kSystemError}};
}

inline Summary summary_of(const Scenario& scenario, const std::string& client) {
  return simulate(scenario, client_named(client), 1).summary();
}

inline std::vector<SecondStats> seconds_of(const Scenario& scenario, const std::string& client) {
  return simulate(scenario, client_named(client), 1).seconds();
}

}  // namespace sidestep::simulator
