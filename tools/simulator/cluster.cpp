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

std::optional<core::RouteData> SimulatedCluster::route(Time now, std::int32_t topic) const {
  core::RouteData route;
  route.queue_datas.emplace();
  route.broker_datas.emplace();
  for (const SimulatedBroker& broker : brokers_) {
    const std::int32_t queues = broker.queues(now, topic);
    if (queues == 0 || !broker.registered(now)) continue;
    route.queue_datas->push_back({broker.name(), queues, queues,
                                  broker.writable(now) ? kReadableAndWritable : kReadable, 0});
    const std::string address = broker.name() + std::to_string(broker.address(now)) + ":10911";
    route.broker_datas->push_back(
        {broker.name(), std::map<std::int64_t, std::optional<std::string>>{{0, address}}});
  }
  if (route.queue_datas->empty()) return std::nullopt;
  return route;
}

}  // namespace sidestep::simulator
