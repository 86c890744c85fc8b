// Problems that users of RocketMQ and Kafka clients have reported.
#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test::reported_cases {
namespace {

using producer::SendResult;
using test_cluster::Reaction;

auto stored(const auto& results) { return std::ranges::count_if(*results, &SendResult::ok); }

// [ST-31] apache/rocketmq#3607
TEST(ReportedCases, AStaticTopicThatMovesFailsNoSend) {
  for (const producer::SendOptions& options :
       {producer::SendOptions{}, {.selector = producer::by_key("k")}}) {
    for (const bool blocks : {false, true}) {
      SimCluster sim;
      const auto move_to = [&sim](const std::string& owner) {
        RouteData route = sim.route_on({0, 1});
        route.topic_queue_mapping.emplace()[owner] = {
            owner, "__global__", 1, 2, {{{0, 0}, {1, 1}}}};
        sim.name_server.set_route("T", route);
      };
      move_to("a");
      sim.start();
      ASSERT_TRUE(sim.send().ok());
      move_to("b");
      sim.broker(0).react(
          [](auto&) { return Reaction{.kind = Reaction::Kind::refuse, .code = 501}; });
      const producer::Message message{.topic = "T", .body = "x"};
      EXPECT_TRUE((blocks ? sim.send_sync(message, options) : sim.send(message, options)).ok());
      EXPECT_EQ(sim.broker(1).count(), 1U);
    }
  }
}

const producer::Message kTimed{.topic = "T", .body = "x", .delay = 1min};

// [PR-113] apache/rocketmq#8974
TEST(ReportedCases, AShortPauseLeavesOneCopyOfATimedMessage) {
  SimCluster sim;
  sim.start();
  sim.warm_up();
  sim.broker(0).freeze(true);
  const auto results = sim.stream(40, 0, kTimed);
  sim.environment.run_for(14000);
  sim.broker(0).freeze(false);
  sim.environment.run_for(1000);
  EXPECT_EQ(stored(results), 40);
  EXPECT_EQ(sim.broker(0).count() + sim.broker(1).count(), 2U + 40U);
}

// [PR-113]
TEST(ReportedCases, AHungBrokerFailsNoTimedMessage) {
  for (const bool is_warm : {false, true}) {
    for (const int burst : {0, 1, 3000}) {
      SimCluster sim;
      sim.start();
      if (is_warm) sim.warm_up();
      sim.broker(0).freeze(true);
      const auto results = sim.stream(burst, 0, kTimed);
      sim.environment.run_for(31000);
      EXPECT_EQ(stored(results), burst);
      for (int i = 0; i < 2; ++i) EXPECT_TRUE(sim.send_sync(kTimed).ok());
    }
  }
}

/// Counts the connects to brokers from now on.
std::shared_ptr<int> count_connects(SimCluster& sim) {
  auto connects = std::make_shared<int>(0);
  sim.environment.inject([connects](IoStep step, std::size_t, const Address& to) {
    if (step == IoStep::connect && to.host != "names") ++*connects;
    return IoFault{};
  });
  return connects;
}

// [PR-114] confluentinc/librdkafka#671
TEST(ReportedCases, AnAddressBacksOffAfterARefusedConnect) {
  SimCluster sim(3);
  sim.start();
  for (const auto& broker : sim.brokers) broker->stop();
  const auto connects = count_connects(sim);
  const auto results = sim.stream(10000, 1);
  EXPECT_LE(*connects, 3 * 101);
  for (const auto& broker : sim.brokers) broker->start();
  sim.environment.run_for(3000);
  EXPECT_EQ(stored(results), 10000);
}

// [PR-114]
TEST(ReportedCases, JavasRulesConnectForEachAttempt) {
  SimCluster sim(1);
  sim.start({.rule = producer::ModernRule{}});
  sim.broker(0).stop();
  const auto connects = count_connects(sim);
  EXPECT_FALSE(sim.send().ok());
  EXPECT_EQ(*connects, 3);
}

/// The name server responds to 50 queries a second. Returns the results of a send to each of 300
/// topics.
auto send_to_300_topics(SimCluster& sim) {
  sim.name_server.react([&sim, idle_at = Millis{0}](auto&) mutable {
    idle_at = std::max(idle_at, sim.environment.now()) + 20;
    return Reaction{.delay = idle_at - sim.environment.now()};
  });
  std::vector<std::shared_ptr<std::vector<SendResult>>> results;
  for (int i = 0; i < 300; ++i) {
    const std::string topic = "T" + std::to_string(i);
    sim.publish(topic, 1);
    results.push_back(sim.stream(1, 0, {.topic = topic, .body = "x"}));
  }
  sim.environment.run_for(10000);
  return results;
}

// [PR-115]
TEST(ReportedCases, RouteQueriesForManyNewTopicsTakeTurns) {
  SimCluster sim;
  sim.start();
  for (const auto& results : send_to_300_topics(sim)) ASSERT_EQ(stored(results), 1);
}

// [PR-115]
TEST(ReportedCases, ASendsRouteQueryGoesAheadOfPolls) {
  SimCluster sim;
  sim.start({.poll = 1s});
  send_to_300_topics(sim);
  EXPECT_TRUE(sim.send_sync().ok());
}

/// How long it takes until the sends to 500 unknown topics have ended.
Millis time_for_500_topics(SimCluster& sim) {
  const Millis start = sim.environment.now();
  for (int i = 0; i < 500; ++i) sim.stream(1, 0, {.topic = "U" + std::to_string(i), .body = "x"});
  sim.environment.run_until(start + 60000, [&] { return sim.producer->pending() == 0; });
  return sim.environment.now() - start;
}

// [PR-115]
TEST(ReportedCases, AHungSecondNameServerHoldsNoTurn) {
  SimCluster sim;
  test_cluster::NameServer second(sim.environment, {"names-2", 9876});
  second.freeze(true);
  sim.publish("TBW102", 1);
  sim.start({.name_servers = "names:9876;names-2:9876"});
  EXPECT_LE(time_for_500_topics(sim), 1000);
  EXPECT_EQ(sim.producer->counters().sent, 500U);
}

// [PR-115]
TEST(ReportedCases, TheQueryForTheTemplateTopicNeedsNoTurn) {
  SimCluster sim;
  sim.publish("TBW102", 1);
  sim.name_server.react([](auto&) { return Reaction{.delay = 100}; });
  sim.start();
  const auto first = sim.stream(1, 0, {.topic = "U", .body = "x"});
  EXPECT_GT(time_for_500_topics(sim), 1000);
  ASSERT_EQ(stored(first), 1);
  EXPECT_EQ(first->front().time.total, 200ms) << "one query for the topic, one for the template";
}

// [PR-115]
TEST(ReportedCases, TheTimeoutsOfQueuedRouteQueriesDoNotAddUp) {
  SimCluster sim;
  sim.name_server.freeze(true);
  sim.start({.async_retries = 0});  // otherwise the sends would wait for the name server [PR-72]
  EXPECT_LE(time_for_500_topics(sim), 6000);
}

// [PR-18]
TEST(ReportedCases, AShortPollOutlastsTheRestartOfANameServer) {
  SimCluster sim;
  sim.start({.poll = 2s});
  sim.warm_up();
  sim.name_server.remove_route("T");
  EXPECT_EQ(stored(sim.stream(590, 100)), 590);
  sim.environment.run_for(6000);
  EXPECT_FALSE(sim.send().ok()) << "now the topic counts as deleted";
}

// [PR-44] apache/rocketmq#6473
TEST(ReportedCases, AMessageMayNameLightQueues) {
  SimCluster sim(1);
  sim.start();
  ASSERT_TRUE(
      sim.send({.topic = "T", .body = "x", .properties = {{"INNER_MULTI_DISPATCH", "%LMQ%x"}}})
          .ok());
  EXPECT_NE(sim.broker(0).stored().at(0).properties.find("INNER_MULTI_DISPATCH\1%LMQ%x"),
            std::string::npos);
}

}  // namespace
}  // namespace sidestep::test::reported_cases
