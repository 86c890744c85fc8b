// Two name servers that know different topics: brokers register at each server, and may not reach
// both. [PR-12] [PR-16] [PR-18]
#include <gtest/gtest.h>
#include <malloc.h>

#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

/// Two name servers that know the topic. The producer begins with `names`.
struct TwoNameServers {
  SimCluster sim{1, 1};
  test_cluster::NameServer second{sim.environment, {"names-2", 9876}};

  TwoNameServers() {
    second.set_route("T", test_cluster::make_route({{"a", sim.broker(0).address()}}, 1));
    sim.environment.set_random_numbers({});
    sim.create();
    sim.producer->set_name_servers("names:9876;names-2:9876");
    sim.producer->start();
  }
  /// The route of a restarted name server, at which only a slave has registered.
  RouteData without_master() {
    RouteData partial = sim.route_on({0});
    partial.broker_datas->front().broker_addrs->clear();
    return partial;
  }
};

TEST(NameServers, Report_ClientGo173_AsksTheNextServerForAnUnknownTopic) {
  TwoNameServers fixture;
  fixture.sim.name_server.remove_route("T");
  EXPECT_TRUE(fixture.sim.send().ok());
  EXPECT_EQ(fixture.sim.name_server.requests(), 1U);
  fixture.sim.environment.run_for(300000);
  EXPECT_EQ(fixture.sim.name_server.requests(), 1U)
      << "the producer stays with the server that knows the topic";
}

TEST(NameServers, KeepsTheRouteIfOneServerLosesTheTopic) {
  TwoNameServers fixture;
  ASSERT_TRUE(fixture.sim.send().ok());
  fixture.sim.name_server.remove_route("T");
  fixture.sim.environment.run_for(300000);
  EXPECT_TRUE(fixture.sim.send().ok());
}

// [PR-50]
TEST(NameServers, AsksAllAddressesOfAHost) {
  for (const bool is_dead : {false, true}) {
    SimCluster sim{1, 1};
    test_cluster::NameServer second{sim.environment, {"names-2", 9876}},
        third{sim.environment, {"names-3", 9876}};
    third.set_route("T", test_cluster::make_route({{"a", sim.broker(0).address()}}, 1));
    sim.environment.set_host("all-names", {"names", "names-2", "names-3"});
    sim.name_server.remove_route("T");
    if (is_dead) second.stop();
    sim.start({.name_servers = "all-names:9876"});
    EXPECT_TRUE(sim.send().ok());
    EXPECT_EQ(sim.name_server.requests(), 1U);
    EXPECT_EQ(second.requests(), is_dead ? 0U : 1U);
  }
}

// [PR-47]
TEST(NameServers, AsksTheOthersBeforeATopicLosesItsLastQueue) {
  for (const auto& [delay, wait] : {std::pair(0, 60000), {400, 40000}}) {
    TwoNameServers fixture;
    ASSERT_TRUE(fixture.sim.send().ok());
    fixture.sim.name_server.set_route("T", fixture.without_master());
    fixture.second.react(always({.delay = delay}));
    fixture.sim.environment.run_for(wait);
    EXPECT_TRUE(fixture.sim.send().ok());
    fixture.second.set_route("T", fixture.without_master());
    fixture.sim.environment.run_for(60000);
    EXPECT_EQ(fixture.sim.send().error->kind, SendErrorKind::no_route) << "all name servers agree";
  }
}

// [PR-47] A name server keeps order configurations over a restart, but not the brokers.
TEST(NameServers, AsksTheOthersIfNoBrokerOfAnOrderedTopicHasAMaster) {
  for (const bool has_other_broker : {false, true}) {
    TwoNameServers fixture;
    ASSERT_TRUE(fixture.sim.send().ok());
    RouteData partial = has_other_broker ? test_cluster::make_route({{"b", {"elsewhere", 1}}}, 1)
                                         : fixture.without_master();
    partial.order_topic_conf = "a:1";
    fixture.sim.name_server.set_route("T", partial);
    fixture.sim.environment.run_for(60000);
    EXPECT_TRUE(fixture.sim.send().ok());
  }
}

// [PR-47]
TEST(NameServers, AsksTheOthersIfNoOwnerOfAStaticTopicHasAMaster) {
  for (const bool has_master : {false, true}) {
    TwoNameServers fixture;
    RouteData route = has_master ? fixture.sim.route_on({0}) : fixture.without_master();
    QueueMapping& mapping = route.topic_queue_mapping.emplace()["a"];
    mapping.scope = "__global__";
    mapping.bname = "a";
    mapping.total_queues = 1;
    mapping.curr_id_map.emplace()[0] = 0;
    fixture.sim.name_server.set_route("T", route);
    EXPECT_TRUE(fixture.sim.send().ok());
    EXPECT_EQ(fixture.second.requests(), has_master ? 0U : 1U);
  }
}

// [PR-47]
TEST(NameServers, AsksTheOthersIfTheFirstRouteHasNoQueue) {
  TwoNameServers plain, ordered, mapped;
  for (TwoNameServers* fixture : {&plain, &ordered, &mapped}) {
    RouteData partial = fixture->without_master();
    if (fixture == &ordered) partial.order_topic_conf = "";
    if (fixture == &mapped) partial.topic_queue_mapping.emplace();
    fixture->sim.name_server.set_route("T", partial);
    EXPECT_TRUE(fixture->sim.send().ok());
  }
}

TEST(NameServers, TheTemplateDoesNotReplaceATopicThatOneServerKnows) {
  TwoNameServers fixture;
  fixture.sim.publish("TBW102", 1);
  fixture.sim.name_server.remove_route("T");
  fixture.second.set_route("T", fixture.without_master());
  EXPECT_FALSE(
      fixture.sim.send({.topic = "T", .body = "x"}, {.selector = producer::by_key("k")}).ok());
}

TEST(NameServers, ForgetsATopicOnlyIfNoServerKnowsIt) {
  TwoNameServers fixture;
  ASSERT_TRUE(fixture.sim.send().ok());
  fixture.second.freeze(true);
  fixture.sim.name_server.remove_route("T");
  fixture.sim.environment.run_for(300000);
  EXPECT_TRUE(fixture.sim.send().ok()) << "the unresponsive server may still know the topic";
  fixture.second.freeze(false);
  fixture.second.remove_route("T");
  fixture.sim.environment.run_for(150000);
  EXPECT_EQ(fixture.sim.send().error->kind, SendErrorKind::no_route);
}

TEST(NameServers, ErrorForAnUnknownTopicNamesServersThatDidNotRespond) {
  TwoNameServers fixture;
  fixture.sim.name_server.remove_route("T");
  fixture.second.stop();
  const SendResult result = fixture.sim.send();
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error->kind, SendErrorKind::no_route);
  EXPECT_EQ(result.error->text,
            "no name server knows the topic; create the topic, or start its brokers; name servers: "
            "names:9876, "
            "names-2:9876 "
            "(names-2:9876: connection refused)");
}

TEST(NameServers, ANewTopicWaitsOnlyOnceForAnUnresponsiveServer) {
  TwoNameServers fixture;
  fixture.sim.publish("TBW102", 1);
  fixture.second.freeze(true);
  const SendResult result = fixture.sim.send({.topic = "new", .body = "x"});
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.route_query, 300ms)
      << "a tenth of 3000 ms for the topic, no wait for the template";
}

TEST(NameServers, IgnoresARouteWithoutQueuesAndBrokers) {
  TwoNameServers fixture;
  ASSERT_TRUE(fixture.sim.send().ok());
  for (test_cluster::NameServer* server : {&fixture.sim.name_server, &fixture.second})
    server->set_route("T", test_cluster::make_route({}, 1));
  fixture.sim.environment.run_for(300000);
  EXPECT_TRUE(fixture.sim.send().ok()) << "the old route stays";
}

// [PR-51]
TEST(NameServers, ARouteAboveTheLimitIsRefused) {
  TwoNameServers fixture;
  RouteData large = test_cluster::make_route({{"a", fixture.sim.broker(0).address()}}, 1);
  for (int i = 0; i < 20; ++i)
    large.broker_datas->push_back({"b", {{{0, std::string(300000, 'h')}}}});
  fixture.sim.name_server.set_route("T", large);
  EXPECT_TRUE(fixture.sim.send().ok()) << "the other server has a usable route";
  for (test_cluster::NameServer* server : {&fixture.sim.name_server, &fixture.second})
    server->set_route("U", large);
  const SendResult result = fixture.sim.send({.topic = "U", .body = "x"});
  ASSERT_FALSE(result.ok());
  EXPECT_NE(result.error->text.find("more than the limit of 4194304"), std::string::npos)
      << result.error->text;
}

/// The memory in use, in bytes; 0 if a sanitizer replaces malloc().
std::size_t memory() { return mallinfo2().uordblks; }

// [PR-52]
TEST(NameServers, BrokersThatLeaveTheRouteLeakNoMemory) {
  SimCluster sim(1, 1);
  sim.broker(0).discard_messages(true);
  sim.start({.async_retries = 5});
  const auto invent = [&sim](int round) {
    RouteData route = sim.route_on({0});
    for (int i = 0; i < 100; ++i) {
      const std::string name = "invented-" + std::to_string(round) + "-" + std::to_string(i);
      route.queue_datas->push_back({name, 1, 1, 6, 0});
      route.broker_datas->push_back({name, {{{0, name + ":10911"}}}});
    }
    sim.name_server.set_route("T", route);
    sim.environment.run_for(30000);
    for (int i = 0; i < 10; ++i) sim.send();
  };
  for (int round = 0; round < 100; ++round) invent(round);
  const std::size_t before = memory();
  for (int round = 100; round < 400; ++round) {
    invent(round);
    // kept names make each round slower
    ASSERT_LT(memory(), before + 1000000) << "up to 30,000 names, of which 100 are up to date";
  }
}

// [PR-52]
TEST(NameServers, ABrokerWithoutARouteIsForgottenEvenIfItRespondsLate) {
  WatchedCluster fixture({.poll = 1s});
  fixture.sim.warm_up();
  for (std::size_t i = 0; i < 2; ++i) fixture.broker(i).react(always({.delay = 5000}));
  const std::string slow = fixture.send().queue.broker_name;
  ASSERT_TRUE(fixture.fault_table.knows(slow));
  const std::size_t before = fixture.broker(0).requests();
  std::optional<SendResult> late;
  fixture.sim.producer->async_send(
      {.topic = "T", .body = "x"}, {},
      [&late](error_code, SendResult result) { late = std::move(result); });
  fixture.sim.environment.run_for(100);
  const std::size_t asked = fixture.broker(0).requests() > before ? 0 : 1;
  fixture.sim.name_server.set_route("T", fixture.sim.route_on({1 - asked}));
  fixture.sim.environment.run_for(10000);
  ASSERT_TRUE(late && late->ok());
  const std::string gone = fixture.broker(asked).name();
  EXPECT_EQ(late->queue.broker_name, gone) << "the response came after the route had changed";
  EXPECT_FALSE(fixture.fault_table.knows(gone));
  fixture.sim.environment.run_for(30000);
  EXPECT_EQ(fixture.broker(asked).connections(), 0U);
}

TEST(NameServers, ReconnectsIfAUsedConnectionCloses) {
  SimCluster sim(1, 1);
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  sim.publish("U", 1);
  int asked = 0;
  sim.name_server.react([&asked](const protocol::Command&) {
    return Reaction{.kind = asked++ == 0 ? Reaction::Kind::close : Reaction::Kind::serve};
  });
  EXPECT_TRUE(sim.send({.topic = "U", .body = "x"}).ok());
  EXPECT_EQ(asked, 2);
}

// [PR-50]
TEST(NameServers, AnUnresponsiveFirstAddressOfAHostCostsLittle) {
  SimCluster sim{1, 1};
  test_cluster::NameServer silent{sim.environment, {"silent", 9876}};
  silent.freeze(true);
  sim.environment.set_host("all-names", {"silent", "names"});
  sim.start({.name_servers = "all-names:9876"});
  const SendResult result = sim.send();
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(result.time.total, 300ms);
}

// [PR-50]
TEST(NameServers, ASlowAddressOfAHostIsAskedAgainIfTheOtherIsUnresponsive) {
  SimCluster sim{1, 1};
  test_cluster::NameServer silent{sim.environment, {"silent", 9876}};
  silent.freeze(true);
  sim.name_server.react(always({.delay = 500}));
  sim.environment.set_host("all-names", {"names", "silent"});
  sim.start({.name_servers = "all-names:9876"});
  EXPECT_TRUE(sim.send().ok());
  EXPECT_EQ(sim.name_server.requests(), 2U);
}

// [PR-50]
TEST(NameServers, ConcurrentRouteQueriesEachAskAllAddressesOfAHost) {
  SimCluster sim{1, 1};
  test_cluster::NameServer empty{sim.environment, {"empty", 9876}};
  sim.publish("U", 1);
  sim.environment.set_latency(10);
  sim.environment.set_host("all-names", {"empty", "names"});
  sim.start({.name_servers = "all-names:9876"});
  int stored = 0;
  for (const char* topic : {"T", "U", "T", "U"})
    sim.producer->async_send(
        {.topic = topic, .body = "x"}, {},
        [&stored](error_code, const SendResult& result) { stored += result.ok() ? 1 : 0; });
  sim.environment.run_for(4000);
  EXPECT_EQ(stored, 4);
  EXPECT_EQ(empty.requests(), 2U);
}

// [PR-65]
TEST(NameServers, IfTheFreshRouteFailsTooTheNextServerIsAsked) {
  TwoNameServers fixture;
  fixture.sim.name_server.set_route("T", test_cluster::make_route({{"a", {"gone", 1}}}, 1));
  EXPECT_TRUE(fixture.sim.send().ok());
  const std::size_t asked = fixture.sim.name_server.requests();
  fixture.sim.environment.run_for(100000);
  EXPECT_EQ(fixture.sim.name_server.requests(), asked)
      << "the producer stays with the server whose route works";
}

// [PR-66]
TEST(NameServers, AnUnknownTopicIsLookedUpFourTimesASecond) {
  TwoNameServers fixture;
  int unknown = 0;
  const auto count = [&unknown](error_code, const SendResult& result) {
    unknown += result.error.value().kind == SendErrorKind::no_route ? 1 : 0;
  };
  for (int i = 0; i < 1000; ++i) {
    fixture.sim.producer->async_send({.topic = "Typo", .body = "x"}, {}, count);
    fixture.sim.environment.run_for(2);
  }
  fixture.sim.environment.run_for(60000);
  EXPECT_EQ(unknown, 1000);
  EXPECT_LE(fixture.second.requests(), 2U * 10) << "the topic and the template";
}

// [PR-66]
TEST(NameServers, SendsToAnUnknownTopicFailAtOnce) {
  SimCluster sim;
  sim.start();
  const Millis start = sim.environment.now();
  for (int i = 0; i < 100; ++i)
    ASSERT_EQ(sim.send({.topic = "U", .body = "x"}).error.value().kind, SendErrorKind::no_route);
  EXPECT_EQ(sim.environment.now(), start);
  EXPECT_EQ(sim.name_server.requests(), 2U) << "the topic and the template";
  sim.publish("U", 1);
  sim.environment.run_for(250);
  EXPECT_TRUE(sim.send({.topic = "U", .body = "x"}).ok());
}

// [PR-16]
TEST(NameServers, AnOrderConfigurationWithoutQueuesKeepsTheKnownQueues) {
  for (const char* configuration : {"a:0", "a:-1"}) {
    SimCluster sim(1, 1);
    sim.start();
    ASSERT_TRUE(sim.send().ok());
    RouteData route = sim.route_on({0});
    route.order_topic_conf = configuration;
    sim.name_server.set_route("T", route);
    sim.environment.run_for(40000);
    EXPECT_TRUE(sim.send().ok()) << configuration;
  }
}

}  // namespace
}  // namespace sidestep::test
