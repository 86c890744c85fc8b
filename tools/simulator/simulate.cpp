#include "simulator/simulate.h"

#include <algorithm>
#include <atomic>
#include <deque>
#include <future>
#include <utility>

#include "protocol/json/parse.h"
#include "simulator/producer.h"

namespace sidestep::simulator {

namespace {

/// The runs of a scenario, without their results.
PlayedScenario prepare(const NamedScenario& named, const std::vector<ClientConfig>& clients) {
  try {
    check_ranges(named.scenario);
  } catch (const FormError& error) {
    throw FormError(named.name + ": " + error.what());
  }
  PlayedScenario played{named, {}};
  for (const ClientConfig& client : clients) played.runs.push_back({client});
  return played;
}

}  // namespace

Statistics simulate(Scenario scenario, const ClientConfig& client, std::uint64_t seed) {
  scenario.timeout = client.timeout.value_or(scenario.timeout);
  scenario.retries = client.retries.value_or(scenario.retries);
  check_ranges(scenario);
  SimulationContext context{scenario, client, seed};
  std::deque<SimulatedProducer> producers;
  for (std::int64_t i = 0; i < scenario.producers; ++i)
    producers.emplace_back(context, static_cast<std::uint32_t>(i));
  const auto is_sending = [](const SimulatedProducer& producer) {
    return producer.in_flight() > 0;
  };
  // After the end each send gets its outcome.
  while (context.tasks.next() < scenario.end * kMillisecond ||
         std::ranges::any_of(producers, is_sending)) {
    const Time now = context.tasks.next();
    const Task task = context.tasks.take();
    producers[task.producer].run_task(now, task);
  }
  return std::move(context.statistics);
}

std::vector<PlayedScenario> play(const std::vector<NamedScenario>& scenarios,
                                 const std::vector<ClientConfig>& clients,
                                 const PlayOptions& options) {
  std::vector<PlayedScenario> played;
  for (const NamedScenario& named : scenarios) played.push_back(prepare(named, clients));
  const std::size_t all = scenarios.size() * clients.size();
  std::atomic<std::size_t> taken = 0;
  const auto work = [&](bool reports) {
    for (std::size_t i = taken++; i < all; i = taken++) {
      if (reports) options.progress(i, all);
      PlayedScenario& one = played[i / clients.size()];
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
  return played;
}

}  // namespace sidestep::simulator
