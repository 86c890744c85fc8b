// <sidestep/publish_info.h>, in the order of spec/route.md.
#include "sidestep/publish_info.h"

#include <gtest/gtest.h>

namespace sidestep::publish_info_test {
namespace {

using Names = std::vector<std::string>;
using Ids = std::map<std::int32_t, std::int32_t>;

struct Broker {
  std::string name;
  std::int32_t queues = 1;
  std::int32_t perm = 6;
  std::int64_t id = 0;  ///< 0 is the master
};

RouteData route_of(std::initializer_list<Broker> brokers) {
  RouteData route{{}, std::vector<QueueData>(), std::vector<BrokerData>(), {}};
  for (const auto& [name, queues, perm, id] : brokers) {
    route.queue_datas->push_back({name, queues, queues, perm});
    route.broker_datas->push_back({name, {{{id, "127.0.0.1:10911"}}}});
  }
  return route;
}

RouteData ordered(const std::string& conf) { return {conf, {}, {}, {}}; }

RouteData mapped(std::map<std::string, QueueMapping> mapping) {
  RouteData route = route_of({{"a"}});
  route.topic_queue_mapping = std::move(mapping);
  return route;
}

PublishInfo info_of(const RouteData& route) {
  return std::get<PublishInfo>(to_publish_info(route));
}

/// The queues, such as "a0 a1", or the error.
std::string list_of(const RouteData& route) {
  const auto result = to_publish_info(route);
  if (const auto* error = std::get_if<RouteError>(&result))
    return (error->kind == RouteError::malformed ? "malformed " : "too many ") + error->part;
  std::string text;
  for (const auto& [broker, id] : std::get<PublishInfo>(result).list.queues)
    text += (text.empty() ? "" : " ") + broker + std::to_string(id);
  return text;
}

// [RT-5]
TEST(PublishInfo, Report_2423_TheDefaultLimitsTheTemplatesReadQueues) {
  RouteData route = route_of({{"a", 3}});
  route.queue_datas->front().write_queue_nums = 1;
  EXPECT_EQ(list_of(from_template(route, 4)), "a0 a1 a2");
  EXPECT_EQ(list_of(from_template(route, 2)), "a0 a1");
  EXPECT_EQ(list_of(from_template(ordered("a:1"), 4)), "a0");
}

// [RT-7]
TEST(PublishInfo, NamesTheFirstMissingPart) {
  RouteData route = route_of({{"a"}, {"b"}});
  route.broker_datas->back().broker_addrs.reset();
  EXPECT_EQ(list_of(route), "malformed brokerDatas[1].brokerAddrs");
  route.broker_datas->back().broker_name.reset();
  EXPECT_EQ(list_of(route), "malformed brokerDatas[1].brokerName");
  route.broker_datas.reset();
  EXPECT_EQ(list_of(route), "malformed brokerDatas");
  route.queue_datas->back().broker_name.reset();
  EXPECT_EQ(list_of(route), "malformed queueDatas[1].brokerName");
  EXPECT_EQ(list_of({}), "malformed queueDatas");
  EXPECT_EQ(list_of(route_of({{"a"}, {""}})), "malformed queueDatas[1].brokerName");
}

// [RT-7]
TEST(PublishInfo, IgnoresPartsThatTheListDoesNotNeed) {
  RouteData route = route_of({{.name = "a", .perm = 4}});
  route.broker_datas->emplace_back();
  EXPECT_EQ(info_of(route).list, QueueList{.brokers = {"a"}});
  route.order_topic_conf = "z:1";
  route.queue_datas->emplace_back();
  route.topic_queue_mapping = {{"a", {{}, "s", 1, 65537, {}}}};
  EXPECT_EQ(list_of(route), "z0");
}

// [QL-1] [QL-2] [QL-3] [QL-4]
TEST(PublishInfo, Report_ClientGo1187_FollowsAnOrderConfiguration) {
  EXPECT_EQ(list_of(ordered("b:1;a:2;b:1")), "b0 a0 a1 b0");
  for (const char* conf : {"a:2;;", "a:+2", "a:02", "a:2:9"})
    EXPECT_EQ(list_of(ordered(conf)), "a0 a1") << conf;
  for (const char* conf : {";", "a:0", "a:-1", "a:-2147483648"})
    EXPECT_EQ(list_of(ordered(conf)), "") << conf;
  EXPECT_TRUE(info_of(ordered("a:1")).order);
  EXPECT_FALSE(info_of(route_of({{"a"}})).order);
}

// [QL-15]
TEST(PublishInfo, SkipsBadEntriesOfAnOrderConfiguration) {
  for (const std::string bad : {"", " ", "a", "a:", ":", ":2", "a b:2", "a::2", "a:x", "a: 2",
                                "a:2 ", "a:+-2", "a:-", "a:2147483648", "a:\u0662"}) {
    const RouteData route = ordered("b:1;" + bad + ";c:1");
    EXPECT_EQ(list_of(route), "b0 c0") << bad;
    EXPECT_EQ(info_of(route).skipped, Names{"orderTopicConf[1]"}) << bad;
  }
  EXPECT_EQ(list_of(ordered("a:0;b;c")), "malformed orderTopicConf[1]");
}

// [QL-5] [QL-7]
TEST(PublishInfo, AStaticTopicHasAMockBrokerForEachScope) {
  RouteData route =
      mapped({{"a", {"a", "s", 1, 1, Ids{}}}, {"b", {"b", "__global__", 1, 2, Ids{}}}});
  EXPECT_EQ(list_of(route), "__syslo__global__0 __syslo__s0 __syslo__global__1");
  route.order_topic_conf = "";
  EXPECT_EQ(list_of(route), "a0");
  EXPECT_EQ(list_of(mapped({})), "a0");
}

// [QL-5] An unstable sort mixes the scopes only in a long list.
TEST(PublishInfo, TheScopesOfALongStaticTopicTakeTurns) {
  const RouteData route =
      mapped({{"a", {"a", "t", 1, 100, Ids{}}}, {"b", {"b", "s", 1, 100, Ids{}}}});
  std::vector<MessageQueue> expected;
  for (std::int32_t id = 0; id < 100; ++id)
    expected.insert(expected.end(), {{"__syslo__s", id}, {"__syslo__t", id}});
  EXPECT_EQ(info_of(route).list.queues, expected);
}

// [QL-6] [QL-16]
TEST(PublishInfo, AScopeHasItsLargestTotalAndTheOwnersWithTheLatestEpoch) {
  const RouteData route = mapped({{"a", {"a", "s", 2, 1, Ids{{0, 0}, {1, 1}}}},
                                  {"b", {"b", "s", -1, 4, Ids{{0, 0}, {2, 1}, {7, 2}}}},
                                  {"c", {"c", "s", 2, 2, Ids{{1, 0}, {2, 1}}}},
                                  {"d", {"d", "s", -2, 9, Ids{}}}});
  EXPECT_EQ(info_of(route).list.owners, (Names{"a", "c", "c", "__syslo__s"}));
}

// [QL-8]
TEST(PublishInfo, RefusesAnIncompleteMapping) {
  const std::string error = "malformed topicQueueMappingByBroker.a.";
  EXPECT_EQ(list_of(mapped({{"a", QueueMapping()}})), error + "scope");
  EXPECT_EQ(list_of(mapped({{"a", {{}, "s", 1, 1, {}}}})), error + "currIdMap");
  EXPECT_EQ(list_of(mapped({{"a", {{}, "s", 1, 1, Ids{}}}})), error + "bname");
  EXPECT_EQ(list_of(mapped({{"a", {"", "s", 1, 1, Ids{}}}})), error + "bname");
}

// [QL-9]
TEST(PublishInfo, Report_1999_SortsBrokersAsJavaDoes) {
  EXPECT_EQ(list_of(route_of({{"a2-"}, {"a10-"}, {"B"}})), "B0 a10-0 a2-0");
  EXPECT_EQ(list_of(route_of({{"a", 2}, {"b"}, {"a", 1}})), "a0 a1 a0 b0");
  EXPECT_EQ(list_of(route_of({{"\uFF41"}, {"\U0001F419"}, {"\u00e9"}})),
            "\u00e90 \U0001F4190 \uFF410");
  EXPECT_EQ(detail::to_utf16("\xE2\x82"), u"\x82") << "a truncated sequence is no error";
}

// [QL-10] [QL-13]
TEST(PublishInfo, Report_1377_HasOnlyWritableQueues) {
  for (const int perm : {0, 1, 4, 5}) EXPECT_EQ(list_of(route_of({{"a", 1, perm}, {"b"}})), "b0");
  for (const int perm : {2, 3, 6, 7}) EXPECT_EQ(list_of(route_of({{"a", 1, perm}})), "a0");
  RouteData route = route_of({{"a", -1}, {"b", 0}, {"c", 2}});
  route.queue_datas->back().read_queue_nums = 9;
  EXPECT_EQ(list_of(route), "c0 c1");
}

// [QL-11] [QL-12]
TEST(PublishInfo, Report_3003_HasOnlyBrokersWithAMaster) {
  EXPECT_EQ(list_of(route_of({{.name = "a", .id = 1}, {"b"}})), "b0");
  EXPECT_EQ(list_of(route_of({{.name = "a", .id = 1}, {"a"}})), "");
  RouteData route = route_of({{"a"}, {"b"}});
  route.broker_datas->front().broker_addrs->at(0).reset();
  route.broker_datas->pop_back();
  EXPECT_EQ(list_of(route), "a0");
}

// [QL-14]
TEST(PublishInfo, RefusesMoreThan65536Queues) {
  EXPECT_TRUE(
      std::holds_alternative<PublishInfo>(to_publish_info(route_of({{"a", 65535}, {"b", 1}}))));
  EXPECT_EQ(list_of(route_of({{"b"}, {"a", 65536}})), "too many queueDatas[0].writeQueueNums");
  EXPECT_EQ(list_of(ordered("a:65536;b:1")), "too many orderTopicConf[1]");
  EXPECT_EQ(list_of(mapped({{"a", {"a", "s", 1, 65537, Ids{}}}})),
            "too many topicQueueMappingByBroker.a.totalQueues");
}

}  // namespace
}  // namespace sidestep::publish_info_test
