// Runs many scenarios with many clients, on several threads.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "simulator/simulate.h"

namespace sidestep::simulator {

struct NamedScenario {
  std::string name;
  Scenario scenario;
};

/// A scenario run with one client.
struct SimulationRun {
  ClientConfig client;
  Summary summary{};
  std::vector<SecondStats> seconds{};  ///< empty without RunOptions::keep_seconds
};

/// A scenario run with each client.
struct ScenarioRuns : NamedScenario {
  std::vector<SimulationRun> runs;
};

struct RunOptions {
  std::uint64_t seed = 1;
  std::size_t jobs = 1;       ///< threads, at least 1; the results do not depend on their number
  bool keep_seconds = false;  ///< needs 8 bytes for each message
  /// counts runs; only the thread that called run_all() calls it
  std::function<void(std::size_t done, std::size_t all)> progress{};
};

/// Runs each scenario with each client. Throws InvalidInput that starts with the name of a
/// scenario that is out of range.
std::vector<ScenarioRuns> run_all(const std::vector<NamedScenario>& scenarios,
                                  const std::vector<ClientConfig>& clients,
                                  const RunOptions& options);

}  // namespace sidestep::simulator
