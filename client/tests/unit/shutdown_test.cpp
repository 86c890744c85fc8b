// Flushes, cancellations and shutdowns in virtual time. lifetime_test.cpp has the blocking calls.
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>

#include "client/tests/unit/helpers.h"
#include "client/tests/unit/workload.h"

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
    for (const client::SendOptions& options :
         {client::SendOptions{}, {.queue = {{"a", 0}}}, {.selector = by_key("k")}})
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

// [PR-41] [PR-63]
TEST(EndingUnderLoad, AFlushCoversMessagesThatAreSplitAndMoved) {
  Workload w;
  w.start_warm({.linger = 500ms});
  w.sim.broker(0).stop();
  w.route({1});
  w.run(2000);
  w.send(with_key(0), {.topic = "T", .body = "", .tags = "*"});
  for (int i = 0; i < 200; ++i) w.send(with_key(0));
  std::optional<std::size_t> pending;
  w.sim.producer->async_flush([&](auto...) { pending = w.sim.producer->pending(); });
  w.run(400);
  EXPECT_EQ(pending, 0U);
  EXPECT_EQ(w.failures(1), "");
  EXPECT_EQ(w.out_of_order(1), 0);
}

// [PR-23]
TEST(EndingUnderLoad, AHandlerMayDestroyTheProducerWhileKeysAreHeld) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).freeze(true);
  w.route({1});
  w.on_result = [&](std::size_t) { w.sim.producer.reset(); };
  for (int i = 0; i < 300; ++i) w.send(with_key(0));
  w.after(3000, [&] { w.cancel(5); });
  w.run(40000);
  w.expect_true_results();
}

// [PR-1] [PR-23] [PR-31] [PR-63] Handlers send and cancel, and a shutdown ends each history.
TEST(EndingUnderLoad, RandomHistoriesEndEachSendOnceAndInTime) {
  for (unsigned seed = 0; seed < 200 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    Workload w(3);
    const bool lingers = seed % 4 != 0;
    client::Settings settings{.window = 8, .linger = lingers ? 5ms : 0ms, .poll = 300ms};
    if (seed % 3 == 0) w.sim.name_server.react(with_field("TRACE_ON", "false"));
    w.sim.start(settings);
    std::vector<milliseconds> timeouts;
    const auto send = [&] {
      SendOptions options = seed % 7 == 0 ? SendOptions{} : with_key(w.sends.size() % 7);
      options.timeout = timeouts.emplace_back(random() % 5 == 0 ? 50 + random() % 9000 : 9000);
      w.send(options, {.topic = "T", .body = "", .tags = random() % 60 == 0 ? "*" : ""});
    };
    w.on_result = [&](std::size_t) {
      if (random() % 4 == 0) send();
      if (random() % 8 == 0) w.cancel(w.sends.size() - 1 - random() % w.sends.size() % 40);
    };
    for (int step = 0; step < 100; ++step) {
      test_cluster::Broker& broker = w.sim.broker(random() % 3);
      switch (random() % 16) {
        case 0: broker.stop(); break;
        case 1: broker.freeze(true); break;
        case 2: broker.react(on_sends(test_cluster::busy(), 5)); break;
        case 3: w.route({random() % 3}); break;
        case 4: w.route({0, 1 + random() % 2}); break;
        case 5: w.sim.publish("T", static_cast<std::int32_t>(random() % 3)); break;
        case 6: w.sim.producer->async_flush([](auto...) {}); break;
        case 7:
        case 8:
        case 9: broker.start(); broker.freeze(false);
      }
      for (auto count = random() % 8; count > 0; --count) send();
      w.run(static_cast<Millis>(random() % 300));
    }
    bool has_ended = false;
    w.sim.producer->async_shutdown(milliseconds(random() % 50), [&](auto...) { has_ended = true; });
    w.run(1000);
    ASSERT_TRUE(has_ended);
    for (const auto& broker : w.sim.brokers) broker->freeze(false);
    w.expect_true_results(3);
    EXPECT_TRUE(!lingers || seed % 7 == 0 || w.out_of_order(7) == 0);
    for (std::size_t i = 0; i < timeouts.size(); ++i) ASSERT_LE(w.result(i).duration, timeouts[i]);
  }
}

}  // namespace
}  // namespace sidestep::test
