// Callers that send faster than the brokers store. [PR-20] [PR-61]
#include <gtest/gtest.h>

#include <boost/asio/bind_executor.hpp>
#include <boost/asio/io_context.hpp>

#include "core/event.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

using producer::SendErrorKind;
using producer::SendResult;

/// Two brokers that store `rate` messages a second each, and never answer "busy".
struct Flood {
  std::size_t refused = 0, stored = 0, failed = 0;  ///< `failed`: admitted, but not stored
  std::string topic = "T";
  SimCluster sim;

  explicit Flood(double rate, producer::Settings settings = {}) {
    for (const auto& broker : sim.brokers) {
      broker->limit(rate, 1000000);
      broker->discard_messages(true);
    }
    sim.start(std::move(settings));
  }
  void send(std::size_t count, const producer::SendOptions& options = {}, std::size_t size = 1) {
    for (std::size_t i = 0; i < count; ++i) {
      const auto is_in_call = std::make_shared<bool>(true);
      sim.producer->async_send({.topic = topic, .body = std::string(size, 'x')}, options,
                               [this, is_in_call](const SendResult& result) {
                                 ++(result.ok() ? stored : *is_in_call ? refused : failed);
                               });
      *is_in_call = false;
    }
  }
};

TEST(Overload, EachAdmittedSendOfAFloodIsStored) {
  for (const int rate : {1100, 8000}) {
    Flood flood(rate);
    for (int step = 0; step < 50; ++step) {
      flood.send(5000);
      flood.sim.environment.run_for(100);
    }
    EXPECT_GT(flood.stored, 2U * 5 * static_cast<std::size_t>(rate) * 9 / 10)
        << "the brokers stay busy";
    flood.sim.environment.run_for(5000);
    EXPECT_EQ(flood.failed, 0U) << rate;
    EXPECT_EQ(flood.refused + flood.stored, 250000U);
    EXPECT_EQ(flood.sim.broker(0).count() + flood.sim.broker(1).count(), flood.stored);
  }
}

/// Each ms, offers more than the brokers can store. Returns how many sends were stored.
std::size_t flood_for_ten_seconds(Flood& flood, const std::function<void()>& offer) {
  for (int ms = 0; ms < 10000; ++ms) {
    offer();
    flood.sim.environment.run_for(1);
  }
  const std::size_t stored = flood.stored;
  flood.sim.environment.run_for(5000);
  return stored;
}

TEST(Overload, ASmallWindowAdmitsOnlyWhatSlowBrokersStore) {
  Flood flood(100, {.window = 16});
  flood.send(2000);
  EXPECT_GE(flood_for_ten_seconds(flood, [&flood] { flood.send(1); }), 1900U);
  EXPECT_EQ(flood.failed, 0U);
}

TEST(Overload, KeysWhoseMessagesGoAloneAdmitOnlyWhatTheirQueuesStore) {
  for (const std::size_t keys : {1U, 100U}) {
    Flood flood(0, {.compress_above = 100, .linger = 5});
    flood.sim.publish("T", 8);
    for (const auto& broker : flood.sim.brokers) broker->slow_down(5);
    std::size_t count = 0;
    const auto offer = [&] {  // one key has a sixth of the messages
      for (int i = 0; i < 3; ++i, ++count)
        flood.send(1, {.selector = producer::by_key(std::to_string(count % 6 ? count % keys : 0))},
                   200);
    };
    EXPECT_GE(flood_for_ten_seconds(flood, offer), keys == 1 ? 1900U : 5000U);
    EXPECT_EQ(flood.failed, 0U) << keys;
  }
}

TEST(Overload, DistantBrokersKeepAFullWindow) {
  Flood flood(0);
  for (const auto& broker : flood.sim.brokers) broker->slow_down(700);
  EXPECT_GE(flood_for_ten_seconds(flood, [&flood] { flood.send(5); }), 13U * 1024);
  EXPECT_EQ(flood.failed, 0U);
}

TEST(Overload, ABurstGetsCreditAgainAfterAPause) {
  Flood flood(100, {.window = 16});
  for (std::size_t burst = 1; burst <= 3; ++burst) {
    flood.send(300);
    flood.sim.environment.run_for(2500);
    EXPECT_EQ(flood.stored, burst * 256);
  }
}

TEST(Overload, ABurstGetsCreditByTimeoutAndSize) {
  const auto admitted = [](Millis timeout, std::size_t size) {
    Flood flood(0, {.timeout = timeout, .compress_above = 1000000});
    flood.send(size > 1 ? 3000 : 10000, {}, size);
    return flood.sim.producer->pending();
  };
  EXPECT_EQ(admitted(3000, 1), 4096U);
  EXPECT_EQ(admitted(6000, 1), 8192U);
  EXPECT_EQ(admitted(3000, 16384), 2048U);
}

TEST(Overload, FastBrokersMayPauseWithoutARefusal) {
  Flood flood(0);
  for (int step = 0; step < 140; ++step) {
    if (step == 100) flood.sim.broker(0).freeze(true), flood.sim.broker(1).freeze(true);
    flood.send(200);
    flood.sim.environment.run_for(10);
  }
  EXPECT_EQ(flood.sim.producer->pending(), 8000U);
  EXPECT_EQ(flood.refused, 0U);
}

TEST(Overload, SendsToASilentBrokerLeaveRoomForTheOthers) {
  Flood flood(0);
  flood.sim.broker(0).freeze(true);
  for (int step = 0; step < 400; ++step) {
    flood.send(40, {.queue = {{"a", 0}}});
    flood.send(10, {.queue = {{"b", 0}}});
    flood.sim.environment.run_for(10);
  }
  EXPECT_EQ(flood.stored, 4000U);
}

TEST(Overload, ATopicThatWaitsBehindAnotherOneKeepsItsLimit) {
  Flood flood(1100, {.window = 2000});
  flood.sim.publish("U", 2);
  flood.send(2000);
  flood.sim.environment.run_for(10);
  flood.topic = "U";
  flood.send(1);
  flood.sim.environment.run_for(550);
  flood_for_ten_seconds(flood, [&flood] { flood.send(30); });
  EXPECT_EQ(flood.failed, 0U);
}

TEST(Overload, AnswersAreReadWhileTheSendsOfABurstAreTaken) {
  std::size_t begun = 0, before_first_answer = 0;
  Flood flood(
      0, {.window = 4000, .watch = [&](const core::Event& event, const core::Outcome& outcome) {
            begun += std::holds_alternative<core::Begin>(event) ? 1U : 0U;
            if (std::holds_alternative<core::Finished>(outcome) && before_first_answer == 0)
              before_first_answer = begun;
          }});
  flood.sim.warm_up();
  begun = before_first_answer = 0;
  flood.send(4000);
  flood.sim.environment.run_for(10);
  EXPECT_EQ(flood.stored, 4000U);
  EXPECT_LT(before_first_answer, 2000U);
}

TEST(Overload, ACallbackThatSendsAgainAfterARefusalDoesNotRecurse) {
  int depth = 0, deepest = 0, refusals = 0;
  std::function<void(const SendResult&)> again;
  Flood flood(0, {.max_in_flight = 1});
  again = [&](const SendResult& result) {
    deepest = std::max(deepest, ++depth);
    if (!result.ok() && ++refusals < 1000)
      flood.sim.producer->async_send({.topic = "T", .body = "x"}, {}, again);
    --depth;
  };
  flood.sim.environment.set_latency(1);
  flood.send(1);
  again({.error = producer::SendError{}});
  flood.sim.environment.run_for(100);
  EXPECT_EQ(refusals, 1000);
  EXPECT_LE(deepest, 2);
}

TEST(Overload, SendsFromTheCallbacksOfRefusalsDoNotPileUp) {
  std::size_t open = 0, most = 0;
  Flood flood(0, {.max_in_flight = 1});
  flood.send(1);
  const auto again = [&](const SendResult&) {
    most = std::max(most, ++open);
    flood.sim.producer->async_send({.topic = "T", .body = "x"}, {},
                                   [&open](const SendResult&) { --open; });
  };
  for (int i = 0; i < 20000; ++i)
    flood.sim.producer->async_send({.topic = "T", .body = "x"}, {}, again);
  flood.sim.environment.run_for(100);
  EXPECT_EQ(most, 16384U + 1);
  EXPECT_EQ(open, 0U);
  EXPECT_EQ(flood.sim.producer->counters().failed.at(SendErrorKind::too_much_in_flight), 40000U);
}

// [PR-53]
TEST(Overload, ASendDoesNotRelyOnAWakeUpThatFailsForAnotherCaller) {
  Flood flood(0);
  flood.sim.environment.before_next_post([&flood] {
    flood.send(1);  // as another thread might
    throw std::bad_alloc();
  });
  EXPECT_THROW(flood.send(1), std::bad_alloc);
  flood.sim.environment.run_for(100);
  EXPECT_EQ(flood.stored, 1U);
}

TEST(Overload, ARefusalReachesAHandlerWithAnExecutorOnlyAfterTheCall) {
  Flood flood(0, {.max_in_flight = 1});
  flood.send(1);
  boost::asio::io_context context;
  std::string order;
  context.get_executor().execute([&] {
    const auto note = [&order](const SendResult& result) {
      order += producer::text(result.error.value().kind);
    };
    flood.sim.producer->async_send({.topic = "T", .body = "x"}, {},
                                   boost::asio::bind_executor(context, note));
    order += "returned, ";
  });
  context.run();
  EXPECT_EQ(order, "returned, too_much_in_flight");
}

}  // namespace
}  // namespace sidestep::test
