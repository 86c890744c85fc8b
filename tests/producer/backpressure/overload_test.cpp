// Callers that send faster than the brokers store. [PR-20] [PR-61]
#include <gtest/gtest.h>

#include <boost/asio/bind_executor.hpp>
#include <boost/asio/io_context.hpp>

#include "strict.h"
#include "tests/producer/flood.h"

namespace sidestep::test {
namespace {

TEST(Overload, OnlyAFullQueueRefuses) {
  Flood flood(8000);
  flood.send(70000);
  flood.sim.environment.run_for(30000);
  EXPECT_EQ(flood.stored, 65536U);
  EXPECT_EQ(flood.refused, 70000U - 65536);
  EXPECT_EQ(flood.sim.broker(0).count() + flood.sim.broker(1).count(), flood.stored);
}

TEST(Overload, ABurstOfKeysWithLingerIsStored) {
  Flood flood(0, {.linger = 5ms});
  for (int key = 0; key < 1000; ++key)
    flood.send(1, {.selector = producer::by_key(std::to_string(key))}, 4000);
  flood.sim.environment.run_for(1000);
  EXPECT_EQ(flood.stored, 1000U);
}

// [PR-63]
TEST(Overload, KeysDoNotWaitForEachOther) {
  Flood flood(0, {.linger = 5ms});
  for (const auto& broker : flood.sim.brokers) broker->slow_down(100);
  for (int i = 0; i < 4000; ++i)
    flood.send(1, {.selector = producer::by_key(std::to_string(i / 4))}, 5000);
  flood.sim.environment.run_for(5000);
  EXPECT_EQ(flood.stored, 4000U);
}

// [PR-55]
TEST(Overload, ABlockingSendWaitsOnlyForTheMessagesOfItsKey) {
  for (const Millis linger : {0, 5}) {
    Flood flood(0, {.window = 32, .linger = milliseconds(linger)});
    for (const auto& broker : flood.sim.brokers) broker->slow_down(100);
    for (int i = 0; i < 4000; ++i)
      flood.send(1, {.selector = producer::by_key(std::to_string(i))}, 5000);
    SendResult earlier;
    const producer::SendOptions keyed{.selector = producer::by_key("k")};
    flood.sim.producer->async_send(
        {.topic = "T", .body = "1"}, keyed,
        [&earlier](error_code, SendResult result) { earlier = std::move(result); });
    const SendResult later = flood.sim.send_sync({.topic = "T", .body = "2"}, keyed);
    EXPECT_TRUE(later.ok()) << linger;
    EXPECT_EQ(earlier.queue_offset + 1, later.queue_offset) << linger;
    flood.sim.producer->async_shutdown(0ms, [] {});
    flood.sim.environment.run_for(1000);
  }
}

TEST(Overload, DistantBrokersKeepAFullWindow) {
  Flood flood(0);
  for (const auto& broker : flood.sim.brokers) broker->slow_down(700);
  flood.send(20000);
  flood.sim.environment.run_for(10000);
  EXPECT_GE(flood.stored, 13U * 1024);
  flood.sim.environment.run_for(5000);
  EXPECT_EQ(flood.stored, 20000U);
}

TEST(Overload, SendsToAnUnresponsiveBrokerLeaveRoomForTheOthers) {
  Flood flood(0);
  flood.sim.broker(0).freeze(true);
  for (int step = 0; step < 400; ++step) {
    flood.send(40, {.queue = {{"a", 0}}});
    flood.send(10, {.queue = {{"b", 0}}});
    flood.sim.environment.run_for(10);
  }
  EXPECT_EQ(flood.stored, 4000U);
}

TEST(Overload, ResponsesAreReadWhileTheSendsOfABurstAreTaken) {
  std::size_t begun = 0, before_first_response = 0;
  Flood flood(0, {.window = 4000});
  flood.sim.environment.on_step = [&](const strict::Strategy&, const Step& step) {
    begun += step.attempt == 1 ? 1U : 0U;
    if (step.end && before_first_response == 0) before_first_response = begun;
  };
  flood.sim.warm_up();
  begun = before_first_response = 0;
  flood.send(4000);
  flood.sim.environment.run_for(10);
  EXPECT_EQ(flood.stored, 4000U);
  EXPECT_LT(before_first_response, 2000U);
}

TEST(Overload, ACallbackThatSendsAgainAfterARefusalDoesNotRecurse) {
  int depth = 0, deepest = 0, refusals = 0;
  std::function<void(error_code, const SendResult&)> again;
  Flood flood(0, {.max_pending = 1});
  again = [&](error_code, const SendResult& result) {
    deepest = std::max(deepest, ++depth);
    if (!result.ok() && ++refusals < 1000)
      flood.sim.producer->async_send({.topic = "T", .body = "x"}, {}, again);
    --depth;
  };
  flood.sim.environment.set_latency(1);
  flood.send(1);
  again({}, {.error = producer::SendError{}});
  flood.sim.environment.run_for(100);
  EXPECT_EQ(refusals, 1000);
  EXPECT_LE(deepest, 2);
}

TEST(Overload, SendsFromTheCallbacksOfRefusalsDoNotPileUp) {
  std::size_t open = 0, most = 0;
  Flood flood(0, {.max_pending = 1});
  flood.send(1);
  const auto again = [&](error_code, const SendResult&) {
    most = std::max(most, ++open);
    flood.sim.producer->async_send({.topic = "T", .body = "x"}, {},
                                   [&open](error_code, const SendResult&) { --open; });
  };
  for (int i = 0; i < 20000; ++i)
    flood.sim.producer->async_send({.topic = "T", .body = "x"}, {}, again);
  flood.sim.environment.run_for(100);
  EXPECT_EQ(most, 16384U + 1);
  EXPECT_EQ(open, 0U);
  EXPECT_EQ(flood.sim.producer->counters().failed.at(SendErrorKind::queue_full), 40000U);
}

// [PR-53]
TEST(Overload, ASendDoesNotRelyOnAWakeUpThatHasFailed) {
  Flood flood(0);
  flood.sim.environment.before_next_post([] { throw std::bad_alloc(); });
  EXPECT_THROW(flood.send(1), std::bad_alloc);
  flood.send(1);
  flood.sim.environment.run_for(100);
  EXPECT_EQ(flood.stored, 1U);
}

TEST(Overload, ARefusalReachesAHandlerWithAnExecutorOnlyAfterTheCall) {
  Flood flood(0, {.max_pending = 1});
  flood.send(1);
  boost::asio::io_context context;
  std::string order;
  context.get_executor().execute([&] {
    const auto note = [&order](error_code, const SendResult& result) {
      order += name_of(result.error.value().kind);
    };
    flood.sim.producer->async_send({.topic = "T", .body = "x"}, {},
                                   boost::asio::bind_executor(context, note));
    order += "returned, ";
  });
  context.run();
  EXPECT_EQ(order, "returned, queue_full");
}

}  // namespace
}  // namespace sidestep::test
