// Refreshes a topic with a new route (spec/route.md, RT).
#include <algorithm>
#include <set>
#include <utility>

#include "model/java_text.h"
#include "model/producer_state.h"
#include "model/queue_list.h"

namespace sidestep::model {
namespace {

using core::BrokerData;
using core::Fault;
using core::FaultKind;
using core::QueueData;
using core::RouteData;

void adapt_template_route(RouteData& route, std::int32_t default_queue_nums, bool strict) {
  if (!route.queue_datas && !strict) throw BadRoute{FaultKind::null, ""};
  if (!route.queue_datas) return;
  for (QueueData& data : *route.queue_datas) {
    data.read_queue_nums = std::min(default_queue_nums, data.read_queue_nums);
    data.write_queue_nums = data.read_queue_nums;
  }
}

template <class Data>
void sort_by_name(std::optional<std::vector<Data>>& datas) {
  if (!datas || datas->size() < 2) return;
  for (const Data& data : *datas) {
    if (!data.broker_name) throw BadRoute{FaultKind::null, ""};
  }
  std::stable_sort(datas->begin(), datas->end(), [](const Data& a, const Data& b) {
    return java_less(*a.broker_name, *b.broker_name);
  });
}

/// The route as Java compares it: sorted by broker name, so that the order of the parts makes no
/// difference. An absent part counts as empty.
RouteData normalised(RouteData route, const core::SelectionChoices& choices) {
  if (!choices.static_topics) route.topic_queue_mapping.reset();
  if (!route.queue_datas) route.queue_datas.emplace();
  if (!route.broker_datas) route.broker_datas.emplace();
  sort_by_name(route.queue_datas);
  sort_by_name(route.broker_datas);
  return route;
}

/// Checks what Java stores of a route that is a change: the addresses, and the owners of static
/// queues (RT-11).
void check_addresses(const RouteData& route, const core::SelectionChoices& choices) {
  if (!route.broker_datas) throw BadRoute{FaultKind::null, ""};
  for (const BrokerData& data : *route.broker_datas) {
    if (!data.broker_name || !data.broker_addrs) throw BadRoute{FaultKind::null, ""};
  }
  if (choices.static_topics && route.topic_queue_mapping) check_owners(*route.topic_queue_mapping);
}

Fault as_fault(const BadRoute& bad, bool strict) {
  if (bad.kind == FaultKind::too_many_queues) return {bad.kind, bad.part, std::nullopt};
  if (strict) return {FaultKind::bad_route, bad.part, std::nullopt};
  return {bad.kind, "", std::nullopt};
}

core::Published published(const PublishInfo& info, bool changed) {
  return {info.queues, info.order, changed};
}

/// Whether the route is a change for Java (RT-6).
bool is_change(const TopicEntry& topic, const RouteData& route,
               const core::SelectionChoices& choices) {
  if (!topic.route || normalised(*topic.route, choices) != normalised(route, choices)) return true;
  return topic.info->queues.empty();
}

/// Java: a route that is a change gives a new publish info with new counters.
core::Outcome java_refresh(ProducerState& producer, const std::string& name, RouteData route) {
  const auto known = producer.topics.find(name);
  if (known != producer.topics.end() && !is_change(known->second, route, producer.choices))
    return published(*known->second.info, false);
  check_addresses(route, producer.choices);
  auto info = std::make_shared<PublishInfo>(to_publish_info(producer, route));
  TopicEntry& topic = producer.topics[name];
  topic.info = info;
  topic.published = true;
  if (producer.choices.installs_first && !route.queue_datas) throw BadRoute{FaultKind::null, ""};
  topic.route = std::move(route);
  return published(*info, true);
}

std::set<std::string> brokers_of(const std::optional<RouteData>& route) {
  std::set<std::string> brokers;
  if (!route || !route->broker_datas) return brokers;
  for (const BrokerData& data : *route->broker_datas) {
    if (data.broker_name) brokers.insert(*data.broker_name);
  }
  return brokers;
}

/// `strict`: removes the fault items of the brokers that no route has any more [ST-6].
void remove_items_of_lost_brokers(ProducerState& producer,
                                  const std::set<std::string>& brokers_before) {
  std::set<std::string> brokers;
  for (const auto& [name, topic] : producer.topics) brokers.merge(brokers_of(topic.route));
  for (const std::string& broker : brokers_before) {
    if (brokers.contains(broker)) continue;
    remove_item(producer, broker);
  }
}

/// `strict`: the cursor stays.
core::Outcome strict_refresh(ProducerState& producer, const std::string& topic, RouteData route) {
  PublishInfo info = to_publish_info(producer, route);
  TopicEntry& known = producer.topics[topic];
  const PublishInfo& old = *known.info;
  const bool changed = !known.route || old.queues != info.queues || old.owners != info.owners ||
                       old.order != info.order;
  info.cursors = old.cursors;
  const std::set<std::string> brokers_before = brokers_of(known.route);
  known.route = std::move(route);
  known.published = true;
  *known.info = std::move(info);
  remove_items_of_lost_brokers(producer, brokers_before);
  return published(*known.info, changed);
}

}  // namespace

core::Outcome apply_route(ProducerState& producer, const std::string& topic, RouteData route,
                          std::optional<std::int32_t> default_queue_nums) {
  try {
    if (default_queue_nums)
      adapt_template_route(route, *default_queue_nums, producer.rule->strict());
    return producer.rule->strict() ? strict_refresh(producer, topic, std::move(route))
                                   : java_refresh(producer, topic, std::move(route));
  } catch (const BadRoute& bad) {
    return as_fault(bad, producer.rule->strict());
  }
}

}  // namespace sidestep::model
