#include "simulator/routes.h"

#include <algorithm>

namespace sidestep::simulator {

namespace {

constexpr Micros kMinRouteQueryInterval = kSecond;

}  // namespace

SimulatedRoutes::SimulatedRoutes(SimulationContext& context, SimulatedRule& rule,
                                 std::uint32_t producer)
    : tasks_(&context.tasks),
      cluster_(&context.cluster),
      rule_(&rule),
      producer_(producer),
      addresses_(static_cast<std::size_t>(context.cluster.size())),
      route_queries_(context.scenario.topics.size()) {}

void SimulatedRoutes::start(Micros first_poll) {
  for (std::int32_t topic = 0; topic < std::ssize(route_queries_); ++topic) {
    poll(0, topic, route_queries(topic).generation);
    schedule(first_poll, topic);
  }
}

bool SimulatedRoutes::query_route(Micros now, std::int32_t topic) {
  route_queries(topic).asked_at = now;
  schedule(now + kPollInterval, topic);
  const std::optional<Route> route = cluster_->route(now, topic);
  if (!route) return false;
  for (std::int32_t b = 0; b < cluster_->size(); ++b) {
    const SimulatedBroker& broker = cluster_->broker(b);
    if (broker.queues(now, topic) == 0) continue;
    addresses_[static_cast<std::size_t>(b)] =
        broker.registered(now) ? std::optional(broker.address(now)) : std::nullopt;
  }
  rule_->set_route(topic, *route);
  return true;
}

void SimulatedRoutes::poll(Micros now, std::int32_t topic, std::uint32_t generation) {
  if (generation == route_queries(topic).generation) query_route(now, topic);
}

void SimulatedRoutes::refresh(Micros now, std::int32_t topic) {
  schedule(std::max(now, route_queries(topic).asked_at + kMinRouteQueryInterval), topic);
}

void SimulatedRoutes::schedule(Micros at, std::int32_t topic) {
  tasks_->add(at, {.kind = TaskKind::query_route,
                   .producer = producer_,
                   .subject = topic,
                   .generation = ++route_queries(topic).generation});
}

}  // namespace sidestep::simulator
