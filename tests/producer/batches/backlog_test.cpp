// More async sends than the brokers can handle at once. [PR-55]
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

/// Each of two brokers reads one request per ms. The other requests wait in its socket.
struct SlowBrokers {
  std::vector<SendResult> results;
  SimCluster sim;

  explicit SlowBrokers(producer::Settings settings = {}) {
    sim.publish("U", 2);
    for (const auto& broker : sim.brokers) {
      broker->react([this, idle_at = std::make_shared<Millis>(0)](const protocol::Command&) {
        *idle_at = std::max(*idle_at, sim.environment.now()) + 1;
        return Reaction{.delay = *idle_at - sim.environment.now()};
      });
    }
    sim.start(std::move(settings));
  }
  auto collect() {
    return [this](error_code, SendResult result) { results.push_back(std::move(result)); };
  }
  void send(int count, const producer::SendOptions& options = {}) {
    for (int i = 0; i < count; ++i)
      sim.producer->async_send({.topic = "T", .body = std::to_string(i)}, options, collect());
  }
  std::size_t successes() const { return static_cast<std::size_t>(count_stored(results)); }
  std::size_t stored() { return sim.broker(0).count() + sim.broker(1).count(); }
};

TEST(Backlog, EachMessageOfABurstIsStoredOnce) {
  SlowBrokers fixture;
  fixture.send(4000);
  fixture.sim.producer->async_shutdown([] {});
  fixture.sim.environment.run_for(10000);
  EXPECT_EQ(fixture.successes(), 4000U);
  EXPECT_EQ(fixture.stored(), 4000U);
}

TEST(Backlog, AnOverloadCostsOnlyTheMessagesThatAreTooMany) {
  SlowBrokers fixture({.async_timeout = 300ms, .window = 100});
  for (int ms = 0; ms < 1000; ++ms) {
    fixture.send(4);
    fixture.sim.environment.run_for(1);
  }
  fixture.sim.environment.run_for(10000);
  ASSERT_EQ(fixture.results.size(), 4000U);
  EXPECT_GE(fixture.successes(), 2000U);
  EXPECT_EQ(fixture.stored(), fixture.successes());
  for (const SendResult& result : fixture.results) {
    if (result.ok()) continue;
    ASSERT_EQ(result.error->kind, SendErrorKind::expired_unsent);
    ASSERT_FALSE(result.may_be_stored);
    ASSERT_EQ(result.time.total, 200ms);
  }
}

TEST(Backlog, ASendWaitsForTwoThirdsOfItsTimeoutAtMost) {
  SlowBrokers fixture({.async_timeout = 90ms, .window = 10});
  fixture.send(200);
  fixture.sim.environment.run_for(10000);
  ASSERT_EQ(fixture.results.size(), 200U);
  EXPECT_GE(fixture.successes(), 120U);
  EXPECT_LT(fixture.successes(), 200U);
  EXPECT_EQ(fixture.stored(), fixture.successes());
  for (const SendResult& result : fixture.results) {
    if (result.ok()) continue;
    ASSERT_EQ(result.error->kind, SendErrorKind::expired_unsent);
    ASSERT_FALSE(result.may_be_stored);
    ASSERT_EQ(result.time.total, 60ms);
  }
}

TEST(Backlog, AnUnresponsiveBrokerDoesNotStopTheOthers) {
  SlowBrokers fixture({.window = 10});
  fixture.sim.broker(0).freeze(true);
  fixture.send(20, {.queue = {{"a", 0}}});
  fixture.send(200);
  fixture.sim.environment.run_for(200);
  EXPECT_GE(fixture.successes(), 100U);
}

TEST(Backlog, OtherTopicsBlockingSendsAndInvalidMessagesDoNotWait) {
  SlowBrokers fixture({.window = 10});
  fixture.send(250);
  fixture.sim.environment.run_for(1);
  EXPECT_LT(fixture.sim.send({.topic = "U", .body = "x"}).time.total, 20ms);
  const SendResult invalid = fixture.sim.send({.topic = "T", .body = ""});
  EXPECT_EQ(invalid.error.value().kind, SendErrorKind::invalid_message);
  EXPECT_EQ(invalid.time.total, 0ms);
  EXPECT_LT(fixture.sim.send_sync().time.total, 20ms);
}

TEST(Backlog, AOnewaySendFreesOnlyItsOwnWindowSlot) {
  for (const producer::SendOptions& options :
       {producer::SendOptions{}, producer::SendOptions{.queue = {{"a", 0}}}}) {
    SlowBrokers fixture({.window = 10});
    fixture.send(9, options);
    fixture.sim.producer->async_send_oneway({.topic = "T", .body = "x"}, options,
                                            fixture.collect());
    fixture.send(100, options);
    fixture.sim.environment.run_for(0);
    EXPECT_EQ(fixture.sim.broker(0).requests() + fixture.sim.broker(1).requests(), 11U + 1U)
        << "a heartbeat follows the oneway send";
  }
}

TEST(Backlog, KeepsTheOrderOfAKey) {
  SlowBrokers fixture({.window = 3});
  fixture.send(50, {.selector = producer::by_key("k")});
  fixture.sim.environment.run_for(10);
  const SendResult last =
      fixture.sim.send_sync({.topic = "T", .body = "50"}, {.selector = producer::by_key("k")});
  EXPECT_EQ(last.time.total, 41ms) << "the wait counts";
  const auto& stored = fixture.sim.broker(last.queue.broker_name == "a" ? 0 : 1).stored();
  ASSERT_EQ(stored.size(), 51U);
  for (std::size_t i = 0; i < stored.size(); ++i) EXPECT_EQ(stored[i].body, std::to_string(i));
}

TEST(Backlog, ACancelledSendIsNotSent) {
  boost::asio::cancellation_signal signal;
  SlowBrokers fixture({.window = 1});
  fixture.send(3);
  fixture.sim.producer->async_send(
      {.topic = "T", .body = "x"}, {},
      boost::asio::bind_cancellation_slot(signal.slot(), fixture.collect()));
  fixture.sim.environment.run_for(0);
  signal.emit(boost::asio::cancellation_type::terminal);
  fixture.sim.environment.run_for(0);
  ASSERT_EQ(fixture.results.size(), 1U);
  fixture.sim.producer->async_shutdown(0ms, [] {});
  fixture.sim.environment.run_for(1000);
  ASSERT_EQ(fixture.results.size(), 4U);
  for (const SendResult& result : fixture.results)
    EXPECT_EQ(result.error.value().kind, SendErrorKind::cancelled);
  EXPECT_EQ(std::ranges::count_if(fixture.results, &SendResult::may_be_stored), 1);
  EXPECT_EQ(fixture.stored(), 1U);
}

}  // namespace
}  // namespace sidestep::test
