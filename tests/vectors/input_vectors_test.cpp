// Runs the shipped vectors for steps 1 and 2 of a send, and for sharding keys.
#include <gtest/gtest.h>

#include "sidestep/fault_strategy.h"
#include "sidestep/publish_info.h"
#include "sidestep/validation.h"
#include "tools/common/files.h"
#include "tools/vectors/members.h"

namespace sidestep::testing::vectors {
namespace {

/// Compares the members that each case expects with those of `run(case)`.
void check_inputs(const std::string& name, json::object (*run)(const json::value&)) {
  const json::array cases = json::parse(common::read_file(VECTORS + name)).at("cases").as_array();
  ASSERT_FALSE(cases.empty());
  for (const json::value& test : cases) {
    json::object got = run(test);
    for (const auto& expected : test.at("expected").as_object())
      ASSERT_EQ(got[expected.key()], expected.value()) << test.at("name");
  }
}

json::object validate(const json::value& test) {
  const auto topic = member<std::string>(test, "topic");
  const auto size = member<std::int64_t>(test, "bodySize");
  const json::value* const limit = test.as_object().if_contains("maxMessageSize");
  const std::optional<MessageError> error =
      limit ? validate_message(topic, size, limit->as_int64()) : validate_message(topic, size);
  if (!error) return {{"valid", true}};
  return {{"valid", false}, {"part", std::string(error->part)}};
}

template <class T>
std::optional<T> optional_member(const json::value& object, const char* name) {
  return member_or<std::optional<T>>(object, name, std::nullopt);
}

/// An object whose keys are numbers.
template <class Key, class Value>
std::optional<std::map<Key, Value>> numbered(const json::value& object, const char* name) {
  const auto by_text = optional_member<std::map<std::string, Value>>(object, name);
  if (!by_text) return std::nullopt;
  std::map<Key, Value> by_number;
  for (const auto& [key, value] : *by_text) by_number[static_cast<Key>(std::stoll(key))] = value;
  return by_number;
}

/// The reference must build without the protocol, and so without its reader of routes.
RouteData route_of(const json::value& given) {
  RouteData route;
  route.order_topic_conf = optional_member<std::string>(given, "orderTopicConf");
  if (const auto datas = optional_member<json::array>(given, "queueDatas")) {
    route.queue_datas.emplace();
    for (const json::value& data : *datas) {
      route.queue_datas->push_back({optional_member<std::string>(data, "brokerName"),
                                    member<std::int32_t>(data, "readQueueNums"),
                                    member<std::int32_t>(data, "writeQueueNums"),
                                    member<std::int32_t>(data, "perm"),
                                    member_or(data, "topicSysFlag", 0)});
    }
  }
  if (const auto datas = optional_member<json::array>(given, "brokerDatas")) {
    route.broker_datas.emplace();
    for (const json::value& data : *datas) {
      route.broker_datas->push_back(
          {optional_member<std::string>(data, "brokerName"),
           numbered<std::int64_t, std::optional<std::string>>(data, "brokerAddrs")});
    }
  }
  if (const auto mapping = optional_member<json::object>(given, "topicQueueMappingByBroker")) {
    route.topic_queue_mapping.emplace();
    for (const auto& broker : *mapping) {
      const json::value& entry = broker.value();
      (*route.topic_queue_mapping)[broker.key()] = {
          optional_member<std::string>(entry, "bname"),
          optional_member<std::string>(entry, "scope"), member<std::int64_t>(entry, "epoch"),
          member<std::int32_t>(entry, "totalQueues"),
          numbered<std::int32_t, std::int32_t>(entry, "currIdMap")};
    }
  }
  return route;
}

/// [QL-16] Our list names the mock broker where a queue has no owner.
json::array owners_of(const QueueList& list) {
  json::array owners;
  for (std::size_t i = 0; i < list.owners.size(); ++i) {
    const bool has_owner = list.owners[i] != list.queues[i].broker_name;
    owners.push_back(has_owner ? json::value_from(list.owners[i]) : json::value());
  }
  return owners;
}

json::object convert(const json::value& test) {
  const RouteData route = route_of(test.at("route"));
  const auto limit = optional_member<std::int32_t>(test, "defaultTopicQueueNums");
  const auto result = to_publish_info(limit ? from_template(route, *limit) : route);
  const auto* info = std::get_if<PublishInfo>(&result);
  if (info == nullptr) return {{"valid", false}};
  if (member<Names>(test, "flags").contains("LongList")) return {{"valid", true}};

  MQFaultStrategy<Classic> strategy;
  TopicPublishInfo topic(strategy, {});
  topic.set_queues(info->list);
  std::vector<std::string> queues;
  for (const MessageQueue& queue : topic.message_queue_list())
    queues.emplace_back(::testing::PrintToString(queue));
  json::object write_queue_nums;
  for (const std::string& broker : info->list.brokers)
    if (const int n = topic.get_queue_id_by_broker(broker); n > 0) write_queue_nums[broker] = n;
  return {
      {"valid", true},
      {"queues", json::value_from(queues)},
      {"sortedQueues", json::value_from(std::multiset<std::string>(queues.begin(), queues.end()))},
      {"orderTopic", info->order},
      {"skippedEntries", info->skipped.size()},
      {"owners", owners_of(info->list)},
      {"writeQueueNums", write_queue_nums}};
}

json::object place_key(const json::value& test) {
  return {{"position",
           position_of_key(member<std::string>(test, "key"), member<std::size_t>(test, "queues"))}};
}

// [SL-63] [ST-57]
TEST(InputVectors, Keys) { check_inputs("keys.json", place_key); }
TEST(InputVectors, Validation) { check_inputs("validation.json", validate); }
TEST(InputVectors, Route) {
  check_inputs("route.json", convert);
  check_inputs("route_extreme.json", convert);
}

}  // namespace
}  // namespace sidestep::testing::vectors
