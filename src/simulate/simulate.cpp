#include "simulate/simulate.h"

#include <algorithm>
#include <deque>

#include "simulate/producer.h"

namespace sidestep::simulate {

std::vector<SecondStats> simulate(const Scenario& scenario, const ClientConfig& client, std::uint64_t seed) {
  check_ranges(scenario);
  TaskQueue tasks;
  SimulatedCluster cluster(scenario, seed);
  Statistics statistics(scenario);
  const SimulationContext context{scenario, client, seed, tasks, cluster, statistics};
  std::deque<SimulatedProducer> producers;
  for (std::int64_t i = 0; i < scenario.producers; ++i) producers.emplace_back(context, static_cast<std::uint32_t>(i));
  const auto is_sending = [](const SimulatedProducer& producer) { return producer.in_flight() > 0; };
  // After the end each send gets its outcome.
  while (tasks.next() < scenario.end * kMillisecond || std::ranges::any_of(producers, is_sending)) {
    const Time now = tasks.next();
    const Task task = tasks.take();
    producers[task.producer].run_task(now, task);
  }
  return statistics.seconds();
}

}  // namespace sidestep::simulate
