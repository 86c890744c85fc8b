// Asio's cancellation ends a single send. [PR-48]
#include <gtest/gtest.h>

#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

using boost::asio::cancellation_type;

struct TwoSends {
  boost::asio::cancellation_signal signal;
  std::optional<SendResult> ended, other;
  SimCluster sim;  // ends first, because its end completes the pending sends

  /// Starts two sends, and cancels one of them after 10 ms.
  void run(producer::OptionsRef options, cancellation_type type = cancellation_type::terminal) {
    const auto store_in = [](std::optional<SendResult>& into) {
      return [&into](error_code, SendResult result) { into = std::move(result); };
    };
    sim.producer->async_send({.topic = "T", .body = "x"}, options,
                             boost::asio::bind_cancellation_slot(signal.slot(), store_in(ended)));
    sim.producer->async_send({.topic = "T", .body = "x"}, options, store_in(other));
    sim.environment.run_for(10);
    EXPECT_FALSE(ended);
    signal.emit(type);
    sim.environment.run_for(1);
  }
};

// [PR-20]
TEST(Cancellation, ACancellableSendIsRefusedOnTheProducersThread) {
  boost::asio::cancellation_signal signal;
  std::optional<SendResult> refused;
  SimCluster sim(1);
  sim.start({.max_pending = 1});
  sim.broker(0).freeze(true);
  sim.stream(1, 10);
  sim.producer->async_send(
      {.topic = "T", .body = "x"},
      boost::asio::bind_cancellation_slot(
          signal.slot(), [&](error_code, SendResult result) { refused = std::move(result); }));
  EXPECT_FALSE(refused);
  sim.environment.run_for(0);
  EXPECT_EQ(refused.value().error.value().kind, SendErrorKind::queue_full);
  sim.broker(0).freeze(false);
}

// [PR-116]
TEST(Cancellation, EndsTheWaitOfAFlushAndTheSendsOfAShutdown) {
  boost::asio::cancellation_signal signal;
  int completions = 0;
  auto token = boost::asio::bind_cancellation_slot(signal.slot(), [&] { ++completions; });
  SimCluster sim(1);
  sim.start();
  sim.broker(0).freeze(true);
  const auto results = sim.stream(1, 10);

  sim.producer->async_flush(token);
  signal.emit(cancellation_type::terminal);
  sim.environment.run_for(1);
  EXPECT_EQ(completions, 1);
  EXPECT_TRUE(results->empty());

  sim.producer->async_shutdown(token);
  signal.emit(cancellation_type::total);
  sim.environment.run_for(1);
  EXPECT_TRUE(results->empty());
  signal.emit(cancellation_type::terminal);
  sim.environment.run_for(1000);
  EXPECT_EQ(completions, 2);
  EXPECT_EQ(results->at(0).error.value().kind, SendErrorKind::cancelled);
}

TEST(Cancellation, EndsOnlyTheSendThatWasMeant) {
  TwoSends fixture;
  fixture.sim.start();
  for (std::size_t i = 0; i < 2; ++i) fixture.sim.broker(i).freeze(true);
  fixture.run({});
  ASSERT_TRUE(fixture.ended);
  EXPECT_EQ(fixture.ended->error->kind, SendErrorKind::cancelled);
  EXPECT_EQ(fixture.ended->error->text, "the caller cancelled the send; the message may be stored");
  EXPECT_FALSE(fixture.other);
  fixture.signal.emit(cancellation_type::terminal);  // has no effect after the end
}

TEST(Cancellation, EndsASendThatWaitsForItsSelector) {
  TwoSends fixture;
  fixture.sim.start();
  fixture.sim.name_server.freeze(true);
  fixture.run({.selector = producer::by_key("k")});
  ASSERT_TRUE(fixture.ended);
  EXPECT_EQ(fixture.ended->error->text, "the caller cancelled the send; the message was not sent");
  EXPECT_FALSE(fixture.other);
}

TEST(Cancellation, TotalSparesAMessageThatMayBeStored) {
  for (const auto linger : {0ms, 5ms}) {
    TwoSends fixture;
    fixture.sim.start({.linger = linger});
    for (std::size_t i = 0; i < 2; ++i) fixture.sim.broker(i).freeze(true);
    fixture.run({}, cancellation_type::total);
    EXPECT_FALSE(fixture.ended);
    fixture.signal.emit(cancellation_type::partial);
    fixture.sim.environment.run_for(1);
    EXPECT_TRUE(fixture.ended.value().may_be_stored);
  }
}

TEST(Cancellation, TotalEndsASendThatBrokersHaveRefused) {
  TwoSends fixture;
  fixture.sim.start();
  for (std::size_t i = 0; i < 2; ++i) fixture.sim.broker(i).react(always(test_cluster::busy()));
  fixture.run({}, cancellation_type::total);
  EXPECT_EQ(fixture.ended.value().error.value().kind, SendErrorKind::cancelled);
  EXPECT_FALSE(fixture.ended->may_be_stored);
}

// [PR-43]
TEST(Cancellation, NoSelectorBeginsAfterItsSendHasEnded) {
  int calls = 0;
  SimCluster sim;
  sim.start();
  sim.name_server.react(always({.delay = 500}));
  const producer::Selector selector = [&calls](std::span<const MessageQueue>) {
    return ++calls, std::size_t{0};
  };
  const auto result =
      sim.send({.topic = "T", .body = "x"}, {.timeout = 100ms, .selector = selector});
  EXPECT_EQ(result.error.value().kind, SendErrorKind::expired_unsent);
  sim.environment.run_for(5000);
  EXPECT_EQ(calls, 0);
}

}  // namespace
}  // namespace sidestep::test
