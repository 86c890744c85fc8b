// The answers of a simulated broker, and their times.
#include "simulate/broker.h"

#include <gtest/gtest.h>

#include "core/rule/codes.h"

namespace sidestep::simulate {
namespace {

using core::What;

constexpr Time kRoundTrip = 500;

/// A broker that stores a message in 2 ms.
struct BrokerFixture {
  Scenario scenario;
  SimulatedBroker broker;

  explicit BrokerFixture(std::vector<Trouble> troubles = {}) : scenario{.troubles = std::move(troubles)}, broker(scenario, "a", 1) {}
  BrokerReply send(Time now, std::int32_t queue = 0, std::int32_t refusal = 0) {
    return broker.send(now, broker.address(now), queue, refusal);
  }
};

TEST(SimulatedBroker, StoresOneMessageAfterTheOther) {
  BrokerFixture fixture;
  EXPECT_EQ(fixture.send(0).at, 2000 + kRoundTrip);
  EXPECT_EQ(fixture.send(0).at, 4000 + kRoundTrip);
  EXPECT_EQ(fixture.send(kSecond).at, kSecond + 2000 + kRoundTrip) << "the queue is empty again";
}

TEST(SimulatedBroker, AnswersBusyToMessagesThatWaitedTooLong) {
  BrokerFixture fixture;
  for (int i = 0; i <= 100; ++i) EXPECT_EQ(fixture.send(0).what, What::answer) << i;
  const BrokerReply refused = fixture.send(0);
  EXPECT_EQ(refused.what, What::broker_error);
  EXPECT_EQ(refused.code, core::kSystemBusy);
  EXPECT_EQ(refused.at, 200 * kMillisecond + kRoundTrip);
}

TEST(SimulatedBroker, ReadsNothingDuringAPause) {
  BrokerFixture fixture({{.kind = TroubleKind::pause, .from = 1000, .to = 3000}});
  EXPECT_EQ(fixture.send(2 * kSecond).at, 3 * kSecond + 2000 + kRoundTrip / 2);
  EXPECT_EQ(fixture.broker.heartbeat(2 * kSecond, 0).at, 3 * kSecond + kRoundTrip / 2);
}

TEST(SimulatedBroker, LosesQueuedMessagesInACrash) {
  BrokerFixture fixture({{.kind = TroubleKind::down, .from = 1000, .to = 3000}});
  const BrokerReply lost = fixture.send(kSecond - 1000);
  EXPECT_EQ(lost.what, What::closed_reused);
  EXPECT_EQ(fixture.send(2 * kSecond).what, What::connect_refused);
  EXPECT_EQ(fixture.broker.heartbeat(2 * kSecond, 0).what, What::connect_refused);
  EXPECT_FALSE(fixture.broker.registered(2 * kSecond));
  EXPECT_EQ(fixture.send(3 * kSecond).what, What::answer);
}

TEST(SimulatedBroker, ANewMasterHasAnotherAddress) {
  BrokerFixture fixture({{.kind = TroubleKind::new_master, .from = 1000, .to = 3000}});
  EXPECT_EQ(fixture.broker.address(0), 0);
  EXPECT_EQ(fixture.broker.address(3 * kSecond), 1);
  EXPECT_EQ(fixture.broker.send(3 * kSecond, 0, 0, 0).what, What::connect_refused);
  EXPECT_EQ(fixture.broker.send(3 * kSecond, 1, 0, 0).what, What::answer);
}

TEST(SimulatedBroker, AnswersOnlyHeartbeatsWhileGrey) {
  BrokerFixture fixture({{.kind = TroubleKind::grey, .from = 1000}});
  EXPECT_EQ(fixture.send(2 * kSecond).at, kNever);
  EXPECT_EQ(fixture.broker.heartbeat(2 * kSecond, 0).at, 2 * kSecond + kRoundTrip);
}

TEST(SimulatedBroker, RefusesWhatItCannotStore) {
  BrokerFixture busy({{.kind = TroubleKind::busy}}), read_only({{.kind = TroubleKind::read_only}}),
      shrunk({{.kind = TroubleKind::queues, .queues = 2}});
  EXPECT_EQ(busy.send(0).code, core::kSystemBusy);
  EXPECT_EQ(read_only.send(0).code, core::kNoPermission);
  EXPECT_EQ(shrunk.send(0, 2).code, core::kSystemError);
  EXPECT_EQ(shrunk.send(0, 1).what, What::answer);
  EXPECT_EQ(BrokerFixture().send(0, 0, core::kMessageIllegal).code, core::kMessageIllegal);
}

TEST(SimulatedBroker, DelaysAllAnswersOrOneInN) {
  BrokerFixture always({{.kind = TroubleKind::slow, .delay = 700}}), rarely({{.kind = TroubleKind::slow, .delay = 700, .one_in = 10}});
  EXPECT_EQ(always.send(0).at, 702 * kMillisecond + kRoundTrip);
  int late = 0;
  for (int i = 0; i < 1000; ++i) late += rarely.send(i * kSecond).at > i * kSecond + 700 * kMillisecond ? 1 : 0;
  EXPECT_GT(late, 70);
  EXPECT_LT(late, 130);
}

}  // namespace
}  // namespace sidestep::simulate
