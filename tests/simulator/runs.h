// Small scenarios, and their results.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/common/codes.h"
#include "simulator/simulate.h"

namespace sidestep::simulator {

/// Three brokers of 100 messages a second for 30 s.
inline Scenario scenario_with(std::vector<Trouble> troubles) {
  return {.rate = 100, .producers = 5, .end = 30000, .troubles = std::move(troubles)};
}

/// Troubles that end attempts in every way. Some of them overlap.
inline std::vector<Trouble> every_trouble() {
  return {{.kind = TroubleKind::grey, .brokers = {"a"}, .from = 2000, .to = 9000},
          {.kind = TroubleKind::down, .brokers = {"a"}, .from = 5000, .to = 8000},
          {.kind = TroubleKind::pause, .from = 10000, .to = 14000},
          {.kind = TroubleKind::new_master, .brokers = {"b"}, .from = 15000, .to = 17000},
          {.kind = TroubleKind::mute, .brokers = {"c"}, .from = 18000, .to = 19000},
          {.kind = TroubleKind::down, .from = 20000, .to = 22000},
          {.kind = TroubleKind::client_pause, .from = 23000, .to = 24000},
          {.kind = TroubleKind::read_only, .from = 25000},
          {.kind = TroubleKind::refused_messages, .every = 700, .code = core::kSystemError}};
}

inline Summary summary_of(const Scenario& scenario, const std::string& client) {
  return simulate(scenario, client_named(client), 1).summary();
}

inline std::vector<SecondStats> seconds_of(const Scenario& scenario, const std::string& client) {
  return simulate(scenario, client_named(client), 1).seconds();
}

}  // namespace sidestep::simulator
