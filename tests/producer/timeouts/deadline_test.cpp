// A send's timeout covers all its steps, and a timed message waits longer for each attempt.
#include <gtest/gtest.h>

#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

TEST(Deadline, CoversRouteQueryConnectingAndAllAttempts) {
  SimCluster sim(3, 1);
  sim.name_server.react(always({.delay = 700}));
  sim.environment.inject([](IoStep step, std::size_t, const Address& peer) {
    const bool stuck = step == IoStep::connect && peer.host == "host-a";
    return stuck                                              ? IoFault{IoFault::Kind::silence}
           : step == IoStep::connect && peer.host == "host-b" ? IoFault{IoFault::Kind::late, 500}
                                                              : IoFault{};
  });
  for (std::size_t i = 1; i < 3; ++i) sim.broker(i).freeze(true);
  sim.environment.set_random_numbers({0});
  sim.start({.async_timeout = 3s});
  const SendResult result = sim.send();
  EXPECT_EQ(result.error->kind, SendErrorKind::no_response);
  ASSERT_EQ(brokers_tried(result), "a b c");
  EXPECT_EQ(result.time.total, 3s);
  EXPECT_EQ(result.time.route_query, 700ms);
  EXPECT_EQ(result.attempts[0].outcome, core::AttemptOutcome::timed_out)
      << "connecting took the attempt's whole time";
  EXPECT_EQ(result.attempts[1].connected, 2467ms + 500ms)
      << "an unknown broker is tried after three times the remaining time [ST-23]";
  EXPECT_EQ(result.attempts[2].started, 2467ms + 399ms + 13ms)
      << "three quarters of the remaining time [ST-21], and a tenth of the rest [ST-23]";
  EXPECT_EQ(result.time.connecting, 2300ms + 500ms);
  EXPECT_EQ(result.time.in_flight, 33ms + 121ms);
}

TEST(Deadline, Report_4839_TimeOnABusyThreadCounts) {
  SimCluster sim;
  sim.start({.async_timeout = 3s});
  ASSERT_TRUE(sim.send().ok());
  const std::size_t before = sim.broker(0).requests() + sim.broker(1).requests();
  sim.environment.delay_posts(4000);
  const SendResult late = sim.send();
  EXPECT_EQ(late.error->kind, SendErrorKind::expired_unsent);
  EXPECT_EQ(late.time.total, 4s);
  EXPECT_EQ(late.attempts.size(), 0U);
  EXPECT_EQ(sim.send({.topic = "T", .body = "x"}, {.selector = producer::by_key("k")}).error->kind,
            SendErrorKind::expired_unsent);
  EXPECT_EQ(sim.broker(0).requests() + sim.broker(1).requests() - sim.broker(0).heartbeats() -
                sim.broker(1).heartbeats(),
            before);
  sim.environment.delay_posts(1000);
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).freeze(true);
  EXPECT_EQ(sim.send().time.total, 3s) << "the timeout counts from the call on";
}

// [PR-1]
TEST(Deadline, AFastBrokerIsNotIsolatedIfLittleTimeIsLeft) {
  WatchedCluster fixture;
  fixture.sim.warm_up();
  fixture.sim.environment.delay_posts(2970);
  fixture.sim.environment.set_latency(8);
  const SendResult result = fixture.send();
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(result.time.total, 2970ms + 16ms);
  EXPECT_TRUE(fixture.fault_table.avoided().empty());
}

// [PR-2]
TEST(Deadline, ABrokerIsNotIsolatedIfLittleTimeIsLeftToConnect) {
  WatchedCluster fixture({.attempt_timeout = 1s});
  fixture.faults = [](IoStep step, std::size_t, const Address& to) {
    return step == IoStep::connect && to.host != "names" ? IoFault{IoFault::Kind::late, 40}
                                                         : IoFault{};
  };
  const SendResult result = fixture.sim.send({.topic = "T", .body = "x"}, {.timeout = 30ms});
  EXPECT_EQ(result.error->kind, SendErrorKind::no_response);
  EXPECT_FALSE(result.attempts.back().connected);
  EXPECT_TRUE(fixture.fault_table.avoided().empty());
}

TEST(Deadline, Report_760_HoldsIfAllBrokersAreUnresponsive) {
  SimCluster sim(3, 1);
  sim.start();
  for (std::size_t i = 0; i < 3; ++i) sim.broker(i).freeze(true);
  const SendResult result = sim.send({.topic = "T", .body = "x"}, {.timeout = 1s});
  EXPECT_EQ(result.time.total, 1s);
  EXPECT_EQ(result.attempts.size(), 3U);
}

TEST(Deadline, Report_ClientGo701_TheTimeoutOfTheCallReplacesTheSetting) {
  SimCluster sim;
  sim.start({.async_retries = 0});
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).react(always({.delay = 5000}));
  const SendResult slow = sim.send({.topic = "T", .body = "x"}, {.timeout = 10s});
  EXPECT_TRUE(slow.ok());
  EXPECT_EQ(slow.time.total, 5s);
  const SendResult short_one = sim.send({.topic = "T", .body = "x"}, {.timeout = 500ms});
  EXPECT_EQ(short_one.error->kind, SendErrorKind::no_response);
  EXPECT_EQ(short_one.time.total, 500ms);
}

TEST(Deadline, Report_ClientCpp52_HoldsOnASlowNetwork) {
  SimCluster sim;
  sim.environment.set_latency(3000);
  sim.start({.async_retries = 6});
  const SendResult result = sim.send({.topic = "T", .body = "x"}, {.timeout = 1s});
  EXPECT_EQ(result.error->kind, SendErrorKind::expired_unsent);
  EXPECT_LE(result.time.total, 1s);
}

TEST(Deadline, RejectsAnExtremeSendTimeout) {
  SimCluster sim;
  sim.start();
  sim.environment.delay_posts(1);
  for (const auto& selector : {producer::SendOptions{}.selector, producer::by_key("k")}) {
    for (const milliseconds timeout : {duration_cast<milliseconds>(producer::kMaxDuration) + 1ms,
                                       milliseconds::max(), milliseconds::min()}) {
      const SendResult result =
          sim.send({.topic = "T", .body = "x"}, {.timeout = timeout, .selector = selector});
      EXPECT_EQ(result.error->kind, SendErrorKind::invalid_message);
      EXPECT_EQ(result.error->part, "timeout");
    }
    EXPECT_TRUE(sim.send({.topic = "T", .body = "x"},
                         {.timeout = producer::kMaxDuration, .selector = selector})
                    .ok());
  }
  EXPECT_EQ(sim.send({.topic = "T", .body = "x"}, {.timeout = -5ms}).error->kind,
            SendErrorKind::expired_unsent);
}

const producer::Message kTimed{.topic = "T", .body = "x", .delay = 1min};

// [PR-113]
TEST(Deadline, Report_8974_AShortPauseLeavesOneCopyOfATimedMessage) {
  SimCluster sim;
  sim.start();
  sim.warm_up();
  sim.broker(0).freeze(true);
  const auto results = sim.stream(40, 0, kTimed);
  sim.environment.run_for(14000);
  sim.broker(0).freeze(false);
  sim.environment.run_for(1000);
  EXPECT_EQ(count_stored(*results), 40);
  EXPECT_EQ(sim.broker(0).count() + sim.broker(1).count(), 2U + 40U);
}

// [PR-113]
TEST(Deadline, AHungBrokerFailsNoTimedMessage) {
  for (const bool is_warm : {false, true}) {
    for (const int burst : {0, 1, 3000}) {
      SimCluster sim;
      sim.start();
      if (is_warm) sim.warm_up();
      sim.broker(0).freeze(true);
      const auto results = sim.stream(burst, 0, kTimed);
      sim.environment.run_for(31000);
      EXPECT_EQ(count_stored(*results), burst);
      for (int i = 0; i < 2; ++i) EXPECT_TRUE(sim.send_sync(kTimed).ok());
    }
  }
}

}  // namespace
}  // namespace sidestep::test
