// If the producer's thread was blocked, its timers run late, and before it reads the responses that
// have arrived in the meantime. [PR-26]
#include <gtest/gtest.h>

#include "producer/io/late_timer_grace.h"
#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

/// The limit of an attempt is 1000 ms, and its timer runs 100 ms late. The first broker responds
/// after `delay` ms.
SendResult send_with_late_timer(Millis delay) {
  SimCluster sim;
  sim.environment.set_random_numbers({0});
  sim.start();
  sim.warm_up();
  // All sends share one timer, which the first sends have set. Their latency data must stay fresh
  // [ST-23].
  sim.environment.run_for(1050);
  sim.environment.delay_timers([](Millis span) { return span == 1000 ? 100 : 0; });
  sim.broker(0).react([delay](const protocol::Command&) { return Reaction{.delay = delay}; });
  return sim.send();
}

// [PR-26]
TEST(LateTimers, ALateTimerStillAcceptsAResponseThatHasArrived) {
  const SendResult result = send_with_late_timer(1100);
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.total, 1100ms);
  EXPECT_EQ(result.attempts.size(), 1U);
  const SendResult later = send_with_late_timer(1101);
  ASSERT_TRUE(later.ok());
  ASSERT_EQ(later.attempts.size(), 2U);
  EXPECT_EQ(later.attempts[0].outcome, core::AttemptOutcome::timed_out);
  EXPECT_EQ(later.attempts[0].ended, 1100ms);
}

// [PR-31]
TEST(LateTimers, ARequestThatWasWrittenAtTheLimitMayBeStored) {
  SimCluster sim(1, 1);
  sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::late, 1005}, "host-a"));
  sim.environment.delay_timers([](Millis delay) { return delay > 900 ? 100 : 0; });
  sim.broker(0).react(always({.delay = 500}));
  sim.start({.async_timeout = 1s, .async_retries = 0, .attempt_timeout = 1s});
  const SendResult result = sim.send();
  sim.environment.run_for(1000);
  ASSERT_EQ(result.attempts.at(0).outcome, core::AttemptOutcome::timed_out);
  EXPECT_EQ(sim.broker(0).count(), 1U);
  EXPECT_TRUE(result.may_be_stored);
}

// [ST-26]
TEST(LateTimers, AnUnresponsiveHostIsIsolatedEvenWithSlightlyLateTimers) {
  for (const Millis late : {0, 25, 100}) {
    WatchedCluster fixture;
    fixture.faults = fault_in(IoStep::connect, {IoFault::Kind::silence}, "host-a");
    fixture.sim.environment.delay_timers([late](Millis delay) { return delay >= 100 ? late : 0; });
    int lost = 0;
    for (int i = 0; i < 50; ++i) {
      const SendResult result = fixture.send();
      EXPECT_TRUE(result.ok());
      lost += result.attempts.size() > 1 ? 1 : 0;
      fixture.sim.environment.run_for(1000);
    }
    EXPECT_LE(lost, 3) << late << ": a wait of 1 s isolates for 19 s";
  }
}

// [PR-26]
TEST(LateTimers, ConstantDataDelaysALateTimerByAtMost200Ms) {
  producer::LateTimerGrace grace(1000);
  std::uint64_t reads = 1;
  EXPECT_FALSE(grace.should_keep_reading(++reads, 1019)) << "the timer is not late";
  for (Millis now = 1020; now < 1220; ++now)
    EXPECT_TRUE(grace.should_keep_reading(++reads, now)) << now;
  EXPECT_FALSE(grace.should_keep_reading(++reads, 1220));
}

// [PR-26]
TEST(LateTimers, ARouteQueryAcceptsAResponseThatHasArrived) {
  SimCluster sim;
  sim.environment.delay_timers([](Millis delay) { return delay == 1500 ? 100 : 0; });
  sim.environment.inject(fault_in(IoStep::read, {IoFault::Kind::late, 1600}, "names"));
  sim.start({.name_server_timeout = 1500ms});
  const SendResult result = sim.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.route_query, 1600ms);
}

}  // namespace
}  // namespace sidestep::test
