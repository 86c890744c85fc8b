// Applies new route data: refreshes the publish info of a topic. Spec: spec/route.md (RT).
#include <set>
#include <utility>

#include "core/executor/choose.h"
#include "core/executor/steps.h"

namespace sidestep::core {

namespace {

void install(ProducerState& producer, TopicEntry& topic, PublishInfo info, bool keeps_cursors) {
  // A new object, because a send of a Java release keeps selecting from the old one [SL-19].
  const auto active = std::make_shared<ActivePublishInfo>();
  active->list.reserve(info.queues.size());
  for (std::size_t i = 0; i < info.queues.size(); ++i) {
    const QueueName& queue = info.queues[i];
    active->list.push_back(
        {producer.names.id(info.owners.empty() ? queue.broker : info.owners[i]), queue.id});
  }
  active->turn.build(active->list);
  active->info = std::move(info);
  if (keeps_cursors) active->cursors = topic.active->cursors;
  topic.active = active;
  topic.published = true;
}

/// Calls `visit` with the name of each broker of a route.
template <class F>
void for_each_broker(const std::optional<RouteData>& route, F visit) {
  if (!route || !route->broker_datas) return;
  for (const BrokerData& data : *route->broker_datas) {
    if (data.broker_name) visit(*data.broker_name);
  }
}

/// [ST-6] Removes the fault items of the brokers that the topic's old route had and that no route
/// has now.
void remove_items_of_lost_brokers(ProducerState& producer,
                                  const std::optional<RouteData>& old_route,
                                  const std::optional<RouteData>& new_route) {
  std::set<std::string> lost;
  for_each_broker(old_route, [&](const std::string& name) { lost.insert(name); });
  for_each_broker(new_route, [&](const std::string& name) { lost.erase(name); });
  if (lost.empty()) return;
  for (const auto& [name, topic] : producer.topics)
    for_each_broker(topic.route, [&](const std::string& broker) { lost.erase(broker); });
  for (const std::string& name : lost) producer.remove_fault_item(name);
}

}  // namespace

RouteData from_template(RouteData route, std::int32_t default_queue_nums) {
  if (!route.queue_datas) return route;
  for (QueueData& data : *route.queue_datas) {
    data.read_queue_nums = std::min(default_queue_nums, data.read_queue_nums);
    data.write_queue_nums = data.read_queue_nums;
  }
  return route;
}

bool route_is_unchanged(const ProducerState& producer, const SetRoute& event) {
  if (!ignores_equal_routes(*producer.rule) || event.default_queue_nums) return false;
  const auto found = producer.topics.find(event.topic);
  return found != producer.topics.end() && found->second.route == event.route;
}

Outcome set_route(ProducerState& producer, const SetRoute& event) {
  if (event.route.has_value() == event.failure.has_value()) return bad_event("route");
  if (!event.route) return Done{};  // [RT-9]: an old route is better than none
  const bool is_template = event.default_queue_nums.has_value();
  RouteData route =
      is_template ? from_template(*event.route, *event.default_queue_nums) : *event.route;
  const auto found = producer.topics.find(event.topic);
  const TopicEntry unknown;  // not a global, which could be destroyed before a global producer
  const TopicEntry& before = found == producer.topics.end() ? unknown : found->second;
  const KnownRoute known{before.active->info, before.route ? &*before.route : nullptr};
  Refresh refresh = core::refresh(known, route, is_template, *producer.rule);
  // [RT-13] Old releases install the publish info before they fail, so the fault comes second.
  if (refresh.info)
    install(producer, producer.topics[event.topic], std::move(*refresh.info),
            refresh.keeps_cursors);
  if (refresh.fault) return *refresh.fault;
  TopicEntry& topic = producer.topics[event.topic];
  const std::optional<RouteData> old_route = std::exchange(topic.route, std::move(route));
  if (refresh.removes_lost_brokers) remove_items_of_lost_brokers(producer, old_route, topic.route);
  return Published{queue_names_of(producer, *topic.active), topic.active->info.order,
                   refresh.info.has_value(), std::move(refresh.skipped)};
}

}  // namespace sidestep::core
