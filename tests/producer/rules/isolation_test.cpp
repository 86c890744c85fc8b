// Which brokers `strict` avoids, and for how long.
#include <gtest/gtest.h>

#include "tests/producer/steady_load.h"
#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

// [ST-9] [ST-10]
TEST(Isolation, AFrozenBrokerGetsOneMessageAtATimeUntilItResponds) {
  SimCluster sim;
  sim.start({.rule = producer::StrictRule{.tolerance = 50ms}});
  for (int i = 0; i < 2; ++i) ASSERT_TRUE(sim.send().ok());
  sim.broker(0).freeze(true);
  int hit = 0;
  for (int i = 0; i < 600; ++i) {
    const SendResult result = sim.send();
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.queue.broker_name, "b");
    EXPECT_LE(result.time.total, 1s);
    hit += result.attempts.size() > 1 ? 1 : 0;
    sim.environment.run_for(100);
  }
  EXPECT_EQ(hit, 3) << "a wait of 1 s isolates for 1000 * 950 / 50 ms, and two for 30 s";
  sim.broker(0).freeze(false);
  const Millis thawed = sim.environment.now();
  while (sim.send().queue.broker_name != "a" && sim.environment.now() < thawed + 60000)
    sim.environment.run_for(100);
  EXPECT_LE(sim.environment.now() - thawed, 19100);
}

TEST(Isolation, TwentyDeadBrokersDelayNoSend) {
  SimCluster sim(21, 1);
  sim.start({.async_retries = 30});
  for (std::size_t i = 1; i < 21; ++i) sim.broker(i).stop();
  for (int i = 0; i < 200; ++i) {
    const SendResult result = sim.send();
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.time.total, 0ms);
    sim.environment.run_for(200);
  }
  sim.broker(7).start();
  const Millis back = sim.environment.now();
  while (sim.send().queue.broker_name != "h" && sim.environment.now() < back + 60000)
    sim.environment.run_for(100);
  EXPECT_LE(sim.environment.now() - back, 2500) << "a refused connection isolates for 2 s";
}

// [ST-4] [ST-14]
TEST(Isolation, BrokersThatRefuseEverythingAreIsolated) {
  for (const std::int32_t code : {kServiceNotAvailable, kSystemError}) {
    SimCluster sim(6, 4);
    for (std::size_t i = 0; i < 3; ++i) sim.broker(i).react(on_sends(refusal(code)));
    sim.start();
    EXPECT_EQ(count_failed(send_at_intervals(sim, 600, 20)), 0) << code;
    EXPECT_EQ(sim.isolated(), "abc") << code;
    EXPECT_LE(sim.attempts(), 615U) << code;
  }
}

// [ST-4] [ST-25]
TEST(Isolation, OneBadMessageIsolatesNobody) {
  WatchedCluster fixture;
  fixture.sim.warm_up();
  for (const auto& broker : fixture.sim.brokers) broker->react(on_sends(refusal(kSystemError)));
  EXPECT_EQ(fixture.send().attempts.size(), 3U);
  EXPECT_TRUE(fixture.fault_table.avoided().empty());
}

// [ST-4]
TEST(Isolation, ABrokerWithAReplicaIsPreferred) {
  for (const bool retry_not_ok : {false, true}) {
    SimCluster sim(2, 4);
    sim.broker(0).react(on_sends({.status = protocol::ResponseCode::slave_not_available}));
    sim.start({.retry_not_ok = retry_not_ok});
    EXPECT_EQ(count_failed(send_at_intervals(sim, 200, 10)), 0);
    EXPECT_EQ(sim.broker(0).count(), 2U)
        << "the second unsafe response isolates the broker for 4.5 s";
  }
}

// [ST-26]
TEST(Isolation, APauseOfTheClientIsNotHeldAgainstABroker) {
  for (const Millis pause : {1500, 6000}) {
    WatchedCluster fixture;
    fixture.sim.environment.set_latency(1);
    fixture.sim.warm_up();
    for (int i = 0; i < 2; ++i)
      fixture.sim.producer->async_send({.topic = "T", .body = "x"}, {.queue = {"a", 0}},
                                       kIgnoreResult);
    fixture.sim.environment.run_for(1);
    fixture.sim.environment.pause(pause);
    fixture.sim.environment.run_for(10);
    const Results results = send_at_intervals(fixture.sim, 10, 100);
    EXPECT_EQ(
        std::ranges::count_if(
            results, [](const SendResult& result) { return result.queue.broker_name == "a"; }),
        5)
        << pause;
    EXPECT_EQ(count_copies(fixture.sim), 14U);
  }
}

// [ST-25]
TEST(Isolation, OnewaySendsAreNoSilence) {
  WatchedCluster fixture;
  for (int i = 0; i < 20; ++i) {
    fixture.sim.producer->async_send_oneway({.topic = "T", .body = "x"}, {}, kIgnoreResult);
    fixture.sim.environment.run_for(500);
  }
  EXPECT_FALSE(fixture.fault_table.knows("a") || fixture.fault_table.knows("b"));
  EXPECT_EQ(fixture.broker(0).count(), 10U);
}

// [ST-8]
TEST(Isolation, TheToleranceSaysWhichBrokerIsSlow) {
  for (const Millis tolerance : {50, 300}) {
    WatchedCluster fixture({.rule = producer::StrictRule{milliseconds(tolerance)}});
    fixture.broker(0).react(on_sends({.delay = 300}));
    send_at_intervals(fixture.sim, 20, 100);
    EXPECT_EQ(fixture.broker(0).count() == 10, tolerance == 300);
  }
}

// [ST-6]
TEST(Isolation, ABrokerThatLeavesTheClusterIsForgotten) {
  WatchedCluster fixture;
  fixture.broker(0).stop();
  for (int i = 0; i < 2; ++i) ASSERT_TRUE(fixture.send().ok());
  ASSERT_TRUE(fixture.fault_table.knows("a"));
  fixture.sim.name_server.set_route("T", fixture.sim.route_on({1}));
  fixture.sim.environment.run_for(31000);
  EXPECT_FALSE(fixture.fault_table.knows("a"));
  const auto connects = fixture.connects_to(fixture.broker(0).address());
  fixture.sim.environment.run_for(60000);
  EXPECT_EQ(fixture.connects_to(fixture.broker(0).address()), connects);
}

}  // namespace
}  // namespace sidestep::test
