// Async sends wait for a broker that restarts, whatever the route and the port show meanwhile.
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

using producer::SendErrorKind;
using producer::SendResult;

struct OneBroker : SimCluster {
  explicit OneBroker(producer::Settings settings = {}) : SimCluster(1, 2) {
    has_async_defaults = true;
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
          [stored](const SendResult& result) { *stored += result.ok() ? 1U : 0U; });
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
  sim.after(1000, [&] { sim.producer->async_send({.topic = "T", .body = "-1"}, {}, [](auto) {}); });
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

// [PR-73]
TEST(Restarts, AForwarderThatClosesConnectionsUsesUpNoRetries) {
  OneBroker sim;
  std::unique_ptr<test_cluster::Listener> forwarder;
  sim.after(500, [&] {
    sim.broker(0).stop();
    forwarder = sim.environment.listen(sim.broker(0).address(), [](auto) {});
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
    sim.broker(0).react([code](const protocol::Command&) {
      return test_cluster::Reaction{.kind = test_cluster::Reaction::Kind::refuse, .code = code};
    });
    const SendResult result = sim.send();
    EXPECT_EQ(result.error.value().code, code);
    EXPECT_EQ(result.may_be_stored, code == kSystemError);
  }
}

}  // namespace
}  // namespace sidestep::test
