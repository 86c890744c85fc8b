// Converts route data to a queue list (spec/route.md, QL).
#include "model/queue_list.h"

#include <algorithm>
#include <charconv>

#include "model/java_text.h"

namespace sidestep::model {

using core::BrokerData;
using core::FaultKind;
using core::QueueData;
using core::QueueName;
using core::RouteData;

namespace {

// ---- An order configuration: `b:n;b:n` ----

/// Java's String.split. Empty pieces at the end are dropped; a text without the separator is one
/// piece.
std::vector<std::string> java_split(const std::string& text, char separator) {
  std::vector<std::string> pieces(1);
  for (char c : text) {
    if (c == separator) {
      pieces.emplace_back();
    } else {
      pieces.back().push_back(c);
    }
  }
  if (pieces.size() == 1) return pieces;
  while (!pieces.empty() && pieces.back().empty()) pieces.pop_back();
  return pieces;
}

/// Java's Integer.parseInt. Returns nullopt if the text is not a number.
std::optional<std::int32_t> java_int(std::string text) {
  if (text.size() > 1 && text[0] == '+' && text[1] != '-') text.erase(0, 1);
  std::int32_t value = 0;
  const char* end = text.data() + text.size();
  const auto [stopped, error] = std::from_chars(text.data(), end, value);
  if (error != std::errc{} || stopped != end) return std::nullopt;
  return value;
}

/// An entry of an order configuration: a broker, and its number of queues.
struct Entry {
  std::string broker;
  std::int32_t count = 0;
};

Entry read_entry(const std::string& text, const std::string& part) {
  const std::vector<std::string> pieces = java_split(text, ':');
  if (pieces.size() < 2) throw BadRoute{FaultKind::index, part};
  const std::optional<std::int32_t> count = java_int(pieces[1]);
  if (!count) throw BadRoute{FaultKind::number, part};
  return {pieces[0], *count};
}

/// `strict`: the entry, or nullopt if it is bad and is left out [QL-15].
std::optional<Entry> read_valid_entry(const std::string& text) {
  try {
    const Entry entry = read_entry(text, "");
    const bool is_name =
        !entry.broker.empty() && entry.broker.find_first_of(" \t\r\n") == std::string::npos;
    return is_name ? std::optional(entry) : std::nullopt;
  } catch (const BadRoute&) {
    return std::nullopt;
  }
}

std::vector<QueueName> from_order_conf(ProducerState& producer, const std::string& conf) {
  std::vector<QueueName> queues;
  std::optional<std::string> first_bad;
  const std::vector<std::string> entries = java_split(conf, ';');
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const std::string part = "orderTopicConf[" + std::to_string(i) + "]";
    const std::optional<Entry> entry =
        producer.rule->strict() ? read_valid_entry(entries[i]) : read_entry(entries[i], part);
    if (!entry && !first_bad) first_bad = part;
    if (!entry) continue;
    add_queues(queues, entry->broker, entry->count, part);
  }
  if (first_bad && queues.empty()) throw BadRoute{FaultKind::null, *first_bad};
  return queues;
}

// ---- Queue data ----

bool name_less(const std::optional<std::string>& a, const std::optional<std::string>& b) {
  return a && b && java_less(*a, *b);
}

/// Queue data with their path in the route.
struct QueueDataWithPath {
  QueueData data;
  std::string part;
};

/// Queue data sorted by broker name; equal names stay in their order.
std::vector<QueueDataWithPath> sorted_by_broker(const std::vector<QueueData>& datas, bool strict) {
  std::vector<QueueDataWithPath> sorted;
  sorted.reserve(datas.size());
  for (std::size_t i = 0; i < datas.size(); ++i) {
    const std::string part = "queueDatas[" + std::to_string(i) + "]";
    if (!datas[i].broker_name && (strict || datas.size() > 1))
      throw BadRoute{FaultKind::null, part + ".brokerName"};
    sorted.push_back({datas[i], part});
  }
  std::stable_sort(sorted.begin(), sorted.end(),
                   [](const QueueDataWithPath& a, const QueueDataWithPath& b) {
                     return name_less(a.data.broker_name, b.data.broker_name);
                   });
  return sorted;
}

bool is_writable(const QueueData& data) { return (data.perm & 2) != 0; }

/// `strict`: if any queue data are writable, all broker data must have a name and addresses, even
/// if the list does not need them.
bool needs_brokers(const std::vector<QueueData>& datas) {
  return std::any_of(datas.begin(), datas.end(), is_writable);
}
void require_complete_broker_datas(const std::optional<std::vector<BrokerData>>& brokers) {
  if (!brokers) throw BadRoute{FaultKind::null, "brokerDatas"};
  for (std::size_t i = 0; i < brokers->size(); ++i) {
    const std::string part = "brokerDatas[" + std::to_string(i) + "]";
    if (!(*brokers)[i].broker_name) throw BadRoute{FaultKind::null, part + ".brokerName"};
    if (!(*brokers)[i].broker_addrs) throw BadRoute{FaultKind::null, part + ".brokerAddrs"};
  }
}

/// Whether the first broker data with this name have a master.
bool has_master(const std::optional<std::vector<BrokerData>>& brokers,
                const std::optional<std::string>& name) {
  if (!brokers) throw BadRoute{FaultKind::null, "brokerDatas"};
  for (std::size_t i = 0; i < brokers->size(); ++i) {
    const std::string part = "brokerDatas[" + std::to_string(i) + "]";
    const BrokerData& data = (*brokers)[i];
    if (!data.broker_name) throw BadRoute{FaultKind::null, part + ".brokerName"};
    if (data.broker_name != name) continue;
    if (!data.broker_addrs) throw BadRoute{FaultKind::null, part + ".brokerAddrs"};
    return data.broker_addrs->contains(0);
  }
  return false;
}

std::vector<QueueName> from_queue_datas(const std::vector<QueueDataWithPath>& sorted,
                                        const std::optional<std::vector<BrokerData>>& brokers) {
  std::vector<QueueName> queues;
  for (const auto& [data, part] : sorted) {
    if (!is_writable(data) || !has_master(brokers, data.broker_name)) continue;
    add_queues(queues, *data.broker_name, data.write_queue_nums, part + ".writeQueueNums");
  }
  return queues;
}

}  // namespace

void add_queues(std::vector<QueueName>& queues, const std::string& broker, std::int32_t count,
                const std::string& part) {
  constexpr std::ptrdiff_t kMaxQueues = 65536;
  if (count > kMaxQueues - std::ssize(queues)) throw BadRoute{FaultKind::too_many_queues, part};
  for (std::int32_t id = 0; id < count; ++id) queues.push_back({broker, id});
}

PublishInfo to_publish_info(ProducerState& producer, const RouteData& route) {
  const bool strict = producer.rule->strict();
  PublishInfo info;
  info.queue_datas = route.queue_datas;
  const bool has_mappings = route.topic_queue_mapping && !route.topic_queue_mapping->empty();
  if (route.order_topic_conf && !route.order_topic_conf->empty()) {
    info.order = true;
    info.queues = from_order_conf(producer, *route.order_topic_conf);
  } else if ((strict || producer.choices.static_topics) && !route.order_topic_conf &&
             has_mappings) {
    info = from_mappings(*route.topic_queue_mapping, strict);
    info.queue_datas = route.queue_datas;
  } else {
    if (!route.queue_datas) throw BadRoute{FaultKind::null, "queueDatas"};
    const std::vector<QueueDataWithPath> sorted = sorted_by_broker(*route.queue_datas, strict);
    if (strict && needs_brokers(*route.queue_datas))
      require_complete_broker_datas(route.broker_datas);
    info.queues = from_queue_datas(sorted, route.broker_datas);
    info.queue_datas->clear();
    for (const QueueDataWithPath& entry : sorted) info.queue_datas->push_back(entry.data);
  }
  return info;
}

}  // namespace sidestep::model
