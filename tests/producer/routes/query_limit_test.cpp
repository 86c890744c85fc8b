// Only a limited number of route queries are in progress. The others take turns.
#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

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
TEST(QueryLimit, RouteQueriesForManyNewTopicsTakeTurns) {
  SimCluster sim;
  sim.start();
  for (const auto& results : send_to_300_topics(sim)) ASSERT_EQ(count_stored(*results), 1);
}

// [PR-115]
TEST(QueryLimit, ASendsRouteQueryGoesAheadOfPolls) {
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
TEST(QueryLimit, AHungSecondNameServerHoldsNoTurn) {
  SimCluster sim;
  test_cluster::NameServer second(sim.environment, {"names-2", 9876});
  second.freeze(true);
  sim.publish("TBW102", 1);
  sim.start({.name_servers = "names:9876;names-2:9876"});
  EXPECT_LE(time_for_500_topics(sim), 1000);
  EXPECT_EQ(sim.producer->counters().sent, 500U);
}

// [PR-115]
TEST(QueryLimit, TheQueryForTheTemplateTopicNeedsNoTurn) {
  SimCluster sim;
  sim.publish("TBW102", 1);
  sim.name_server.react(always({.delay = 100}));
  sim.start();
  const auto first = sim.stream(1, 0, {.topic = "U", .body = "x"});
  EXPECT_GT(time_for_500_topics(sim), 1000);
  ASSERT_EQ(count_stored(*first), 1);
  EXPECT_EQ(first->front().time.total, 200ms) << "one query for the topic, one for the template";
}

// [PR-115]
TEST(QueryLimit, TheTimeoutsOfQueuedRouteQueriesDoNotAddUp) {
  SimCluster sim;
  sim.name_server.freeze(true);
  sim.start({.async_retries = 0});  // otherwise the sends would wait for the name server [PR-72]
  EXPECT_LE(time_for_500_topics(sim), 6000);
}

}  // namespace
}  // namespace sidestep::test
