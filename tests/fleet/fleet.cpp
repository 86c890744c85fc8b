#include "tests/fleet/fleet.h"

#include <cmath>
#include <random>

#include "tests/producer/sim_cluster.h"

namespace sidestep::fleet {
namespace {

/// Poisson arrivals. The distributions of <random> would differ between standard libraries.
std::vector<SendRecord> plan_sends(const Setup& setup, std::mt19937& random) {
  const double mean_gap = 1000 / (setup.load * setup.rate * static_cast<double>(setup.brokers));
  std::vector<SendRecord> sends;
  for (double time = 0; time < static_cast<double>(setup.end);) {
    sends.push_back({.start = static_cast<Millis>(time)});
    time -= mean_gap * std::log((static_cast<double>(random()) + 1) / 0x1p32);
  }
  return sends;
}

}  // namespace

std::vector<SendRecord> run(const Scenario& scenario, const producer::Settings& settings,
                            core::Mode mode, std::uint32_t seed) {
  const Setup& setup = scenario.setup;
  std::mt19937 random(seed);
  std::vector<SendRecord> sends = plan_sends(setup, random);

  test::SimCluster cluster(setup.brokers, /*queues=*/4);
  test::SimEnvironment& clock = cluster.environment;
  const Millis epoch = clock.now();
  for (const auto& broker : cluster.brokers) {
    broker->limit(setup.rate, setup.busy_after);
    for (const Event& event : scenario.events)
      if (event.brokers.find(broker->name()) != std::string::npos)
        clock.at(epoch + event.at, [&] { event.action(*broker); });
  }
  std::vector<std::unique_ptr<test::SimProducer>> producers;
  while (producers.size() < setup.producers) {
    cluster.start(settings);
    producers.push_back(std::move(cluster.producer));
  }

  const bool blocks = mode == core::Mode::sync;
  const bool is_strict = std::holds_alternative<producer::StrictRule>(settings.rule);
  const Duration default_timeout = is_strict ? std::chrono::seconds(30) : settings.timeout;
  const Duration timeout =
      blocks ? settings.timeout : settings.async_timeout.value_or(default_timeout);
  for (std::size_t i = 0; i < sends.size(); ++i) {
    SendRecord& send = sends[i];
    clock.run_until(epoch + send.start);
    const producer::Call call{
        .message = {.topic = "T", .body = std::to_string(i)}, .mode = mode, .blocks = blocks};
    const auto record = [&](const producer::SendResult& result) {
      send.latency = clock.now() - epoch - send.start;
      if (result.ok())
        send.broker = result.queue.broker_name;
      else
        send.latency = std::max(send.latency, producer::in_ms(timeout));
    };
    producers[random() % producers.size()]->submit({record}, call);
  }

  // Let the sends end, and the brokers store what is left in their queues.
  clock.run_for(60000 + setup.busy_after);
  for (const auto& broker : cluster.brokers)
    for (const auto& message : broker->stored()) ++sends.at(std::stoul(message.body)).copies;
  return sends;
}

Metrics measure(const std::vector<SendRecord>& sends) {
  double count = 0, failed = 0, duplicates = 0, latency = 0;
  for (const SendRecord& send : sends) {
    if (send.start < kWarmUp) continue;
    ++count;
    if (send.broker.empty()) ++failed;
    duplicates += std::max(send.copies - 1, 0);
    latency += static_cast<double>(send.latency);
  }
  return {100 * failed / count, 100 * duplicates / count, latency / count};
}

}  // namespace sidestep::fleet
