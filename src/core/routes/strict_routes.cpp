#include "core/routes/strict_routes.h"

#include <utility>

#include "core/routes/queue_list.h"

namespace sidestep::core {

namespace {

using Path = std::optional<std::string>;

/// [QL-8] The first part that is missing in the queue mapping.
Path missing_in_mapping(const RouteData& route) {
  for (const auto& [name, mapping] : *route.topic_queue_mapping) {
    const std::string path = "topicQueueMappingByBroker." + name + ".";
    if (!mapping.scope) return path + "scope";
    if (!mapping.curr_id_map) return path + "currIdMap";
    if (!mapping.bname) return path + "bname";
  }
  return std::nullopt;
}

/// The first part that is missing in the queue data. The broker data are checked only if any queue
/// data are writable.
Path missing_in_queue_datas(const RouteData& route) {
  if (!route.queue_datas) return "queueDatas";
  bool writable = false;
  for (std::size_t i = 0; i < route.queue_datas->size(); ++i) {
    const QueueData& data = (*route.queue_datas)[i];
    if (!data.broker_name) return path_of("queueDatas", i, "brokerName");
    writable = writable || (data.perm & kWritable) != 0;
  }
  if (!writable) return std::nullopt;
  if (!route.broker_datas) return "brokerDatas";
  for (std::size_t i = 0; i < route.broker_datas->size(); ++i) {
    const BrokerData& data = (*route.broker_datas)[i];
    if (!data.broker_name) return path_of("brokerDatas", i, "brokerName");
    if (!data.broker_addrs) return path_of("brokerDatas", i, "brokerAddrs");
  }
  return std::nullopt;
}

/// [RT-7] The first missing part among those that the list needs.
Path missing_part(const RouteData& route) {
  switch (source_of(route, true)) {
    case ListSource::mapping: return missing_in_mapping(route);
    case ListSource::queue_datas: return missing_in_queue_datas(route);
    case ListSource::order_conf:
    default: return std::nullopt;
  }
}

}  // namespace

std::variant<PublishInfo, Fault> build_strict(const RouteData& route) {
  if (Path path = missing_part(route))
    return Fault{FaultKind::bad_route, std::move(*path), std::nullopt};
  QueueListResult built = build_list(route, true, true);
  if (RouteError* error = std::get_if<RouteError>(&built)) {
    // everything else was checked or left out before
    return Fault{FaultKind::too_many_queues, std::move(error->path), std::nullopt};
  }
  PublishInfo& info = std::get<PublishInfo>(built);
  // [QL-15] If all entries are bad, the previous list serves better than an empty one.
  if (info.queues.empty() && !info.skipped.empty())
    return Fault{FaultKind::bad_route, info.skipped.front(), std::nullopt};
  return std::move(info);
}

namespace {

/// [RT-6] Whether both send the same messages to the same places. Other route data do not matter.
bool same(const PublishInfo& a, const PublishInfo& b) {
  return a.queues == b.queues && a.owners == b.owners && a.order == b.order;
}

}  // namespace

Refresh refresh_strict(const KnownRoute& known, const RouteData& route) {
  Refresh refresh;
  auto built = build_strict(route);
  if (Fault* fault = std::get_if<Fault>(&built)) {  // [RT-7]
    refresh.fault = std::move(*fault);
    return refresh;
  }
  PublishInfo& info = std::get<PublishInfo>(built);
  refresh.skipped = info.skipped;
  if (known.route == nullptr || !same(info, known.info)) refresh.info = std::move(info);
  refresh.keeps_cursors = true;         // [ST-13]
  refresh.removes_lost_brokers = true;  // [ST-6]
  return refresh;
}

}  // namespace sidestep::core
