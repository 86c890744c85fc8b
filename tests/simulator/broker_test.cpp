// The responses of a simulated broker, and their times.
#include "simulator/broker.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>

#include "core/common/codes.h"

namespace sidestep::simulator {
namespace {

using core::AttemptOutcome;

constexpr Micros kRoundTrip = 500;

/// A broker that stores a message in 2 ms.
struct BrokerFixture {
  Scenario scenario;
  SimulatedBroker broker;

  explicit BrokerFixture(std::vector<Fault> faults = {})
      : scenario{.faults = std::move(faults)}, broker(scenario, "a", 1) {}
  BrokerReply send(Micros now, std::int32_t queue = 0, std::int32_t refusal = 0) {
    return broker.send(now, broker.address(now), {.queue = queue, .refusal = refusal});
  }
};

TEST(SimulatedBroker, StoresOneMessageAfterTheOther) {
  BrokerFixture fixture;
  EXPECT_EQ(fixture.send(0).at, 2000 + kRoundTrip);
  EXPECT_EQ(fixture.send(0).at, 4000 + kRoundTrip);
  EXPECT_EQ(fixture.send(kSecond).at, kSecond + 2000 + kRoundTrip) << "the queue is empty again";
}

TEST(SimulatedBroker, RespondsBusyToMessagesThatWaitedTooLong) {
  BrokerFixture fixture;
  for (int i = 0; i <= 100; ++i) EXPECT_EQ(fixture.send(0).what, AttemptOutcome::response) << i;
  const BrokerReply refused = fixture.send(0);
  EXPECT_EQ(refused.what, AttemptOutcome::broker_error);
  EXPECT_EQ(refused.code, core::kSystemBusy);
  EXPECT_EQ(refused.at, 200 * kMillisecond + kRoundTrip);
}

TEST(SimulatedBroker, ReadsNothingDuringAPause) {
  BrokerFixture fixture({{.kind = FaultKind::frozen, .from = 1000, .to = 3000}});
  EXPECT_EQ(fixture.send(2 * kSecond).at, 3 * kSecond + 2000 + kRoundTrip / 2);
}

TEST(SimulatedBroker, LosesQueuedMessagesInACrash) {
  BrokerFixture fixture({{.kind = FaultKind::killed, .from = 1000, .to = 3000}});
  const BrokerReply lost = fixture.send(kSecond - 1000);
  EXPECT_EQ(lost.what, AttemptOutcome::closed_reused);
  EXPECT_EQ(fixture.send(2 * kSecond).what, AttemptOutcome::connect_refused);
  EXPECT_FALSE(fixture.broker.registered(2 * kSecond));
  EXPECT_EQ(fixture.send(3 * kSecond).what, AttemptOutcome::response);
}

TEST(SimulatedBroker, ANewMasterHasAnotherAddress) {
  BrokerFixture fixture({{.kind = FaultKind::new_master, .from = 1000, .to = 3000}});
  EXPECT_EQ(fixture.broker.address(0), 0);
  EXPECT_EQ(fixture.broker.address(3 * kSecond), 1);
  EXPECT_EQ(fixture.broker.send(3 * kSecond, 0, {}).what, AttemptOutcome::connect_refused);
  EXPECT_EQ(fixture.broker.send(3 * kSecond, 1, {}).what, AttemptOutcome::response);
}

TEST(SimulatedBroker, RespondsOnlyToHeartbeatsWhileGrey) {
  BrokerFixture fixture({{.kind = FaultKind::grey, .from = 1000}});
  EXPECT_EQ(fixture.send(2 * kSecond).at, kNever);
}

TEST(SimulatedBroker, RefusesWhatItCannotStore) {
  BrokerFixture busy({{.kind = FaultKind::busy}}), read_only({{.kind = FaultKind::read_only}}),
      shrunk({{.kind = FaultKind::queues, .queues = 2}});
  EXPECT_EQ(busy.send(0).code, core::kSystemBusy);
  EXPECT_EQ(read_only.send(0).code, core::kNoPermission);
  EXPECT_EQ(shrunk.send(0, 2).code, core::kSystemError);
  EXPECT_EQ(shrunk.send(0, 1).what, AttemptOutcome::response);
  EXPECT_EQ(BrokerFixture().send(0, 0, core::kMessageIllegal).code, core::kMessageIllegal);
}

TEST(SimulatedBroker, DelaysAllResponsesOrOneInN) {
  BrokerFixture always({{.kind = FaultKind::slow, .delay = 700}}),
      rarely({{.kind = FaultKind::slow, .delay = 700, .one_in = 10}});
  EXPECT_EQ(always.send(0).at, 702 * kMillisecond + kRoundTrip);
  int late = 0;
  for (int i = 0; i < 1000; ++i)
    late += rarely.send(i * kSecond).at > i * kSecond + 700 * kMillisecond ? 1 : 0;
  EXPECT_GT(late, 70);
  EXPECT_LT(late, 130);
}

TEST(SimulatedBroker, StoresButDoesNotRespondWhileMute) {
  BrokerFixture fixture({{.kind = FaultKind::loses_responses, .to = 1000},
                         {.kind = FaultKind::killed, .from = 2000}});
  const BrokerReply reply = fixture.send(0);
  EXPECT_EQ(reply.stored_at, 2000 + kRoundTrip / 2);
  EXPECT_EQ(reply.at, 2 * kSecond + kRoundTrip / 2) << "only the crash ends the silence";
  EXPECT_EQ(fixture.send(2 * kSecond - 1000).stored_at, kNever) << "the crash comes first";
}

TEST(SimulatedBroker, RespondsToAShareOfTheMessagesWithAnError) {
  BrokerFixture fixture({{.kind = FaultKind::error, .one_in = 4, .code = core::kSystemError}});
  int errors = 0;
  for (int i = 0; i < 1000; ++i) {
    const BrokerReply reply = fixture.send(i * kSecond);
    errors += reply.code == core::kSystemError && reply.stored_at == kNever ? 1 : 0;
  }
  EXPECT_NEAR(errors, 250, 50);
}

TEST(SimulatedBroker, StoresSlowlyWhileWeak) {
  BrokerFixture fixture({{.kind = FaultKind::weak, .rate = 100}});
  fixture.send(0);
  EXPECT_EQ(fixture.send(0).at, 20 * kMillisecond + kRoundTrip);
}

TEST(SimulatedBroker, AFlappingFaultComesBackInEachPeriod) {
  BrokerFixture fixture(
      {{.kind = FaultKind::killed, .from = 1000, .to = 8000, .period = 3000, .lasts = 500}});
  for (const Micros ms : {1000, 1499, 4000, 7499})
    EXPECT_FALSE(fixture.broker.registered(ms * kMillisecond)) << ms;
  for (const Micros ms : {999, 1500, 3999, 10000})
    EXPECT_TRUE(fixture.broker.registered(ms * kMillisecond)) << ms;
  EXPECT_EQ(fixture.send(4 * kSecond - 1000).what, AttemptOutcome::closed_reused);
  EXPECT_EQ(fixture.send(10 * kSecond - 1000).what, AttemptOutcome::response);
}

TEST(SimulatedBroker, PausesThatFillEachOthersGapsEndWithTheScenario) {
  BrokerFixture fixture({{.kind = FaultKind::frozen, .period = 1000, .lasts = 600},
                         {.kind = FaultKind::frozen, .from = 500, .period = 1000, .lasts = 600}});
}

TEST(SimulatedBroker, HasTheRoundTripAndTheSpreadOfItsScenario) {
  const Scenario scenario{.spread = 50, .round_trip_us = 40'000};
  SimulatedBroker broker(scenario, "a", 1);
  std::vector<Micros> times;
  for (int i = 0; i < 1000; ++i)
    times.push_back(broker.send(i * kSecond, 0, {}).at - i * kSecond - 40'000);
  EXPECT_NEAR(static_cast<double>(std::ranges::min(times)), 1000, 20)
      << "half of the time is fixed";
  EXPECT_NEAR(std::accumulate(times.begin(), times.end(), 0.0) / 1000, 2000, 100);
}

TEST(SimulatedBroker, ABusyResponseCanCostTime) {
  const Scenario scenario{.busy_after = 1, .busy_cost = 25};
  SimulatedBroker broker(scenario, "a", 1);
  broker.send(0, 0, {});
  EXPECT_EQ(broker.send(0, 0, {}).code, core::kSystemBusy);
  EXPECT_EQ(broker.send(2000, 0, {}).at, 2000 + 500 + 2000 + kRoundTrip);
}

TEST(SimulatedBroker, HasOnlyItsOwnTopics) {
  const Scenario scenario{.topics = {{.brokers = {"b"}}, {.queues = 8}}};
  SimulatedBroker broker(scenario, "a", 1);
  EXPECT_EQ(broker.send(0, 0, {.topic = 0}).code, core::kTopicNotExist);
  EXPECT_EQ(broker.send(0, 0, {.topic = 1, .queue = 7}).what, AttemptOutcome::response);
}

TEST(SimulatedBroker, ForecastsWhenItConfirmsAMessage) {
  BrokerFixture slow(
      {{.kind = FaultKind::slow, .delay = 700}, {.kind = FaultKind::frozen, .to = 100}});
  for (int i = 0; i < 3; ++i) {
    const Micros forecast = slow.broker.forecast(0);
    EXPECT_EQ(forecast, slow.send(0).at);
  }
  for (const FaultKind kind : {FaultKind::killed, FaultKind::grey, FaultKind::loses_responses,
                               FaultKind::busy, FaultKind::read_only})
    EXPECT_EQ(BrokerFixture({{.kind = kind}}).broker.forecast(0), kNever);
}

}  // namespace
}  // namespace sidestep::simulator
