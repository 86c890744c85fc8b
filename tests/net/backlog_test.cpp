// More async sends than the brokers can answer at once. [PR-55]
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>

#include "tests/net/world.h"

namespace sidestep::test {
namespace {

using net::SendErrorKind;
using net::SendResult;

/// Each of two brokers reads one request per ms. The other requests wait in its socket.
struct Crowded {
  std::vector<SendResult> results;
  World world;

  explicit Crowded(net::Settings settings = {}) {
    world.publish("U", 2);
    for (const auto& broker : world.brokers) {
      broker->react([this, free = std::make_shared<Millis>(0)](const wire::Command&) {
        *free = std::max(*free, world.environment.now()) + 1;
        return embedded::Reaction{.delay = *free - world.environment.now()};
      });
    }
    world.start(std::move(settings));
  }
  auto keep() {
    return [this](SendResult result) { results.push_back(std::move(result)); };
  }
  void send(int count, const net::SendOptions& options = {}) {
    for (int i = 0; i < count; ++i) world.producer->async_send({.topic = "T", .body = std::to_string(i)}, options, keep());
  }
  std::size_t successes() const { return static_cast<std::size_t>(std::ranges::count_if(results, &SendResult::ok)); }
  std::size_t stored() { return world.broker(0).count() + world.broker(1).count(); }
};

TEST(Backlog, EachMessageOfABurstIsStoredOnce) {
  Crowded c;
  c.send(4000);
  c.world.producer->async_shutdown([] {});
  c.world.environment.run_for(10000);
  EXPECT_EQ(c.successes(), 4000U);
  EXPECT_EQ(c.stored(), 4000U);
}

TEST(Backlog, AnOverloadCostsOnlyTheMessagesThatAreTooMany) {
  Crowded c({.timeout = 300, .window = 100});
  for (int ms = 0; ms < 1000; ++ms) {
    c.send(4);
    c.world.environment.run_for(1);
  }
  c.world.environment.run_for(10000);
  ASSERT_EQ(c.results.size(), 4000U);
  EXPECT_GE(c.successes(), 2000U);
  EXPECT_EQ(c.stored(), c.successes());
  for (const SendResult& result : c.results) {
    if (result.ok()) continue;
    ASSERT_EQ(result.error->kind, SendErrorKind::too_much_in_flight);
    ASSERT_FALSE(result.may_be_stored);
    ASSERT_EQ(result.time.total, 200);
  }
}

TEST(Backlog, ASilentBrokerDoesNotStopTheOthers) {
  Crowded c({.window = 10});
  c.world.broker(0).freeze(true);
  c.send(20, {.queue = {{"a", 0}}});
  c.send(200);
  c.world.environment.run_for(200);
  EXPECT_GE(c.successes(), 100U);
}

TEST(Backlog, OtherTopicsBlockingSendsAndInvalidMessagesDoNotWait) {
  Crowded c({.window = 10});
  c.send(1000);
  c.world.environment.run_for(1);
  EXPECT_LT(c.world.send({.topic = "U", .body = "x"}).time.total, 20);
  const SendResult invalid = c.world.send({.topic = "T", .body = ""});
  EXPECT_EQ(invalid.error.value().kind, SendErrorKind::invalid_message);
  EXPECT_EQ(invalid.time.total, 0);
  EXPECT_LT(c.world.send_sync().time.total, 20);
}

TEST(Backlog, AOnewaySendMakesNoRoom) {
  for (const net::SendOptions& options : {net::SendOptions{}, net::SendOptions{.queue = {{"a", 0}}}}) {
    Crowded c({.window = 10});
    c.send(9, options);
    c.world.producer->async_send_oneway({.topic = "T", .body = "x"}, options, c.keep());
    c.send(100, options);
    c.world.environment.run_for(0);
    EXPECT_EQ(c.world.broker(0).requests() + c.world.broker(1).requests(), 11U);
  }
}

TEST(Backlog, KeepsTheOrderOfAKey) {
  Crowded c({.window = 3});
  c.send(50, {.selector = net::by_key("k")});
  c.world.environment.run_for(10);
  const SendResult last = c.world.send_sync({.topic = "T", .body = "50"}, {.selector = net::by_key("k")});
  EXPECT_EQ(last.time.total, 41) << "the wait counts";
  const auto& stored = c.world.broker(last.queue.broker == "a" ? 0 : 1).stored();
  ASSERT_EQ(stored.size(), 51U);
  for (std::size_t i = 0; i < stored.size(); ++i) EXPECT_EQ(stored[i].body, std::to_string(i));
}

TEST(Backlog, ACancelledSendIsNotSent) {
  boost::asio::cancellation_signal signal;
  Crowded c({.window = 1});
  c.send(3);
  c.world.producer->async_send({.topic = "T", .body = "x"}, {}, boost::asio::bind_cancellation_slot(signal.slot(), c.keep()));
  c.world.environment.run_for(0);
  signal.emit(boost::asio::cancellation_type::terminal);
  c.world.environment.run_for(0);
  ASSERT_EQ(c.results.size(), 1U);
  c.world.producer->async_shutdown(0, [] {});
  c.world.environment.run_for(1000);
  ASSERT_EQ(c.results.size(), 4U);
  for (const SendResult& result : c.results) EXPECT_EQ(result.error.value().kind, SendErrorKind::cancelled);
  EXPECT_EQ(std::ranges::count_if(c.results, &SendResult::may_be_stored), 1);
  EXPECT_EQ(c.stored(), 1U);
}

}  // namespace
}  // namespace sidestep::test
