#include "simulator/runner.h"

#include <algorithm>
#include <atomic>
#include <future>

#include "support/json/parse.h"

namespace sidestep::simulator {

namespace {

/// The runs of a scenario, without their results.
ScenarioRuns prepare(const NamedScenario& named, const std::vector<ClientConfig>& clients) {
  try {
    check_ranges(named.scenario);
  } catch (const InvalidInput& error) {
    throw InvalidInput(named.name + ": " + error.what());
  }
  ScenarioRuns results{named, {}};
  for (const ClientConfig& client : clients) results.runs.push_back({client});
  return results;
}

}  // namespace

std::vector<ScenarioRuns> run_all(const std::vector<NamedScenario>& scenarios,
                                  const std::vector<ClientConfig>& clients,
                                  const RunOptions& options) {
  std::vector<ScenarioRuns> results;
  for (const NamedScenario& named : scenarios) results.push_back(prepare(named, clients));
  const std::size_t all = scenarios.size() * clients.size();
  std::atomic<std::size_t> taken = 0;
  const auto work = [&](bool reports) {
    for (std::size_t i = taken++; i < all; i = taken++) {
      if (reports) options.progress(i, all);
      ScenarioRuns& one = results[i / clients.size()];
      SimulationRun& run = one.runs[i % clients.size()];
      const Statistics statistics = simulate(one.scenario, run.client, options.seed);
      run.summary = statistics.summary();
      if (options.keep_seconds) run.seconds = statistics.seconds();
    }
  };
  std::vector<std::future<void>> workers;
  while (workers.size() + 1 < std::min(options.jobs, all))
    workers.push_back(std::async(std::launch::async, work, false));
  work(options.progress != nullptr);
  for (std::future<void>& worker : workers) worker.get();
  return results;
}

}  // namespace sidestep::simulator
