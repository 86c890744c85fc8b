// If the producer's thread was blocked, its timers run late, and before it reads the answers that have arrived in the meantime. [PR-26]
#include <gtest/gtest.h>

#include "net/io/late_timer_grace.h"
#include "tests/net/watched_cluster.h"

namespace sidestep::test {
namespace {

using net::SendResult;

/// The limit of an attempt is 1000 ms, and its timer runs 100 ms late. The first broker's answer is read after `read` ms.
SendResult send_with_late_timer(Millis read) {
  SimCluster sim;
  sim.environment.delay_timers([](Millis delay) { return delay == 1000 ? 100 : 0; });
  sim.environment.inject([read, n = 0](IoStep step, std::size_t, const Address& peer) mutable {
    const bool first = step == IoStep::read && peer.host.starts_with("host-") && n++ == 0;
    return first ? IoFault{IoFault::Kind::late, read} : IoFault{};
  });
  sim.start();
  return sim.send();
}

// [PR-26]
TEST(Deadline, ALateTimerStillAcceptsAnAnswerThatHasArrived) {
  const SendResult result = send_with_late_timer(1100);
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.total, 1100);
  EXPECT_EQ(result.attempts.size(), 1U);
  const SendResult later = send_with_late_timer(1101);
  ASSERT_TRUE(later.ok());
  ASSERT_EQ(later.attempts.size(), 2U);
  EXPECT_EQ(later.attempts[0].what, core::What::silent);
  EXPECT_EQ(later.attempts[0].ended, 1100);
}

/// Connecting to broker a, which never answers, takes `connect` ms. The attempt's timer of 1000 ms runs 100 ms late. Returns how the
/// attempt ended, and whether the broker is blamed.
std::pair<core::What, bool> attempt_with_slow_connect(Millis connect) {
  WatchedCluster fixture;
  fixture.faults = [connect](IoStep step, std::size_t, const Address& peer) {
    return step == IoStep::connect && peer.host == "host-a" ? IoFault{IoFault::Kind::late, connect} : IoFault{};
  };
  fixture.broker(0).freeze(true);
  fixture.sim.environment.delay_timers([](Millis delay) { return delay == 1000 ? 100 : 0; });
  fixture.sim.environment.set_draws({0});
  const SendResult result = fixture.send();
  EXPECT_EQ(brokers_tried(result), "a b");
  return {result.attempts.at(0).what, fixture.shadow.blamed().contains("a")};
}

// [PR-26]
TEST(Deadline, ABrokerIsNotBlamedIfTheProducersThreadWasBlocked) {
  EXPECT_EQ(attempt_with_slow_connect(1050), std::pair(core::What::no_time, false));
  EXPECT_EQ(attempt_with_slow_connect(999), std::pair(core::What::silent, true));
  EXPECT_EQ(attempt_with_slow_connect(2000), std::pair(core::What::silent, true)) << "not connected even when the late timer ran";
}

// [PR-26]
TEST(Deadline, NoRequestIsSentIfConnectingEndsAfterTheLimit) {
  WatchedCluster fixture;
  fixture.faults = [](IoStep step, std::size_t, const Address& peer) {
    return step == IoStep::connect && peer.host == "host-a" ? IoFault{IoFault::Kind::late, 1050} : IoFault{};
  };
  fixture.sim.environment.delay_timers([](Millis delay) { return delay == 1000 ? 100 : 0; });
  fixture.sim.environment.set_draws({0});
  EXPECT_TRUE(fixture.send().ok());
  EXPECT_EQ(fixture.broker(0).requests(), 0U) << "the message goes only to broker b";
}

// [PR-26]
TEST(Deadline, ARequestThatWasWrittenAtTheLimitMayBeStored) {
  SimCluster sim(1, 1);
  sim.environment.inject([](IoStep step, std::size_t, const Address& peer) {
    return step == IoStep::connect && peer.host == "host-a" ? IoFault{IoFault::Kind::late, 1005} : IoFault{};
  });
  sim.environment.delay_timers([](Millis delay) { return delay == 1000 ? 100 : 0; });
  sim.broker(0).react([](const wire::Command&) { return embedded::Reaction{.delay = 500}; });
  sim.start({.timeout = 1000, .retries = 0, .async_retries = 0});
  const SendResult result = sim.send();
  sim.environment.run_for(1000);
  ASSERT_EQ(result.attempts.at(0).what, core::What::no_time);
  EXPECT_EQ(sim.broker(0).count(), 1U);
  EXPECT_TRUE(result.may_be_stored);
}

// [PR-26]
TEST(Deadline, ASilentHostCostsOneAttemptEvenWithLateTimers) {
  for (const Millis late : {0, 25, 300}) {
    WatchedCluster fixture;
    fixture.faults = [](IoStep step, std::size_t, const Address& peer) {
      return step == IoStep::connect && peer.host == "host-a" ? IoFault{IoFault::Kind::silence} : IoFault{};
    };
    fixture.sim.environment.delay_timers([late](Millis delay) { return delay >= 100 ? late : 0; });
    int lost = 0;
    for (int i = 0; i < 50; ++i) {
      const SendResult result = fixture.send();
      EXPECT_TRUE(result.ok());
      lost += result.attempts.size() > 1 ? 1 : 0;
      fixture.sim.environment.run_for(1000);
    }
    EXPECT_EQ(lost, 1) << late;
  }
}

// [PR-26]
TEST(Deadline, ConstantDataDelaysALateTimerByAtMost200Ms) {
  net::LateTimerGrace grace(1000);
  std::uint64_t reads = 1;
  EXPECT_FALSE(grace.should_keep_reading(++reads, 1019)) << "the timer is not late";
  for (Millis now = 1020; now < 1220; ++now) EXPECT_TRUE(grace.should_keep_reading(++reads, now)) << now;
  EXPECT_FALSE(grace.should_keep_reading(++reads, 1220));
}

/// Returns how the first probe of a restarted broker ends. Connecting takes `connect` ms, reading the answer `read` ms. The probe's timer
/// of 700 ms runs 100 ms late.
core::What first_probe_result(Millis connect, Millis read, bool frozen = false) {
  std::vector<core::What> probes;
  SimCluster sim;
  net::Settings settings{.attempt_cap = 700};
  settings.watch = [&probes](const core::Event& event, const core::Outcome&) {
    const auto* observation = std::get_if<core::Observe>(&event);
    if (observation && observation->probe) probes.push_back(observation->what);
  };
  sim.start(settings);
  sim.broker(0).stop();
  for (int i = 0; i < 4; ++i) EXPECT_TRUE(sim.send().ok());
  sim.broker(0).start();
  sim.broker(0).freeze(frozen);
  sim.environment.delay_timers([](Millis delay) { return delay == 700 ? 100 : 0; });
  sim.environment.inject([&](IoStep step, std::size_t, const Address& peer) {
    if (peer.host != "host-a") return IoFault{};
    return step == IoStep::connect ? IoFault{IoFault::Kind::late, connect}
           : step == IoStep::read  ? IoFault{IoFault::Kind::late, read}
                                   : IoFault{};
  });
  sim.environment.run_for(15000);
  sim.environment.inject({});
  EXPECT_FALSE(probes.empty());
  return probes.empty() ? core::What::interrupted : probes.front();
}

// [PR-26]
TEST(Detector, IgnoresAProbeIfTheProducersThreadWasBlocked) {
  EXPECT_EQ(first_probe_result(0, 0), core::What::answer);
  EXPECT_EQ(first_probe_result(0, 800), core::What::answer) << "the answer can be read when the late timer runs";
  EXPECT_EQ(first_probe_result(0, 801), core::What::silent);
  EXPECT_EQ(first_probe_result(750, 0, true), core::What::no_time);
  EXPECT_EQ(first_probe_result(699, 0, true), core::What::silent);
}

}  // namespace
}  // namespace sidestep::test
