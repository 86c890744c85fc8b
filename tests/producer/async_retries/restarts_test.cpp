// Async sends wait for a broker that restarts, whatever the route and the port show meanwhile.
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

struct OneBroker : SimCluster {
  explicit OneBroker(producer::Settings settings = {}) : SimCluster(1, 2) {
    environment.set_latency(1);
    start(std::move(settings));
    EXPECT_TRUE(send().ok());
  }

  /// Sends a message every 10 ms for 5 s, and waits for the results. Each body is a number.
  std::size_t stored_of_500(const producer::SendOptions& options = {}) {
    const auto stored = std::make_shared<std::size_t>(0);
    for (int i = 0; i < 500; ++i) {
      producer->async_send(
          {.topic = "T", .body = std::to_string(i)}, options,
          [stored](error_code, const SendResult& result) { *stored += result.ok() ? 1U : 0U; });
      environment.run_for(10);
    }
    environment.run_for(31000);
    return *stored;
  }

  void after(Millis time, std::function<void()> work) {
    environment.at(environment.now() + time, std::move(work));
  }

  RouteData route_with_only_a_slave() const {
    RouteData route = route_on({0});
    route.broker_datas->front().broker_addrs = {{{1, "slave:10911"}}};
    return route;
  }

  void restart_with_route(const RouteData& meanwhile) {
    after(500, [this, meanwhile] {
      broker(0).stop();
      name_server.set_route("T", meanwhile);
    });
    after(3500, [this] {
      broker(0).start();
      publish("T", 2);
    });
  }
};

// [PR-72]
TEST(Restarts, SendsWaitWhileTheRouteHasNoWritableQueue) {
  for (const bool is_read_only : {false, true}) {
    OneBroker sim;
    RouteData route = is_read_only ? sim.route_on({0}) : sim.route_with_only_a_slave();
    if (is_read_only) route.queue_datas->front().perm = 4;
    sim.restart_with_route(route);
    EXPECT_EQ(sim.stored_of_500(), 500U) << is_read_only;
    EXPECT_EQ(sim.broker(0).count(), 501U);
  }
}

// [PR-72]
TEST(Restarts, SendsWithAKeyWaitAndKeepTheirOrder) {
  OneBroker sim({.linger = 5ms, .batch_size = 1});  // each message goes alone
  sim.restart_with_route(sim.route_with_only_a_slave());
  sim.after(1000,
            [&] { sim.producer->async_send({.topic = "T", .body = "-1"}, {}, [](auto...) {}); });
  EXPECT_EQ(sim.stored_of_500({.selector = producer::by_key("k")}), 500U);
  std::vector<int> order;
  for (const protocol::SendRequest& request : sim.broker(0).stored())
    if (request.body != "hello" && request.body != "-1") order.push_back(std::stoi(request.body));
  EXPECT_TRUE(std::ranges::is_sorted(order));
}

// [PR-72]
TEST(Restarts, TheWaitEndsWithItsCauseAndAMistypedTopicDoesNotWait) {
  for (const producer::Selector& selector : {producer::Selector(), producer::by_key("k")}) {
    OneBroker sim;
    sim.name_server.set_route("U", sim.route_with_only_a_slave());
    const SendResult unwritable = sim.send({.topic = "U", .body = "x"}, {.selector = selector});
    EXPECT_EQ(unwritable.error.value().kind, SendErrorKind::no_route);
    EXPECT_GT(unwritable.time.total, 27s);

    sim.name_server.set_route(core::kTemplateTopic, sim.route_with_only_a_slave());
    const SendResult mistyped = sim.send({.topic = "Typo", .body = "x"}, {.selector = selector});
    EXPECT_EQ(mistyped.error.value().kind, SendErrorKind::no_route);
    EXPECT_LT(mistyped.time.total, 500ms);
  }
}

// [PR-72]
TEST(Restarts, AnUnwritableTopicHarmsNeitherOtherTopicsNorTheNameServer) {
  for (const producer::Settings& settings :
       {producer::Settings{.max_pending = 100, .window = 8},
        producer::Settings{.max_pending_bytes = 1000, .linger = 5ms}}) {
    for (const producer::Selector& selector : {producer::Selector(), producer::by_key("k")}) {
      OneBroker sim(settings);
      sim.name_server.set_route("U", sim.route_with_only_a_slave());
      for (Millis at = 0; at < 5000; at += 10)
        sim.after(at, [&] {
          sim.producer->async_send({.topic = "U", .body = "ten bytes."}, {.selector = selector},
                                   [](auto...) {});
        });
      EXPECT_EQ(sim.stored_of_500(), 500U);
      EXPECT_EQ(sim.producer->counters().failed[SendErrorKind::no_route], 500U);
      EXPECT_LT(sim.name_server.requests(), 70U) << "in 36 s";
    }
  }
}

// [PR-72]
TEST(Restarts, TheOnlyTopicMayFillTheSendQueue) {
  OneBroker sim({.max_pending = 420});
  sim.restart_with_route(sim.route_with_only_a_slave());
  EXPECT_EQ(sim.stored_of_500(), 500U);
}

// [PR-72]
TEST(Restarts, NoRoomIsKeptForAnIdleTopicOfTheSameMasterOrWithBlockWhenFull) {
  for (const bool block_when_full : {false, true}) {
    OneBroker sim({.max_pending = 420, .block_when_full = block_when_full});
    sim.publish("U", 2);
    ASSERT_TRUE(sim.send({.topic = "U", .body = "x"}).ok());
    if (!block_when_full) sim.name_server.set_route("U", sim.route_with_only_a_slave());
    sim.restart_with_route(sim.route_with_only_a_slave());
    EXPECT_EQ(sim.stored_of_500(), 500U) << block_when_full;
  }
}

/// The producer has used the topic U, which is read-only now. The broker refuses all messages.
struct ReadOnlyTopic : OneBroker {
  ReadOnlyTopic() : OneBroker({.max_pending = 100}) {
    publish("U", 2);
    EXPECT_TRUE(send({.topic = "U", .body = "x"}).ok());
    environment.run_for(2000);
    RouteData route = route_on({0});
    route.queue_datas->front().perm = 4;
    name_server.set_route("U", route);
    broker(0).react(always(refusal(kNoPermission)));
  }
};

// [PR-72]
TEST(Restarts, TheBacklogOfAnUnwritableTopicCountsTowardsItsHalf) {
  ReadOnlyTopic sim;
  for (int burst = 0; burst < 2; ++burst) {
    for (int i = 0; i < 50; ++i)
      sim.producer->async_send({.topic = "U", .body = "x"}, [](auto...) {});
    sim.environment.run_for(500);
  }
  EXPECT_EQ(sim.producer->pending(), 50U);
}

// [PR-72]
TEST(Restarts, ASendToANamedQueueOfAReadOnlyTopicFailsAtOnce) {
  ReadOnlyTopic sim;
  ASSERT_FALSE(sim.send({.topic = "U", .body = "x"}).ok());
  const SendResult result = sim.send({.topic = "U", .body = "x"}, {.queue = {{"a", 0}}});
  EXPECT_EQ(result.error.value().code, kNoPermission);
  EXPECT_LT(result.time.total, 1s);
}

// [PR-72]
TEST(Restarts, ASendWithTimeForOnlyOneAttemptNoticesTheRecovery) {
  producer::Settings settings;
  settings.async_timeout = settings.attempt_timeout = 3s;
  OneBroker sim(settings);
  sim.name_server.set_route("U", sim.route_with_only_a_slave());
  ASSERT_FALSE(sim.send({.topic = "U", .body = "x"}).ok());
  sim.environment.run_for(1000);
  sim.publish("U", 2);
  sim.environment.run_for(10000);
  EXPECT_TRUE(sim.send({.topic = "U", .body = "x"}).ok());
}

// [PR-72] [PR-23]
TEST(Restarts, AShutdownCancelsSuspendedSends) {
  OneBroker sim;
  sim.name_server.set_route("U", sim.route_with_only_a_slave());
  sim.after(2000, [&] { sim.producer->async_shutdown(0ms, [] {}); });
  const SendResult result =
      sim.send({.topic = "U", .body = "x"}, {.selector = producer::by_key("k")});
  EXPECT_EQ(result.error.value().kind, SendErrorKind::cancelled);
  EXPECT_EQ(result.time.route_query, 2s);
}

// [PR-73]
TEST(Restarts, AForwarderThatClosesConnectionsUsesUpNoRetries) {
  OneBroker sim;
  std::unique_ptr<test_cluster::Listener> forwarder;
  sim.after(500, [&] {
    sim.broker(0).stop();
    forwarder = sim.environment.listen(sim.broker(0).address(), [](auto...) {});
  });
  sim.after(3500, [&] {
    forwarder.reset();
    sim.broker(0).start();
  });
  EXPECT_EQ(sim.stored_of_500(), 500U);
  EXPECT_LE(sim.broker(0).count(), 502U) << "only the message of that moment may have a copy";
}

// [PR-31]
TEST(Restarts, TheCode1MayFollowAStoredMessage) {
  for (const std::int32_t code : {kSystemError, kSystemBusy, kServiceNotAvailable}) {
    OneBroker sim({.async_retries = 0});
    sim.broker(0).react(always(refusal(code)));
    const SendResult result = sim.send();
    EXPECT_EQ(result.error.value().code, code);
    EXPECT_EQ(result.may_be_stored, code == kSystemError);
  }
}

auto page_cache_busy(Millis delay) {
  return [delay](const protocol::Command&) {
    return delayed(delay, refusal(kSystemError,
                                  "[PC_SYNCHRONIZED]broker busy, start flow control for a while"));
  };
}

// [PR-74]
TEST(Restarts, SendsWaitForABrokerThatSaysBusyWithTheCode1) {
  for (const milliseconds linger : {0ms, 100ms}) {
    OneBroker sim({.linger = linger});
    sim.broker(0).react(page_cache_busy(0));
    sim.after(3000, [&] { sim.broker(0).react(nullptr); });
    EXPECT_EQ(sim.stored_of_500(), 500U);
  }
}

// [PR-74]
TEST(Restarts, ALateBusyWithTheCode1MayFollowAStoredMessage) {
  OneBroker sim;
  sim.broker(0).react(page_cache_busy(2500));
  const SendResult result = sim.send();
  EXPECT_TRUE(result.may_be_stored);
  EXPECT_EQ(result.attempts.size(), 3U);
}

// [ST-19] [ST-32]
TEST(Restarts, TheOnlyBrokerMayRestart) {
  WatchedCluster fixture({}, 1, 1);
  ASSERT_TRUE(fixture.send().ok());
  fixture.broker(0).stop();
  fixture.sim.environment.at(fixture.sim.environment.now() + 1000,
                             [&fixture] { fixture.broker(0).start(); });
  const SendResult result = fixture.send();
  ASSERT_TRUE(result.ok());
  EXPECT_GE(result.time.total, 1s);
  EXPECT_LE(result.time.total, 2s);
  EXPECT_EQ(result.time.in_flight, 0ms) << "a pause is no time in flight";
}

}  // namespace
}  // namespace sidestep::test
