// Async sends wait for brokers that are busy or paused.
#include <gtest/gtest.h>

#include "tests/producer/flood.h"

namespace sidestep::test {
namespace {

// [PR-70]
TEST(BusyBrokers, BrokersMayPauseForFiveSeconds) {
  Flood flood(0);
  for (int step = 0; step < 800; ++step) {
    for (const auto& broker : flood.sim.brokers) broker->freeze(step >= 100 && step < 600);
    flood.send(10);
    flood.sim.environment.run_for(10);
  }
  EXPECT_EQ(flood.stored, 8000U);
}

// [PR-70]
TEST(BusyBrokers, OnlyTheAsyncSendsOfStrictHaveLongDefaults) {
  using Case = std::pair<producer::RuleChoice, Duration>;
  for (const auto& [rule, timeout] :
       {Case(producer::StrictRule{}, 30s), Case(producer::ModernRule{}, 3s)}) {
    Flood flood(0, {.rule = rule});
    for (const auto& broker : flood.sim.brokers) broker->freeze(true);
    EXPECT_EQ(flood.sim.send().time.total, timeout);
    EXPECT_EQ(flood.sim.send_sync().time.total, 3s);
  }
}

// [PR-70]
TEST(BusyBrokers, AnAsyncSendLeavesAnUnresponsiveBrokerAfterASecond) {
  Flood flood(0);
  flood.sim.warm_up();
  flood.sim.broker(0).freeze(true);
  const milliseconds first = flood.sim.send().time.total;
  EXPECT_EQ(first + flood.sim.send().time.total, 1s);
}

// [PR-70] [PR-71]
TEST(BusyBrokers, ABurstToBusyBrokersIsStoredOnce) {
  for (const auto& [rate, latency, count] : {std::tuple(500, 0, 4000U), {300, 1, 10000U}}) {
    Flood flood(0);
    for (const auto& broker : flood.sim.brokers) broker->limit(rate, 200);
    flood.sim.environment.set_latency(latency);
    flood.send(count);
    flood.sim.environment.run_for(30000);
    EXPECT_EQ(flood.stored, count);
    EXPECT_EQ(flood.sim.broker(0).count() + flood.sim.broker(1).count(), count);
  }
}

// [PR-71]
TEST(BusyBrokers, AnAsyncSendWaitsUntilBrokersTakeMessagesAgain) {
  for (const std::int32_t code : {2, 14, 215}) {
    Flood flood(0);
    for (const auto& broker : flood.sim.brokers) {
      broker->react([&, end = flood.sim.environment.now() + 25000](const protocol::Command&) {
        if (flood.sim.environment.now() >= end) return Reaction{};
        return refusal(code);
      });
    }
    EXPECT_EQ(flood.sim.send_sync().attempts.size(), 3U) << "a blocking send does not wait";
    const SendResult result = flood.sim.send();
    EXPECT_TRUE(result.ok()) << code;
    EXPECT_LE(result.time.total, 26500ms) << code;
    EXPECT_LE(result.attempts.size(), 150U) << code;
  }
}

// [PR-71]
TEST(BusyBrokers, TheLastAttemptOfAnAsyncSendFitsIntoItsTimeout) {
  for (const Millis timeout : {3000, 9000, 30000}) {
    Flood flood(0);
    for (const auto& broker : flood.sim.brokers) broker->react(always(test_cluster::busy(200)));
    const SendResult result =
        flood.sim.send({.topic = "T", .body = "x"}, {.timeout = milliseconds(timeout)});
    EXPECT_GE(result.time.total, milliseconds(timeout) - 2s);
    EXPECT_EQ(result.error.value().code, 2);
    EXPECT_FALSE(result.may_be_stored) << "the last attempt has got its response";
  }
}

// [PR-71]
TEST(BusyBrokers, AWaitingSendMakesAtMostThreeCopies) {
  Flood flood(0);
  int requests = 0, unanswered = 0;
  for (const auto& broker : flood.sim.brokers) {
    broker->react([&](const protocol::Command& request) {
      if (!test_cluster::is_send(request)) return Reaction{};  // a heartbeat
      if (++requests % 4 != 1) return test_cluster::busy();
      ++unanswered;
      return Reaction{.kind = Reaction::Kind::close};
    });
  }
  EXPECT_TRUE(flood.sim.send().may_be_stored);
  EXPECT_EQ(unanswered, 3);
}

// [PR-71]
TEST(BusyBrokers, BusyResponsesDoNotParkASendAtAHungBroker) {
  for (const std::int32_t retries : {1, 2, 5}) {
    Flood flood(0, {.async_retries = retries});
    flood.sim.warm_up();
    flood.sim.broker(0).react([](const protocol::Command& request) {
      using enum Reaction::Kind;
      return Reaction{.kind = test_cluster::is_send(request) ? silence : serve};
    });
    flood.sim.broker(1).react(always(test_cluster::busy()));
    flood.send(10);
    flood.sim.environment.run_for(15000);
    flood.sim.broker(1).react(nullptr);
    flood.sim.environment.run_for(15000);
    EXPECT_EQ(flood.stored, 10U) << retries;
  }
}

// [PR-71] [ST-37]
TEST(BusyBrokers, MoreRetriesDoNotShortenTheWaitForBusyBrokers) {
  milliseconds previous{};
  for (const std::int32_t retries : {0, 1, 2, 5, 100}) {
    Flood flood(0, {.async_retries = retries});
    for (const auto& broker : flood.sim.brokers) broker->react(always(test_cluster::busy()));
    const SendResult result = flood.sim.send();
    EXPECT_GE(result.time.total, retries == 0 ? 0s : std::max<milliseconds>(previous, 29s));
    EXPECT_LE(result.attempts.size(), retries == 0 ? 1U : 100U);
    previous = result.time.total;
  }
}

// [PR-71]
TEST(BusyBrokers, SendsThatWereThrottledTogetherDoNotReturnTogether) {
  std::map<Millis, int> requests;  // by the time of their arrival
  Flood flood(0);
  flood.sim.warm_up();
  for (const auto& broker : flood.sim.brokers) {
    broker->react([&](const protocol::Command&) {
      ++requests[flood.sim.environment.now()];
      return test_cluster::busy();
    });
  }
  flood.send(200);
  flood.sim.environment.run_for(1000);
  requests.clear();
  flood.sim.environment.run_for(3000);
  EXPECT_GT(requests.size(), 200U);
  for (const auto& [time, count] : requests) EXPECT_LE(count, 40) << time;
}

// [PR-71]
TEST(BusyBrokers, SendsWithAnOpenAttemptDoNotReturnTogether) {
  std::map<Millis, int> requests;  // by the time of their arrival
  Flood flood(0);
  flood.sim.warm_up();
  flood.sim.broker(0).react(on_sends({.kind = Reaction::Kind::silence}));
  flood.sim.broker(1).react([&](const protocol::Command&) {
    ++requests[flood.sim.environment.now()];
    return test_cluster::busy();
  });
  flood.send(200);
  flood.sim.environment.run_for(12000);
  requests.clear();
  flood.sim.environment.run_for(3000);
  EXPECT_GT(requests.size(), 200U);
  for (const auto& [time, count] : requests) EXPECT_LE(count, 40) << time;
}

// [PR-71] docs/producer-reference.md lists this limitation.
TEST(BusyBrokers, AnErrorNextToABusyBrokerUsesUpTheRetries) {
  for (const std::int32_t code : {kSystemError, kNoPermission}) {
    Flood flood(0);
    flood.sim.broker(0).react(always(test_cluster::busy()));
    flood.sim.broker(1).react(always(refusal(code)));
    const SendResult result = flood.sim.send();
    EXPECT_EQ(std::ranges::count(result.attempts, code, &producer::AttemptRecord::code), 3);
    EXPECT_EQ(result.may_be_stored, code == kSystemError);
  }
}

// [PR-71] [PR-23]
TEST(BusyBrokers, AShutdownCancelsABatchDuringABackOff) {
  Flood flood(0, {.linger = 5ms});
  for (const auto& broker : flood.sim.brokers) broker->react(always(test_cluster::busy()));
  flood.send(2);
  flood.sim.producer->async_shutdown(5s, [] {});
  flood.sim.environment.run_for(5000);
  EXPECT_EQ(flood.sim.producer->counters().failed[SendErrorKind::cancelled], 2U);
}

}  // namespace
}  // namespace sidestep::test
