// Runs the shipped vectors for steps 1 and 2 of a send. Their routes need the protocol's reader.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <fstream>
#include <set>
#include <sstream>

#include "fault_strategy.h"
#include "protocol/route_document.h"
#include "publish_info.h"
#include "validation.h"

namespace sidestep::protocol::vectors_test {
namespace {

namespace json = boost::json;

/// Compares the members that each case expects with those of `run(case)`.
void check_file(const std::string& name, json::object (*run)(const json::object&)) {
  std::ostringstream text;
  text << std::ifstream(VECTORS + name).rdbuf();
  const json::array cases = json::parse(text.str()).at("cases").as_array();
  ASSERT_FALSE(cases.empty());
  for (const json::value& test : cases) {
    json::object got = run(test.as_object());
    for (const auto& expected : test.at("expected").as_object())
      EXPECT_EQ(got[expected.key()], expected.value()) << test.at("name");
  }
}

json::object validate(const json::object& test) {
  const json::value* const limit = test.if_contains("maxMessageSize");
  return {{"valid", !validate_message(test.at("topic").as_string(), test.at("bodySize").as_int64(),
                                      limit ? limit->as_int64() : kDefaultMaxMessageSize)}};
}

json::object convert(const json::object& test) {
  const Result<RouteData> route = read_route(json::serialize(test.at("route")));
  if (!route) return {{"valid", false}};
  const json::value* const limit = test.if_contains("defaultTopicQueueNums");
  const auto result =
      to_publish_info(limit ? from_template(*route, limit->to_number<int>()) : *route);
  const auto* info = std::get_if<PublishInfo>(&result);
  if (info == nullptr) return {{"valid", false}};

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
      {"owners", json::value_from(info->list.owners)},
      {"writeQueueNums", write_queue_nums}};
}

TEST(Vectors, Validation) { check_file("validation.json", validate); }
TEST(Vectors, Route) { check_file("route.json", convert); }

}  // namespace
}  // namespace sidestep::protocol::vectors_test
