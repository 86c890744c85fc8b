#include "simulator/simulate.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "simulator/producer.h"

namespace sidestep::simulator {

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
    const Micros now = context.tasks.next();
    const Task task = context.tasks.take();
    producers[task.producer].run_task(now, task);
  }
  return std::move(context.statistics);
}

}  // namespace sidestep::simulator
