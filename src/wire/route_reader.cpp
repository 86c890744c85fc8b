#include <algorithm>
#include <concepts>
#include <new>

#include "json/printable.h"
#include "wire/failure.h"
#include "wire/integer_keys.h"
#include "wire/json_node.h"
#include "wire/route_document.h"
#include "wire/text.h"

namespace sidestep::wire {
namespace {

std::optional<std::string> maybe_text(const JsonNode& object, std::string_view name) {
  const std::optional<JsonNode> found = object.member(name);
  return found ? std::optional(found->text()) : std::nullopt;
}

void check_size(std::string_view text, std::size_t limit, const std::string& part) {
  if (text.size() > limit)
    fail(ErrorKind::out_of_range, part, "has " + std::to_string(text.size()) + " bytes, more than the limit of " + std::to_string(limit));
}

/// The name of a broker.
std::optional<std::string> maybe_name(const JsonNode& object, std::string_view name) {
  std::optional<std::string> found = maybe_text(object, name);
  if (found) check_size(*found, kNameLimit, object.need(name).path());
  return found;
}

/// The order configuration begins each entry with the name of a broker: `a:4;b:4`.
std::optional<std::string> order_conf(const JsonNode& root) {
  std::optional<std::string> found = maybe_text(root, "orderTopicConf");
  std::string_view rest = found ? std::string_view(*found) : "";
  for (std::size_t i = 0; !rest.empty(); ++i) {
    const std::string_view entry = rest.substr(0, rest.find(';'));
    check_size(entry.substr(0, entry.find(':')), kNameLimit, "orderTopicConf[" + std::to_string(i) + "]");
    rest.remove_prefix(std::min(entry.size() + 1, rest.size()));
  }
  return found;
}

template <std::integral Key, class Value, class Read>
std::map<Key, Value> integer_map(const JsonNode& object, Read read) {
  std::map<Key, Value> all;
  for (const auto& [name, value] : object.members()) {
    const std::optional<Key> key = to_integer<Key>(name);
    if (!key) fail(ErrorKind::wrong_type, value.path(), "the member's name must be an integer");
    if (!all.emplace(*key, read(value)).second) fail(ErrorKind::illegal, value.path(), "duplicate key: another member has the same number");
  }
  return all;
}

core::QueueData queue_data(const JsonNode& object) {
  core::QueueData data;
  data.broker_name = maybe_name(object, "brokerName");
  data.read_queue_nums = object.need("readQueueNums").int32();
  data.write_queue_nums = object.need("writeQueueNums").int32();
  data.perm = object.need("perm").int32();
  if (const auto flag = object.member("topicSysFlag")) data.topic_sys_flag = flag->int32();
  return data;
}

core::BrokerData broker_data(const JsonNode& object) {
  core::BrokerData data;
  data.broker_name = maybe_name(object, "brokerName");
  const auto address = [](const JsonNode& node) { return node.is_null() ? std::nullopt : std::optional(node.text()); };
  if (const auto addresses = object.member("brokerAddrs"))
    data.broker_addrs = integer_map<std::int64_t, std::optional<std::string>>(*addresses, address);
  return data;
}

core::QueueMapping queue_mapping(const JsonNode& object) {
  core::QueueMapping mapping;
  mapping.bname = maybe_name(object, "bname");
  mapping.scope = maybe_name(object, "scope");
  mapping.epoch = object.need("epoch").int64();
  mapping.total_queues = object.need("totalQueues").int32();
  if (const auto ids = object.member("currIdMap"))
    mapping.curr_id_map = integer_map<std::int32_t, std::int32_t>(*ids, [](const JsonNode& node) { return node.int32(); });
  return mapping;
}

template <class Element>
std::vector<Element> list(const JsonNode& array, Element (*read)(const JsonNode&)) {
  std::vector<Element> all;
  for (const JsonNode& element : array.elements()) all.push_back(read(element));
  return all;
}

core::RouteData route_data(const JsonNode& root) {
  core::RouteData route;
  route.order_topic_conf = order_conf(root);
  if (const auto queues = root.member("queueDatas")) route.queue_datas = list(*queues, queue_data);
  if (const auto brokers = root.member("brokerDatas")) route.broker_datas = list(*brokers, broker_data);
  if (const auto mappings = root.member("topicQueueMappingByBroker")) {
    route.topic_queue_mapping.emplace();
    for (const auto& [name, mapping] : mappings->members()) {
      check_size(name, kNameLimit, mappings->path() + "." + in_brief(name, 40));  // the path of each member repeats the name
      route.topic_queue_mapping->emplace(name, queue_mapping(mapping));
    }
  }
  return route;
}

}  // namespace

Result<core::RouteData> read_route(std::string_view document) {
  return attempt([&] {
    check_size(document, kRouteLimit, "document");
    try {
      return route_data(JsonNode::root(parse_document(quote_integer_keys(document))));
    } catch (const std::bad_alloc&) {
      fail(ErrorKind::out_of_range, "document", "needs more memory than there is");
    }
  });
}

}  // namespace sidestep::wire
