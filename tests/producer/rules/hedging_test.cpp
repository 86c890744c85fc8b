// When `strict` makes another attempt while one is open, and what a late response does.
#include <gtest/gtest.h>

#include "tests/producer/steady_load.h"
#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

// [ST-23] [PR-7]
TEST(Hedging, ASlowClusterStoresEachMessageOnce) {
  for (const auto& [brokers, delay, timeout] :
       {std::tuple(3U, 1200, 3000), {3U, 2200, 3000}, {1U, 1200, 3000}, {3U, 40, 100}}) {
    WatchedCluster fixture({.async_timeout = milliseconds(timeout)}, 4, brokers);
    for (const auto& broker : fixture.sim.brokers) broker->react(on_sends({.delay = delay}));
    EXPECT_EQ(count_failed(send_at_intervals(fixture.sim, 20, 500)), 0) << delay;
    EXPECT_EQ(count_copies(fixture.sim), 20U) << delay;
    EXPECT_EQ(fixture.connects.size(), 1 + brokers) << "no connection is replaced";
  }
}

// [ST-23]
TEST(Hedging, ASlowClusterUnderLoadFailsNoSend) {
  SimCluster sim(3, 4);
  for (const auto& broker : sim.brokers) {
    // stores 50 messages per second
    broker->react([&sim, idle_at = Millis{0}](const protocol::Command& request) mutable {
      if (!test_cluster::is_send(request)) return Reaction{};
      if (idle_at - sim.environment.now() > 200) return test_cluster::busy();
      idle_at = std::max(idle_at, sim.environment.now()) + 20;
      return Reaction{.delay = 1200};
    });
  }
  sim.start();
  EXPECT_EQ(count_failed(send_at_intervals(sim, 1350, 11)), 0);
  EXPECT_EQ(count_copies(sim), 1350U);
}

// [ST-22] [PR-28]
TEST(Hedging, NoSecondCopyStartsWhileBytesLeaveOverASlowLink) {
  for (const std::size_t at_once : {1U, 3U}) {
    SimCluster sim;
    sim.start({.compress_above = 100000});
    sim.warm_up();
    sim.environment.set_link_rate(20);
    const Results results =
        send_at_intervals(sim, at_once, 0, {}, std::string(at_once == 1 ? 30000 : 24000, 'x'));
    EXPECT_EQ(count_failed(results), 0);
    EXPECT_GE(results.back().time.total, 1500ms);
    EXPECT_EQ(results.back().attempts.size(), 1U)
        << "also if the request waits for the bytes of an earlier one";
    EXPECT_EQ(count_copies(sim), 2 + at_once);
  }
}

// [ST-22] [PR-28]
TEST(Hedging, ARequestWhoseBytesAreStuckIsSentToAnotherBroker) {
  WatchedCluster fixture;
  fixture.sim.warm_up();
  fixture.faults = [first = true](IoStep step, std::size_t, const Address&) mutable {
    return step == IoStep::write && std::exchange(first, false) ? IoFault{IoFault::Kind::silence}
                                                                : IoFault{};
  };
  const SendResult result = fixture.send();
  EXPECT_TRUE(result.ok());
  EXPECT_LE(result.time.total, 1100ms);
}

// [ST-11] [ST-23]
TEST(Hedging, TheFirstSendLeavesAZoneThatIsLost) {
  for (std::int32_t cursor = 0; cursor < 24; ++cursor) {
    SimCluster sim(6, 4);
    sim.environment.inject([](IoStep step, std::size_t, const Address& peer) {
      return step == IoStep::connect && peer.host <= "host-c" ? IoFault{IoFault::Kind::silence}
                                                              : IoFault{};
    });
    sim.start();
    sim.environment.set_random_numbers({cursor});
    EXPECT_TRUE(sim.send().ok()) << cursor;
  }
}

// [ST-28] [ST-34]
TEST(Hedging, ALateErrorDoesNotEndTheSend) {
  for (const auto kind : {Reaction::Kind::refuse, Reaction::Kind::close}) {
    SimCluster sim(2, 1);
    sim.environment.set_random_numbers({0});
    sim.start();
    sim.warm_up();
    sim.broker(0).react([kind](const protocol::Command&) {
      return Reaction{.kind = kind, .delay = 1200, .code = kMessageIllegal};
    });
    sim.broker(1).react(always({.delay = 500}));
    const SendResult result = sim.send();
    ASSERT_TRUE(result.ok()) << result.error->text;
    EXPECT_EQ(brokers_tried(result), "a b");
    EXPECT_EQ(result.time.total, 1500ms);
  }
}

// [ST-27]
TEST(Hedging, ALateStatusDoesNotEndASendThatWantsABetterOne) {
  for (const bool retry_not_ok : {false, true}) {
    SimCluster sim(2, 1);
    sim.environment.set_random_numbers({0});
    sim.start({.retry_not_ok = retry_not_ok});
    sim.warm_up();
    sim.broker(0).react(
        always({.delay = 1200, .status = protocol::ResponseCode::flush_disk_timeout}));
    sim.broker(1).react(always({.delay = 500}));
    const SendResult result = sim.send();
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.queue.broker_name, retry_not_ok ? "b" : "a");
    EXPECT_EQ(result.time.total, retry_not_ok ? 1500ms : 1200ms);
  }
}

}  // namespace
}  // namespace sidestep::test
