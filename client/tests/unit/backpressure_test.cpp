// The limits on pending sends and on sends in flight. threads_test.cpp has block_when_full.
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>

#include "client/tests/unit/helpers.h"
#include "client/tests/unit/sim_proxy.h"
#include "client/tests/unit/workload.h"

namespace sidestep::test {
namespace {

// [PR-20] [PR-61]
TEST(Capacity, AFullQueueRefusesOnlyAsyncSendsAndInsideTheCall) {
  SimCluster sim(1);
  sim.broker(0).slow_down(100);
  sim.start({.max_pending = 3});
  Results results;
  for (int i = 0; i < 4; ++i) sim.producer->async_send(kMessage, append_to(results));
  ASSERT_EQ(results.size(), 1U);
  EXPECT_EQ(error_of(results[0]).kind, SendErrorKind::queue_full);
  EXPECT_EQ(error_of(results[0]).part, "max_pending");
  EXPECT_EQ(results[0].messages.at(0).body, kMessage.body);
  EXPECT_EQ(sim.producer->pending(), 3U);
  EXPECT_TRUE(sim.send_sync().ok());
  EXPECT_EQ(sim.burst(3), 3);
}

// [PR-61]
TEST(Capacity, BodiesAndPropertiesCountTowardsTheBytes) {
  const std::string text(300, 'x');
  for (const Message& message : {Message{.topic = "T", .body = text + text},
                                 Message{.topic = "T", .body = "x", .properties = {{"p", text}}}}) {
    SimCluster sim(1);
    sim.broker(0).slow_down(100);
    sim.start({.max_pending_bytes = 2000});
    const auto results = sim.stream(4, 0, message);
    finish(sim);
    EXPECT_EQ(error_of(results->at(0)).part, "max_pending_bytes");
    EXPECT_EQ(count_stored(*results), 3);
    EXPECT_TRUE(sim.send({"T", std::string(2000, 'x')}).ok());
    EXPECT_FALSE(sim.send({"T", std::string(2001, 'x')}).ok());
  }
}

// [PR-61]
TEST(Capacity, AnEmptyQueueRefusesABatchThatExceedsItsLimit) {
  SimCluster sim(1);
  sim.start({.max_pending_bytes = 2000});
  const auto send_two_of = [&](std::size_t size) {
    const Message half{"T", std::string(size, 'x')};
    return sim.run(
        {.batch_messages = {half, half}, .as_batch = true, .mode = core::strict::Mode::async},
        /*blocks=*/false);
  };
  EXPECT_TRUE(send_two_of(1000).ok());
  EXPECT_EQ(error_of(send_two_of(1001)).part, "max_pending_bytes");
}

// [PR-61] [PR-72]
TEST(Capacity, SendsThatWaitForQueuesMayUseAllOfTheRoom) {
  SimCluster sim(1);
  sim.publish("Closed", 0);
  sim.start({.max_pending = 10});
  sim.warm_up();
  const auto results = sim.stream(20, 10, {"Closed", "x"});
  EXPECT_EQ(error_of(results->at(0)).kind, SendErrorKind::queue_full);
  sim.publish("Closed", 1);
  finish(sim);
  EXPECT_EQ(count_stored(*results), 10);
}

// [PR-20]
TEST(Capacity, ACallbackThatSendsAgainAfterARefusalDoesNotRecurse) {
  SimCluster sim(1);
  sim.broker(0).slow_down(100);
  sim.start({.max_pending = 1});
  sim.stream(1, 0);
  int calls = 0, depth = 0;
  std::function<void(error_code, const SendResult&)> again = [&](error_code, const SendResult&) {
    EXPECT_LE(++depth, 2);
    if (++calls < 100) sim.producer->async_send(kMessage, again);
    --depth;
  };
  sim.producer->async_send(kMessage, again);
  finish(sim);
  EXPECT_EQ(calls, 100);
}

// [PR-55]
TEST(Window, LimitsTheSendsAndTheBytesInFlight) {
  const auto in_flight = [](int sends, std::size_t size, Duration linger = {}) {
    SimCluster sim(1);
    sim.broker(0).slow_down(100);
    sim.start({.compress_above = INT64_MAX, .linger = linger});
    sim.stream(sends, 0, {"T", std::string(size, 'x')});
    sim.environment.run_for(150);
    return sim.broker(0).count();
  };
  EXPECT_EQ(in_flight(1500, 1), 1024U);
  EXPECT_EQ(in_flight(12, 1 << 20), 8U);
  EXPECT_EQ(in_flight(12, 1 << 20, 5ms), 8U);
}

// [PR-55]
TEST(Window, EachMessageOfABurstIsStoredOnce) {
  SimCluster sim;
  for (const auto& broker : sim.brokers) broker->limit(1000, 1000000);
  sim.start();
  const auto results = sim.stream(10000, 0);
  finish(sim);
  sim.environment.run_for(10000);
  EXPECT_EQ(count_stored(*results), 10000);
  EXPECT_EQ(sim.broker(0).count() + sim.broker(1).count(), 10000U);
}

// [PR-55]
TEST(Window, SendsStartInCallOrder) {
  SimCluster sim(1, 1);
  sim.broker(0).slow_down(3);
  sim.start({.window = 4});
  std::vector<std::string> bodies;
  for (int i = 0; i < 200; ++i) {
    sim.stream(1, i % 2, {"T", bodies.emplace_back(std::to_string(i))}, {.selector = by_key("k")});
  }
  finish(sim);
  EXPECT_EQ(bodies_at(sim.broker(0)), bodies);
}

// [PR-48] [PR-55]
TEST(Window, AWaitingSendExpiresOrIsCancelledUnsent) {
  SimCluster sim(1);
  sim.broker(0).slow_down(900);
  sim.start({.window = 1});
  sim.stream(1, 0);
  boost::asio::cancellation_signal signal;
  Results results;
  sim.producer->async_send(kMessage, bind_cancellation_slot(signal.slot(), append_to(results)));
  const SendResult expired = sim.send(kMessage, {.timeout = 600ms});
  EXPECT_EQ(error_of(expired).kind, SendErrorKind::expired_unsent);
  EXPECT_EQ(error_of(expired).part, "window");
  EXPECT_EQ(expired.duration, 400ms);
  signal.emit(boost::asio::cancellation_type::terminal);
  sim.environment.run_for(5000);
  EXPECT_FALSE(results.at(0).ok() || results.at(0).may_be_stored);
  EXPECT_EQ(sim.broker(0).count(), 1U);
}

// [PR-55]
TEST(Window, AFullOneDelaysNoOtherTopicBrokerOrBlockingSend) {
  SimCluster sim;
  sim.publish("U", 1);
  sim.broker(0).freeze(true);
  sim.start({.window = 2});
  sim.stream(5, 0, kMessage, {.queue = {{"a", 0}}});
  sim.stream(5, 0, {"U", "x"}, {.queue = {{"b", 0}}});
  EXPECT_EQ(sim.send(kMessage, {.queue = {{"b", 0}}}).duration, 0ms);
  sim.broker(1).slow_down(100);
  sim.stream(5, 0, kMessage, {.queue = {{"b", 0}}});
  EXPECT_EQ(sim.send({"U", "x"}, {.queue = {{"b", 0}}}).duration, 100ms);
  EXPECT_EQ(sim.send_sync(kMessage, {.queue = {{"b", 0}}}).duration, 100ms);
}

TEST(Window, AHungBrokerDoesNotTakeTheWholeWindow) {
  Workload w;
  w.start_warm({.async_retries = 0});
  w.sim.broker(0).freeze(true);
  w.sends.clear();
  w.burst(10000);
  EXPECT_EQ(w.failed_unsent(), 0);
}

TEST(Window, TimedMessagesAtAHungBrokerDoNotStallTheirTopic) {
  Workload w;
  w.start_warm();
  w.sim.broker(0).freeze(true);
  w.burst(3000, {}, {.topic = "T", .body = "x", .delay = 60s});
  w.run(500);
  EXPECT_LE(w.sim.send().duration.count(), 2000);
  finish(w.sim);
}

const client::Settings kNoHedgeOrIsolation{
    .async_timeout = 3s, .async_retries = 0, .tolerance = 1000s, .window = 64};

// [PR-55] As with the Java client, only the share of the hung broker fails.
TEST(Window, RequestsThatCannotLeaveAHungBrokerLeaveTheWindow) {
  SimCluster sim(2, 1);
  sim.start(kNoHedgeOrIsolation);
  sim.warm_up();
  sim.broker(0).freeze(true);
  const auto results = sim.stream(600, 0);
  finish(sim);
  EXPECT_EQ(count_stored(*results), 300);
}

// [PR-55]
TEST(Window, TheWindowHoldsIfABrokerIsSlowOrAllHang) {
  for (const bool hang : {false, true}) {
    SimCluster sim(2, 1);
    sim.start(kNoHedgeOrIsolation);
    sim.warm_up();
    sim.broker(0).limit(50, 60000);
    const auto requests = [&] { return sim.broker(0).requests() + sim.broker(1).requests(); };
    const std::size_t before = requests();
    for (const auto& broker : sim.brokers) {
      if (hang) broker->react(on_sends(kSilence));
    }
    const auto results = sim.stream(600, 0);
    sim.environment.run_for(450);  // before the first ping
    EXPECT_EQ(requests() - before - results->size(), 64U);
    finish(sim);
  }
}

// [PR-55] Half of the messages go to `a`, which works.
TEST(Window, AHungBrokerDoesNotTakeItWithOrWithoutAProxy) {
  for (const char* name_servers : {"names:9876", "proxy:8080"}) {
    Workload w;
    SimProxy proxy(w.sim.environment, {"proxy", 8080}, w.sim.name_server.address());
    w.start_warm({.name_servers = name_servers, .async_timeout = 3s, .async_retries = 0});
    w.sim.broker(1).react(on_sends(kSilence));
    w.burst(6000);
    finish(w.sim);
    EXPECT_GE(w.sim.broker(0).count(), 3000U) << name_servers;
  }
}

// All settings are the defaults. T never has more than about 30 sends pending.
TEST(Capacity, AQuietTopicSurvivesARestartWhileAnotherHasABacklog) {
  Workload w;
  w.route({0}, "Bulk");
  w.route({1});
  w.sim.start();
  ASSERT_TRUE(w.sim.send().ok());
  w.sim.broker(0).slow_down(200);
  for (int i = 0; i < 50000; ++i) w.sim.producer->async_send({"Bulk", "x"}, kIgnoreResult);
  w.sim.broker(1).stop();
  w.after(2000, [&] { w.sim.broker(1).start(); });
  w.stream(2000, 100);
  EXPECT_EQ(w.failures(), "");
}

// Each handler sends the next message, so 600 of 1000 places are in use.
TEST(Capacity, ASenderThatStaysBelowMaxPendingSurvivesARestart) {
  Workload w;
  w.start_warm({.max_pending = 1000, .linger = 5ms});
  w.sim.broker(1).stop();
  w.after(1000, [&] { w.sim.broker(1).start(); });
  w.on_result = [&](std::size_t) {
    if (w.sends.size() < 10000) w.send(with_key(w.sends.size() % 2));
  };
  for (std::size_t i = 0; i < 600; ++i) w.on_result(i);
  EXPECT_EQ(w.failures(), "");
}

// No server ever fails.
TEST(Capacity, ACancellationAMinuteAgoDoesNotFailABurst) {
  Workload w;
  w.start_warm({.max_pending = 1000});
  w.send(with_key(1));
  w.run(1);
  w.cancel(0);
  w.run(60000);
  for (std::size_t i = 0; i < 900; ++i) w.send(with_key(i % 2));
  EXPECT_EQ(w.failures(1), "");
}

}  // namespace
}  // namespace sidestep::test
