#include "simulate/routes.h"

#include <algorithm>

namespace sidestep::simulate {

namespace {

constexpr Time kMinLookupInterval = kSecond;

}  // namespace

SimulatedRoutes::SimulatedRoutes(TaskQueue& tasks, const SimulatedCluster& cluster, SimulatedRule& rule, std::uint32_t producer)
    : tasks_(&tasks), cluster_(&cluster), rule_(&rule), producer_(producer), addresses_(static_cast<std::size_t>(cluster.size())) {}

void SimulatedRoutes::start(Time first_poll) {
  poll(0, generation_);
  schedule(first_poll);
}

std::optional<core::RouteData> SimulatedRoutes::look_up(Time now) {
  asked_at_ = now;
  schedule(now + kPollInterval);
  std::optional<core::RouteData> route = cluster_->route(now);
  if (!route) return route;
  for (std::int32_t b = 0; b < cluster_->size(); ++b) {
    const SimulatedBroker& broker = cluster_->broker(b);
    addresses_[static_cast<std::size_t>(b)] = broker.registered(now) ? std::optional(broker.address(now)) : std::nullopt;
  }
  return route;
}

void SimulatedRoutes::poll(Time now, std::uint32_t generation) {
  if (generation != generation_) return;
  core::SetRoute event;
  event.topic = kTopic;
  event.route = look_up(now);
  if (event.route) rule_->step(now, event);
}

void SimulatedRoutes::refresh(Time now) { schedule(std::max(now, asked_at_ + kMinLookupInterval)); }

std::vector<std::string> SimulatedRoutes::resolved() const {
  std::vector<std::string> names;
  for (std::int32_t b = 0; b < cluster_->size(); ++b)
    if (address(b)) names.push_back(cluster_->broker(b).name());
  return names;
}

void SimulatedRoutes::schedule(Time at) {
  tasks_->add(at, {.kind = TaskKind::look_up, .producer = producer_, .generation = ++generation_});
}

}  // namespace sidestep::simulate
