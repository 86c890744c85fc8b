#include "core/routes/java_routes.h"

#include <algorithm>
#include <utility>

#include "core/routes/queue_list.h"
#include "core/routes/utf16.h"

namespace sidestep::core {

namespace {

const Fault kNull{FaultKind::null, "", std::nullopt};

Fault as_fault(RouteError error) { return {error.kind, std::move(error.java_part), std::nullopt}; }

/// [RT-10] Whether Java can sort the route by broker name. A single element needs no name, because
/// it is compared with nothing.
bool is_sortable(const RouteData& route) {
  const auto named = [](const auto& list) {
    if (!list || list->size() < 2) return true;
    return std::ranges::all_of(*list,
                               [](const auto& data) { return data.broker_name.has_value(); });
  };
  return named(route.queue_datas) && named(route.broker_datas);
}

/// [RT-11] The error of a refresh that is a change. Java stores all addresses and static queues,
/// even if the list does not need them.
std::optional<Fault> refresh_fault(const RouteData& route, const SelectionChoices& choices) {
  if (!route.broker_datas) return kNull;
  for (const BrokerData& data : *route.broker_datas) {
    if (!data.broker_name || !data.broker_addrs) return kNull;
  }
  if (!choices.static_topics || !route.topic_queue_mapping) return std::nullopt;
  const QueueListResult mapped = from_mapping(route);
  const RouteError* error = std::get_if<RouteError>(&mapped);
  // [QL-14]: a mapping may be of any length
  if (error == nullptr || error->kind == FaultKind::too_many_queues) return std::nullopt;
  return as_fault(*error);
}

/// [RT-6] The route sorted by broker name, for the comparison with another one.
RouteData normalised(RouteData route, const SelectionChoices& choices) {
  const auto by_name = [](const auto& a, const auto& b) {
    return java_less(a.broker_name.value_or(""), b.broker_name.value_or(""));
  };
  if (!route.queue_datas) route.queue_datas.emplace();
  if (!route.broker_datas) route.broker_datas.emplace();
  std::stable_sort(route.queue_datas->begin(), route.queue_datas->end(), by_name);
  std::stable_sort(route.broker_datas->begin(), route.broker_datas->end(), by_name);
  if (!choices.static_topics) route.topic_queue_mapping.reset();
  return route;
}

}  // namespace

std::variant<PublishInfo, Fault> build_java(const RouteData& route,
                                            const SelectionChoices& choices) {
  if (const auto fault = refresh_fault(route, choices)) return *fault;
  QueueListResult built = build_list(route, choices.static_topics, false);
  if (RouteError* error = std::get_if<RouteError>(&built)) return as_fault(std::move(*error));
  PublishInfo& info = std::get<PublishInfo>(built);
  // a static topic's queues count as those of its mock broker
  info.endpoints = std::exchange(info.owners, {});
  return std::move(info);
}

Refresh refresh_java(const KnownRoute& known, const RouteData& route, bool from_template,
                     const SelectionChoices& choices) {
  if (from_template && !route.queue_datas) return {std::nullopt, kNull};  // [RT-12]
  if (known.route != nullptr) {
    // [RT-10] Java sorts both routes to compare them, and a missing name makes the sort throw.
    if (!is_sortable(*known.route) || !is_sortable(route)) return {std::nullopt, kNull};
    const bool changed = normalised(*known.route, choices) != normalised(route, choices);
    if (!changed && !known.info.queues.empty()) return {};  // [RT-6]: an empty list is rebuilt
  }
  auto built = build_java(route, choices);
  // [RT-7] Broken route data leave the previous publish info in use.
  if (Fault* fault = std::get_if<Fault>(&built)) return {std::nullopt, std::move(*fault)};
  Refresh refresh;
  refresh.info = std::get<PublishInfo>(std::move(built));
  if (choices.installs_first && !route.queue_datas) refresh.fault = kNull;  // [RT-13]
  return refresh;
}

WriteQueueNums write_queue_nums_of(const PublishInfo& info, std::string_view broker,
                                   const SelectionChoices& choices) {
  if (!info.queue_datas) return {true, -1};
  for (const QueueData& data : *info.queue_datas) {
    if (choices.writable_only && (data.perm & kWritable) == 0) continue;  // [SE-22]
    if (!data.broker_name) return {true, -1};
    if (*data.broker_name != broker) continue;
    return {false, data.write_queue_nums};
  }
  return {};
}

}  // namespace sidestep::core
