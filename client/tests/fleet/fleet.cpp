#include "client/tests/fleet/fleet.h"

#include <cmath>
#include <random>

#include "client/tests/fleet/java_producer.h"
#include "client/tests/unit/sim_cluster.h"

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

/// The send function of one producer.
using Sender = std::function<void(std::string body, Done done)>;

std::vector<SendRecord> run_senders(const Scenario& scenario, Duration timeout, std::uint32_t seed,
                                    const std::function<Sender(test::SimCluster&)>& make_sender) {
  const Setup& setup = scenario.setup;
  std::mt19937 random(seed);
  std::vector<SendRecord> sends = plan_sends(setup, random);

  test::SimCluster cluster(setup.brokers, kQueues);
  test::SimEnvironment& clock = cluster.environment;
  const Millis epoch = clock.now();
  for (const auto& broker : cluster.brokers) {
    broker->limit(setup.rate, setup.busy_after);
    for (const Event& event : scenario.events)
      if (event.brokers.find(broker->name()) != std::string::npos)
        clock.at(epoch + event.at, [&] { event.action(*broker); });
  }
  std::vector<Sender> senders;
  while (senders.size() < setup.producers) senders.push_back(make_sender(cluster));

  for (std::size_t i = 0; i < sends.size(); ++i) {
    SendRecord& send = sends[i];
    clock.run_until(epoch + send.start);
    senders[random() % senders.size()](std::to_string(i), [&](const std::string& broker) {
      send.latency = clock.now() - epoch - send.start;
      send.broker = broker;
      if (broker.empty()) send.latency = std::max(send.latency, client::in_ms(timeout));
    });
  }

  // Let the sends end, and the brokers store what is left in their queues.
  clock.run_for(60000 + setup.busy_after);
  for (const auto& broker : cluster.brokers)
    for (const auto& message : broker->stored()) ++sends.at(std::stoul(message.body)).copies;
  return sends;
}

template <class Rule>
Sender java_sender(test::SimCluster& cluster, const JavaSettings& settings, std::uint32_t seed) {
  return std::bind_front(
      &JavaProducer<Rule>::send,
      std::make_shared<JavaProducer<Rule>>(cluster.environment, cluster.brokers, settings, seed));
}

}  // namespace

std::vector<SendRecord> run(const Scenario& scenario, const client::Settings& settings,
                            core::strict::Mode mode, std::uint32_t seed) {
  const bool blocks = mode == core::strict::Mode::sync;
  const Duration timeout = blocks ? settings.timeout : settings.async_timeout;
  return run_senders(scenario, timeout, seed, [&](test::SimCluster& cluster) -> Sender {
    cluster.start(settings);
    return [=, own = std::shared_ptr(std::move(cluster.producer))](std::string body, Done done) {
      const auto record = [done](const client::SendResult& result) {
        done(result.ok() ? result.queue.broker_name : "");
      };
      own->submit({record}, {.message = {"T", std::move(body)}, .mode = mode, .blocks = blocks});
    };
  });
}

std::vector<SendRecord> run(const Scenario& scenario, const JavaSettings& settings,
                            std::uint32_t seed) {
  std::mt19937 seeds(seed);
  return run_senders(scenario, settings.timeout, seed, [&](test::SimCluster& cluster) {
    const auto own_seed = static_cast<std::uint32_t>(seeds());
    return settings.is_classic ? java_sender<Classic>(cluster, settings, own_seed)
                               : java_sender<Modern>(cluster, settings, own_seed);
  });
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
