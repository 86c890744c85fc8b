// Flushes, cancellations and shutdowns in virtual time. lifetime_test.cpp has the blocking calls.
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>

#include "tests/producer/helpers.h"

namespace sidestep::test {
namespace {

using boost::asio::cancellation_type;

/// A broker that needs a second for each message.
struct Ending : testing::Test {
  Ending() {
    broker.slow_down(1000);
    sim.start();
  }
  void send() { sim.producer->async_send(kMessage, append_to(results)); }
  /// A handler that `signal` can cancel, and that records the time since the test began.
  auto record_end() {
    return bind_cancellation_slot(signal.slot(), [this] { ended = sim.environment.now() - began; });
  }

  Results results;
  Millis ended = -1;
  boost::asio::cancellation_signal signal;
  SimCluster sim{1, 1};
  test_cluster::Broker& broker = sim.broker(0);
  const Millis began = sim.environment.now();
};

// [PR-23] [PR-24]
TEST_F(Ending, AShutdownWaitsForPendingSendsAndRefusesNewOnes) {
  send();
  sim.producer->async_shutdown(record_end());
  EXPECT_EQ(error_of(sim.send()).kind, SendErrorKind::shut_down);
  sim.environment.run_for(2000);
  EXPECT_TRUE(results.at(0).ok());
  EXPECT_EQ(ended, 1000);
  EXPECT_EQ(broker.unregistrations(), 1U);
  EXPECT_EQ(broker.connections() + sim.name_server.connections(), 0U);
  EXPECT_THROW(sim.producer->start(), std::logic_error);
}

// [PR-23] [PR-24] [PR-31]
TEST_F(Ending, AtItsLimitAShutdownCancelsSendsWhereverTheyWait) {
  for (const auto linger : {0ms, 5ms}) {
    sim.name_server.freeze(false);
    sim.start({.window = 1, .linger = linger});
    broker.freeze(true);
    results.clear();
    for (int i = 0; i < 2; ++i) {  // the first is in flight, and the second waits for it
      send();
      sim.environment.run_for(10);
    }
    sim.name_server.freeze(true);
    for (const producer::SendOptions& options :
         {producer::SendOptions{}, {.queue = {{"a", 0}}}, {.selector = by_key("k")}})
      sim.producer->async_send({"U", "x"}, options, append_to(results));
    const Millis called = sim.environment.now() - began;
    sim.producer->async_shutdown(100ms, record_end());
    sim.environment.run_for(1000);
    EXPECT_EQ(ended - called, 100 + 500) << "the frozen broker does not answer the farewell";
    ASSERT_EQ(results.size(), 5U);
    for (const SendResult& result : results) {
      EXPECT_EQ(error_of(result).kind, SendErrorKind::cancelled);
      const bool is_first = result.duration == 120ms;
      // A message that has joined a batch counts as possibly stored.
      if (is_first || linger == 0ms) {
        EXPECT_EQ(result.may_be_stored, is_first);
      }
    }
  }
}

// [PR-23]
TEST_F(Ending, TheProducerMayBeDestroyedWithPendingSendsOrByACallback) {
  send();
  sim.producer.reset();
  sim.start();
  sim.producer->async_send(kMessage, [this](auto...) { sim.producer.reset(); });
  sim.environment.run_for(10);
  send();
  sim.environment.run_for(2000);
  EXPECT_EQ(count_stored(results), 2);
  EXPECT_EQ(broker.unregistrations(), 2U);
}

// [PR-41]
TEST_F(Ending, AFlushWaitsOnlyForEarlierSends) {
  send();
  sim.producer->async_flush([this] { ended = std::ssize(results); });
  sim.environment.run_for(500);
  send();
  finish(sim);
  EXPECT_EQ(ended, 1);
}

// [PR-48] [PR-117]
TEST_F(Ending, ACancellationEndsOnlyItsOwnSend) {
  const auto cancelled = [this](error_code code, const SendResult& result) {
    EXPECT_EQ(code, boost::asio::error::operation_aborted);
    EXPECT_TRUE(result.may_be_stored);
    ended = result.duration.count();
  };
  sim.producer->async_send(kMessage, bind_cancellation_slot(signal.slot(), cancelled));
  send();
  for (const auto type : {cancellation_type::total, cancellation_type::terminal}) {
    sim.environment.run_for(100);
    signal.emit(type);
  }
  finish(sim);
  EXPECT_EQ(ended, 200);
  EXPECT_TRUE(results.at(0).ok());
}

// [PR-116]
TEST_F(Ending, ACancellationEndsTheWaitOfAFlushAndTheSendsOfAShutdown) {
  send();
  sim.producer->async_flush(record_end());
  signal.emit(cancellation_type::terminal);
  sim.environment.run_for(100);
  EXPECT_EQ(ended, 0);
  EXPECT_TRUE(results.empty());
  sim.producer->async_shutdown(record_end());
  signal.emit(cancellation_type::terminal);
  sim.environment.run_for(100);
  EXPECT_EQ(ended, 100);
  EXPECT_EQ(error_of(results.at(0)).kind, SendErrorKind::cancelled);
}

}  // namespace
}  // namespace sidestep::test
