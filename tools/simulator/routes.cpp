#include "simulator/routes.h"

#include <algorithm>
#include <utility>

namespace sidestep::simulator {

namespace {

constexpr Time kMinLookupInterval = kSecond;

}  // namespace

SimulatedRoutes::SimulatedRoutes(SimulationContext& context, SimulatedRule& rule, std::uint32_t producer)
    : tasks_(&context.tasks),
      cluster_(&context.cluster),
      rule_(&rule),
      producer_(producer),
      addresses_(static_cast<std::size_t>(context.cluster.size())),
      lookups_(context.scenario.topics.size()) {}

void SimulatedRoutes::start(Time first_poll) {
  for (std::int32_t topic = 0; topic < std::ssize(lookups_); ++topic) {
    poll(0, topic, lookups(topic).generation);
    schedule(first_poll, topic);
  }
}

std::optional<core::RouteData> SimulatedRoutes::look_up(Time now, std::int32_t topic) {
  lookups(topic).asked_at = now;
  schedule(now + kPollInterval, topic);
  std::optional<core::RouteData> route = cluster_->route(now, topic);
  if (!route) return route;
  for (std::int32_t b = 0; b < cluster_->size(); ++b) {
    const SimulatedBroker& broker = cluster_->broker(b);
    if (broker.queues(now, topic) == 0) continue;
    addresses_[static_cast<std::size_t>(b)] = broker.registered(now) ? std::optional(broker.address(now)) : std::nullopt;
  }
  return route;
}

void SimulatedRoutes::poll(Time now, std::int32_t topic, std::uint32_t generation) {
  if (generation != lookups(topic).generation) return;
  core::SetRoute event;
  event.topic = topic_name(topic);
  event.route = look_up(now, topic);
  if (event.route) rule_->step(now, std::move(event));
}

void SimulatedRoutes::refresh(Time now, std::int32_t topic) {
  schedule(std::max(now, lookups(topic).asked_at + kMinLookupInterval), topic);
}

void SimulatedRoutes::schedule(Time at, std::int32_t topic) {
  tasks_->add(at, {.kind = TaskKind::look_up, .producer = producer_, .subject = topic, .generation = ++lookups(topic).generation});
}

}  // namespace sidestep::simulator
