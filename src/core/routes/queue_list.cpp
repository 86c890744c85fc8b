#include "core/routes/queue_list.h"

#include <algorithm>
#include <charconv>
#include <numeric>
#include <set>
#include <utility>

#include "core/routes/utf16.h"

namespace sidestep::core {

namespace {

constexpr std::int64_t kMaster = 0;
constexpr std::string_view kMockBroker = "__syslo__";
constexpr std::string_view kGlobalScope = "__global__";

/// Appends the queues 0 .. n-1 of a broker. Returns false if the list would get too long [QL-14].
bool append(PublishInfo& info, const std::string& broker, std::int32_t n) {
  if (n > 0 && info.queues.size() + static_cast<std::size_t>(n) > kMaxQueues) return false;
  for (std::int32_t id = 0; id < n; ++id) info.queues.push_back({broker, id});
  return true;
}

RouteError too_many(const std::string& path) { return {FaultKind::too_many_queues, path, path}; }

/// [QL-3] Splits a text like String.split in Java. A text without the separator is one piece, even
/// if it is empty.
std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> pieces;
  std::size_t from = 0;
  for (std::size_t end = text.find(separator); end != std::string_view::npos;
       end = text.find(separator, from)) {
    pieces.push_back(text.substr(from, end - from));
    from = end + 1;
  }
  if (from == 0) return {text};
  pieces.push_back(text.substr(from));
  while (!pieces.empty() && pieces.back().empty()) pieces.pop_back();
  return pieces;
}

/// [QL-15] Whether a broker can have this name: it is not empty and has no whitespace.
bool is_name(std::string_view text) {
  return !text.empty() && text.find_first_of(" \t\r\n") == std::string_view::npos;
}

/// [QL-4] Parses a number like Integer.parseInt in Java, but accepts only ASCII digits.
std::optional<std::int32_t> parse_int(std::string_view text) {
  if (text.starts_with('+')) {
    text.remove_prefix(1);
    if (text.starts_with('-')) return std::nullopt;
  }
  std::int32_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return value;
}

/// [QL-1] [QL-2] The list of an order configuration, such as `a:4;b:8`.
QueueListResult from_order_conf(const RouteData& route, bool skip_bad_entries) {
  PublishInfo info{{}, true, route.queue_datas};
  const std::vector<std::string_view> entries = split(*route.order_topic_conf, ';');
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const std::string path = path_of("orderTopicConf", i);
    const std::vector<std::string_view> item = split(entries[i], ':');
    const std::optional<std::int32_t> n = item.size() < 2 ? std::nullopt : parse_int(item[1]);
    if (skip_bad_entries && (!n || !is_name(item[0]))) {
      info.skipped.push_back(path);
      continue;
    }
    if (item.size() < 2) return RouteError{FaultKind::index, path};
    if (!n) return RouteError{FaultKind::number, path};
    if (!append(info, std::string(item[0]), *n)) return too_many(path);
  }
  return info;
}

using MappingEntry = std::pair<const std::string, QueueMapping>;

/// [QL-6] A scope of a static topic. It has the ids 0 .. total-1.
struct StaticTopicScope {
  std::int32_t total = 0;
  std::string largest_broker;  ///< the broker whose entry has the largest total
  std::map<std::int32_t, const QueueMapping*> owners;

  /// Whether the entry that owns one of the ids has no broker name.
  bool has_unnamed_owner() const {
    return std::ranges::any_of(owners, [this](const auto& o) {
      return o.first >= 0 && o.first < total && !o.second->bname;
    });
  }
  /// [QL-16] The broker that has the queue; the mock broker if no entry has it.
  std::string owner(const QueueName& queue) const {
    const auto found = owners.find(queue.id);
    return found == owners.end() ? queue.broker : *found->second->bname;
  }
};

StaticTopicScope read_scope(const std::vector<const MappingEntry*>& entries) {
  StaticTopicScope scope;
  for (const MappingEntry* entry : entries) {
    const QueueMapping& mapping = entry->second;
    if (mapping.epoch >= -1 && mapping.total_queues > scope.total) {  // [QL-6]
      scope.total = mapping.total_queues;
      scope.largest_broker = entry->first;
    }
    for (const auto& [id, local] : *mapping.curr_id_map) {
      const QueueMapping*& current = scope.owners[id];
      // A queue that has moved is in two entries. The newer epoch names its owner.
      if (current == nullptr || current->epoch <= mapping.epoch) current = &mapping;
    }
  }
  return scope;
}

/// [QL-7] The name of the mock broker that has the queues of a scope.
std::string mock_broker(const std::string& scope) {
  return std::string(kMockBroker) + (scope == kGlobalScope ? scope.substr(2) : scope);
}

}  // namespace

QueueListResult from_mapping(const RouteData& route) {
  PublishInfo info{{}, false, route.queue_datas};
  std::map<std::string, std::vector<const MappingEntry*>> scopes;
  for (const MappingEntry& entry : *route.topic_queue_mapping) {
    if (!entry.second.scope) continue;  // [QL-8]
    if (!entry.second.curr_id_map)
      return RouteError{FaultKind::null, "topicQueueMappingByBroker." + entry.first + ".currIdMap"};
    scopes[*entry.second.scope].push_back(&entry);
  }
  std::map<std::string, StaticTopicScope> by_name;
  for (const auto& [name, entries] : scopes) {
    by_name[name] = read_scope(entries);
    if (by_name[name].has_unnamed_owner())
      return RouteError{FaultKind::null, "topicQueueMappingByBroker"};
  }
  for (const auto& [name, scope] : by_name) {
    if (!append(info, mock_broker(name), scope.total))
      return too_many("topicQueueMappingByBroker." + scope.largest_broker + ".totalQueues");
  }
  std::stable_sort(info.queues.begin(), info.queues.end(),
                   [](const QueueName& a, const QueueName& b) { return a.id < b.id; });
  std::map<std::string, const StaticTopicScope*> by_mock;
  for (const auto& [name, scope] : by_name) by_mock.emplace(mock_broker(name), &scope);
  for (const QueueName& queue : info.queues)
    info.owners.push_back(by_mock.at(queue.broker)->owner(queue));
  return info;
}

namespace {

/// [QL-11] [QL-12] Whether each broker has a master. If several broker data have the same name, the
/// first one counts.
using Masters = std::map<std::optional<std::string_view>, bool>;
Masters masters(const std::vector<BrokerData>& datas) {
  Masters found;
  for (const BrokerData& data : datas)
    found.emplace(data.broker_name, data.broker_addrs->contains(kMaster));
  return found;
}

/// [QL-9] The indices of the queue data, sorted by broker name.
std::vector<std::size_t> sorted_by_broker(const std::vector<QueueData>& datas) {
  std::vector<std::u16string> names;
  names.reserve(datas.size());
  for (const QueueData& data : datas) names.push_back(to_utf16(data.broker_name.value_or("")));
  std::vector<std::size_t> order(datas.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, {},
                           [&](std::size_t i) -> const std::u16string& { return names[i]; });
  return order;
}

/// [QL-9] [QL-10] Builds the list from the queue data.
QueueListResult from_queue_datas(const RouteData& route) {
  if (!route.queue_datas) return RouteError{FaultKind::null, "queueDatas"};
  const std::vector<QueueData>& datas = *route.queue_datas;
  const bool nameless =
      std::any_of(datas.begin(), datas.end(), [](const QueueData& d) { return !d.broker_name; });
  // the sort compares names [RT-8]
  if (nameless && datas.size() > 1) return RouteError{FaultKind::null, "queueDatas"};
  PublishInfo info{{}, false, std::vector<QueueData>{}};
  // the broker data may be incomplete if no queue data are writable
  std::optional<Masters> with_master;
  for (const std::size_t i : sorted_by_broker(datas)) {
    const QueueData& data = datas[i];
    info.queue_datas->push_back(data);
    if ((data.perm & kWritable) == 0) continue;  // [QL-10]
    if (!with_master) with_master = masters(*route.broker_datas);
    const auto broker = with_master->find(data.broker_name);
    if (broker == with_master->end() || !broker->second) continue;
    // [QL-13] Only the write queues count, because a producer never reads.
    if (!append(info, *data.broker_name, data.write_queue_nums))
      return too_many(path_of("queueDatas", i, "writeQueueNums"));
  }
  return info;
}

}  // namespace

std::string path_of(std::string_view list, std::size_t i, std::string_view member) {
  std::string path = std::string(list) + "[" + std::to_string(i) + "]";
  if (!member.empty()) path += "." + std::string(member);
  return path;
}

ListSource source_of(const RouteData& route, bool static_topics) {
  const std::optional<std::string>& conf = route.order_topic_conf;
  if (conf && !conf->empty()) return ListSource::order_conf;
  // As in Java, even an empty order configuration hides the mapping.
  if (!static_topics || conf) return ListSource::queue_datas;
  const bool mapped = route.topic_queue_mapping && !route.topic_queue_mapping->empty();
  return mapped ? ListSource::mapping : ListSource::queue_datas;
}

QueueListResult build_list(const RouteData& route, bool static_topics, bool skip_bad_entries) {
  switch (source_of(route, static_topics)) {
    case ListSource::order_conf: return from_order_conf(route, skip_bad_entries);
    case ListSource::mapping: return from_mapping(route);
    case ListSource::queue_datas:
    default: return from_queue_datas(route);
  }
}

}  // namespace sidestep::core
