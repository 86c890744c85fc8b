// Turns a name server's route data into the queue list from which the rules select.
// Java: topicRouteData2TopicPublishInfo. Spec: spec/route.md. The header needs no compiled library.
//
//   const auto converted = sidestep::to_publish_info(route);
//   if (const auto* info = std::get_if<sidestep::PublishInfo>(&converted))
//     strategy.set_queues("orders", info->list);
#pragma once

#include <algorithm>
#include <array>
#include <charconv>
#include <variant>

#include "detail/utf16.h"
#include "route_data.h"
#include "strategy_types.h"

namespace sidestep {

/// The queues of a topic that a producer may send to; the result of to_publish_info().
struct PublishInfo {
  QueueList list;      ///< set_queues() of each rule accepts it
  bool order = false;  ///< [QL-1] the list comes from RouteData::order_topic_conf
  /// [QL-15] The bad entries of that configuration, such as `orderTopicConf[1]`.
  std::vector<std::string> skipped{};
};

/// [RT-7] Why route data could not be converted to a PublishInfo.
struct RouteError {
  /// A required part is missing or invalid, or the list would exceed kMaxQueues [QL-14].
  enum Kind : std::uint8_t { malformed, too_many_queues };
  Kind kind = malformed;
  std::string part;  ///< the first part that is wrong, such as `queueDatas[1].brokerName`
};

/// The name of the enumerator.
inline const char* name_of(RouteError::Kind kind) {
  return std::array{"malformed", "too_many_queues"}.at(kind);
}
/// Prints name_of(kind).
inline std::ostream& operator<<(std::ostream& out, RouteError::Kind kind) {
  return out << name_of(kind);
}

namespace detail {

// Each function add_…() fills `info` from one source, or returns what is wrong.
using RouteProblem = std::optional<RouteError>;

inline RouteProblem malformed(std::string part) {
  return {{RouteError::malformed, std::move(part)}};
}
inline RouteProblem too_many(std::string part) {
  return {{RouteError::too_many_queues, std::move(part)}};
}
inline std::string element(const char* list, std::size_t i) {
  return list + ("[" + std::to_string(i) + "]");
}

inline bool is_name(const std::optional<std::string>& name) { return name && !name->empty(); }

/// Appends the queues 0 .. n-1 of a broker. Returns false if the list would get too long [QL-14].
inline bool append(QueueList& list, std::string_view broker, std::int32_t n) {
  if (n > kMaxQueues - std::ssize(list.queues)) return false;
  MessageQueue queue{std::string(broker), 0};
  for (; queue.queue_id < n; ++queue.queue_id) list.queues.push_back(queue);
  return true;
}

// ---- From an order configuration, such as `a:4;b:8` ----

/// Removes the first piece of a text, and its separator. Returns the piece.
inline std::string_view take_piece(std::string_view& text, char separator) {
  const std::string_view piece = text.substr(0, text.find(separator));
  text.remove_prefix((std::min)(piece.size() + 1, text.size()));
  return piece;
}

/// [QL-4] Parses a number like Integer.parseInt in Java, but accepts only ASCII digits.
inline std::optional<std::int32_t> parse_int(std::string_view text) {
  if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
  std::int32_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return value;
}

/// [QL-1] [QL-2] [QL-3] Adds the queues of an order configuration such as "a:4;b:4". Invalid
/// entries are skipped and reported, so that one typo does not disable the topic [QL-15].
inline RouteProblem add_ordered_queues(PublishInfo& info, std::string_view conf) {
  info.order = true;
  while (conf.ends_with(';')) conf.remove_suffix(1);
  for (std::size_t i = 0; !conf.empty(); ++i) {
    std::string_view entry = take_piece(conf, ';');
    const std::string_view broker = take_piece(entry, ':');
    const std::optional<std::int32_t> n = parse_int(take_piece(entry, ':'));
    if (!n || broker.empty() || broker.find_first_of(" \t\r\n") != std::string_view::npos)
      info.skipped.push_back(element("orderTopicConf", i));
    else if (!append(info.list, broker, *n))
      return too_many(element("orderTopicConf", i));
  }
  // If all entries are bad, the previous list serves better than an empty one.
  if (info.list.queues.empty() && !info.skipped.empty()) return malformed(info.skipped.front());
  return std::nullopt;
}

// ---- From the queue mapping of a static topic ----

/// [QL-6] A scope of a static topic. It has the ids 0 .. total-1.
struct StaticScope {
  std::int32_t total = 0;
  std::string total_part;  ///< the path of the field that `total` came from, for errors
  std::map<std::int32_t, const QueueMapping*> owners;

  void add(const QueueMapping& entry, const std::string& part) {
    if (entry.epoch >= -1 && entry.total_queues > total) {
      total = entry.total_queues;
      total_part = part + ".totalQueues";
    }
    for (const auto& [id, local] : *entry.curr_id_map) {
      // A queue that has moved is in two entries. The newer epoch names its owner.
      const QueueMapping*& owner = owners[id];
      if (owner == nullptr || owner->epoch <= entry.epoch) owner = &entry;
    }
  }
  /// [QL-16] The broker that has the queue; the placeholder name (Java's "mock broker") if no entry
  /// lists the queue.
  const std::string& owner_of(const MessageQueue& queue) const {
    const auto found = owners.find(queue.queue_id);
    return found == owners.end() ? queue.broker_name : *found->second->bname;
  }
};

/// [QL-5] [QL-8] Adds the logical queues of a static topic, and the broker that owns each one.
inline RouteProblem add_static_queues(PublishInfo& info,
                                      const std::map<std::string, QueueMapping>& mapping) {
  std::map<std::string, StaticScope> scopes;
  for (const auto& [broker, entry] : mapping) {
    const std::string part = "topicQueueMappingByBroker." + broker;
    if (!entry.scope) return malformed(part + ".scope");
    if (!entry.curr_id_map) return malformed(part + ".currIdMap");
    if (!is_name(entry.bname)) return malformed(part + ".bname");
    scopes[*entry.scope].add(entry, part);
  }
  std::map<std::string, const StaticScope*> by_mock_broker;
  for (const auto& [name, scope] : scopes) {
    // [QL-7] A logical queue keeps this broker name when it moves to another owner.
    const std::string mock_broker = (name == "__global__" ? "__syslo" : "__syslo__") + name;
    if (!append(info.list, mock_broker, scope.total)) return too_many(scope.total_part);
    by_mock_broker.emplace(mock_broker, &scope);
  }
  std::ranges::stable_sort(info.list.queues, {}, &MessageQueue::queue_id);
  for (const MessageQueue& queue : info.list.queues)
    info.list.owners.push_back(by_mock_broker[queue.broker_name]->owner_of(queue));
  return std::nullopt;
}

// ---- From the queue data ----

inline RouteProblem add_writable_queues(PublishInfo& info, const RouteData& route) {
  if (!route.queue_datas) return malformed("queueDatas");
  std::multimap<std::u16string, std::size_t> writable;  // [QL-9] indices, by broker name
  for (std::size_t i = 0; i < route.queue_datas->size(); ++i) {
    const QueueData& data = (*route.queue_datas)[i];
    if (!data.broker_name) return malformed(element("queueDatas", i) + ".brokerName");
    // [QL-10] The route also lists read-only brokers, for consumers.
    if ((data.perm & kWritable) != 0) writable.emplace(to_utf16(*data.broker_name), i);
  }
  if (writable.empty()) return std::nullopt;

  if (!route.broker_datas) return malformed("brokerDatas");
  std::map<std::string_view, bool> has_master;  // [QL-11] [QL-12] the first entry for a name wins
  for (std::size_t i = 0; i < route.broker_datas->size(); ++i) {
    const BrokerData& data = (*route.broker_datas)[i];
    if (!data.broker_name) return malformed(element("brokerDatas", i) + ".brokerName");
    if (!data.broker_addrs) return malformed(element("brokerDatas", i) + ".brokerAddrs");
    has_master.emplace(*data.broker_name, data.broker_addrs->contains(0));
  }

  for (const auto& [name, i] : writable) {
    const QueueData& data = (*route.queue_datas)[i];
    if (!has_master[*data.broker_name]) continue;
    if (name.empty()) return malformed(element("queueDatas", i) + ".brokerName");
    if (!append(info.list, *data.broker_name, data.write_queue_nums))  // [QL-13] ids from 0
      return too_many(element("queueDatas", i) + ".writeQueueNums");
  }
  return std::nullopt;
}

enum class ListSource : std::uint8_t { order_conf, mapping, queue_datas };

/// [QL-5] As in Java, even an empty order configuration hides the mapping.
inline ListSource source_of(const RouteData& route) {
  if (const auto& conf = route.order_topic_conf)
    return conf->empty() ? ListSource::queue_datas : ListSource::order_conf;
  const bool is_static = route.topic_queue_mapping && !route.topic_queue_mapping->empty();
  return is_static ? ListSource::mapping : ListSource::queue_datas;
}

inline RouteProblem add_queues(PublishInfo& info, const RouteData& route) {
  switch (source_of(route)) {
    case ListSource::order_conf: return add_ordered_queues(info, *route.order_topic_conf);
    case ListSource::mapping: return add_static_queues(info, *route.topic_queue_mapping);
    default: return add_writable_queues(info, route);
  }
}

}  // namespace detail

/// Accepts any route data, and checks only the parts that the list needs [RT-7]. After an error,
/// keep the topic's previous list.
inline std::variant<PublishInfo, RouteError> to_publish_info(const RouteData& route) {
  PublishInfo info;
  if (detail::RouteProblem problem = detail::add_queues(info, route)) return std::move(*problem);
  if (!route.broker_datas) return info;
  for (const BrokerData& broker : *route.broker_datas) {
    if (detail::is_name(broker.broker_name)) info.list.brokers.push_back(*broker.broker_name);
  }
  return info;
}

/// [RT-5] Adapts the route of the template topic for a topic that no broker has created yet.
inline RouteData from_template(RouteData route, std::int32_t default_queue_nums) {
  if (!route.queue_datas) return route;
  for (QueueData& data : *route.queue_datas) {
    data.read_queue_nums = (std::min)(default_queue_nums, data.read_queue_nums);
    data.write_queue_nums = data.read_queue_nums;
  }
  return route;
}

}  // namespace sidestep
