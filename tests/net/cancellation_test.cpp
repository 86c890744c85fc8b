// Asio's cancellation ends a single send. [PR-48]
#include <gtest/gtest.h>

#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>

#include "tests/net/world.h"

namespace sidestep::test {
namespace {

using net::SendErrorKind;
using net::SendResult;

struct Cancelled {
  boost::asio::cancellation_signal signal;
  std::optional<SendResult> ended, other;
  World world;  // ends first, because its end completes the pending sends

  /// Starts two sends, and cancels one of them after 10 ms.
  void run(net::GivenOptions options) {
    const auto keep = [](std::optional<SendResult>& into) { return [&into](SendResult result) { into = std::move(result); }; };
    world.producer->async_send({.topic = "T", .body = "x"}, options, boost::asio::bind_cancellation_slot(signal.slot(), keep(ended)));
    world.producer->async_send({.topic = "T", .body = "x"}, options, keep(other));
    world.environment.run_for(10);
    EXPECT_FALSE(ended);
    signal.emit(boost::asio::cancellation_type::terminal);
    world.environment.run_for(1);
  }
};

TEST(Cancellation, EndsOnlyTheSendThatWasMeant) {
  Cancelled c;
  c.world.start();
  for (std::size_t i = 0; i < 2; ++i) c.world.broker(i).freeze(true);
  c.run({});
  ASSERT_TRUE(c.ended);
  EXPECT_EQ(c.ended->error->kind, SendErrorKind::cancelled);
  EXPECT_EQ(c.ended->error->text, "the caller cancelled the send; the message may be stored");
  EXPECT_FALSE(c.other);
  c.signal.emit(boost::asio::cancellation_type::terminal);  // has no effect after the end
}

TEST(Cancellation, EndsASendThatWaitsForItsSelector) {
  Cancelled c;
  c.world.start();
  c.world.name_server.freeze(true);
  c.run({.selector = net::by_key("k")});
  ASSERT_TRUE(c.ended);
  EXPECT_EQ(c.ended->error->text, "the caller cancelled the send; the message was not sent");
  EXPECT_FALSE(c.other);
}

// [PR-43]
TEST(Cancellation, NoFunctionOfTheUserBeginsAfterItsSendHasEnded) {
  int calls = 0;
  World checking, selecting;
  checking.start({.validate = [&calls](const net::Message&) { return ++calls, std::nullopt; }});
  selecting.start();
  const net::Selector selector = [&calls](std::span<const core::QueueName>) { return ++calls, std::size_t{0}; };
  for (World* world : {&checking, &selecting}) {
    world->environment.delay_helpers(5000);
    EXPECT_EQ(world->send({.topic = "T", .body = "x"}, {.selector = selector}).error.value().kind, SendErrorKind::timed_out);
    world->environment.run_for(5000);
  }
  EXPECT_EQ(calls, 0);
}

}  // namespace
}  // namespace sidestep::test
