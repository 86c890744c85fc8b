#include "simulator/cluster.h"

namespace sidestep::simulator {

SimulatedCluster::SimulatedCluster(const Scenario& scenario, std::uint64_t seed) {
  for (std::int64_t number = 0; number < scenario.brokers; ++number)
    brokers_.emplace_back(scenario, broker_name(number), seed);
  for (std::int32_t topic = 0; topic < std::ssize(scenario.topics); ++topic) {
    for (const SimulatedBroker& broker : brokers_)
      if (broker.queues(0, topic) > 0) topics_.push_back(topic);
  }
}

std::optional<Route> SimulatedCluster::route(Micros now, std::int32_t topic) const {
  Route route;
  for (const SimulatedBroker& broker : brokers_) {
    const std::int32_t queues = broker.queues(now, topic);
    if (queues == 0 || !broker.registered(now)) continue;
    route[broker.name()] = broker.writable(now) ? queues : 0;
  }
  if (route.empty()) return std::nullopt;
  return route;
}

}  // namespace sidestep::simulator
