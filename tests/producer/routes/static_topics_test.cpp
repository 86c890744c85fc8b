// Topics whose logical queues are mapped to the brokers that own them.
#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

/// A static topic: broker a owns the queues 0 and 1, broker b the queues 2 and 3.
RouteData static_route(const SimCluster& sim) {
  RouteData route = sim.route_on({0, 1});
  route.topic_queue_mapping.emplace();
  (*route.topic_queue_mapping)["a"] = {"a", "__global__", 1, 4, {{{0, 0}, {1, 1}}}};
  (*route.topic_queue_mapping)["b"] = {"b", "__global__", 1, 4, {{{2, 0}, {3, 1}}}};
  return route;
}

// [QL-16]
TEST(StaticTopics, AStaticTopicsMessageGoesToTheOwnerOfItsQueue) {
  const auto owner = [](const MessageQueue& queue) {
    return queue.queue_id < 2 ? std::size_t{0} : std::size_t{1};
  };
  SimCluster sim;
  sim.name_server.set_route("T", static_route(sim));
  sim.start();
  for (int i = 0; i < 8; ++i) {
    const SendResult result = sim.send();
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.queue.broker_name, "__syslo__global__");
    EXPECT_EQ(sim.broker(owner(result.queue)).stored().back().queue_id, result.queue.queue_id);
  }
  sim.broker(0).stop();
  for (int i = 0; i < 4; ++i) {
    const SendResult result = sim.send();
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(owner(result.queue), 1U);
    EXPECT_LE(result.attempts.size(), 2U);
    EXPECT_EQ(result.time.total, 0ms) << "the retry goes to the other owner at once";
  }
}

// [QL-16] [PR-25]
TEST(StaticTopics, ANamedQueueOfAKnownStaticTopicNeedsNoRouteQuery) {
  SimCluster sim;
  sim.name_server.set_route("T", static_route(sim));
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  const std::size_t before = sim.name_server.requests(), stored = sim.broker(1).stored().size();
  for (int i = 0; i < 3; ++i)
    ASSERT_TRUE(
        sim.send({.topic = "T", .body = "x"}, {.queue = MessageQueue{"__syslo__global__", 3}})
            .ok());
  EXPECT_EQ(sim.name_server.requests(), before);
  EXPECT_EQ(sim.broker(1).stored().size(), stored + 3);
}

// [ST-31]
TEST(StaticTopics, Report_3607_AStaticTopicThatMovesFailsNoSend) {
  for (const producer::SendOptions& options :
       {producer::SendOptions{}, {.selector = producer::by_key("k")}}) {
    for (const bool blocks : {false, true}) {
      SimCluster sim;
      const auto move_to = [&sim](const std::string& owner) {
        RouteData route = sim.route_on({0, 1});
        route.topic_queue_mapping.emplace()[owner] = {
            owner, "__global__", 1, 2, {{{0, 0}, {1, 1}}}};
        sim.name_server.set_route("T", route);
      };
      move_to("a");
      sim.start();
      ASSERT_TRUE(sim.send().ok());
      move_to("b");
      sim.broker(0).react(always(refusal(501)));
      const producer::Message message{.topic = "T", .body = "x"};
      EXPECT_TRUE((blocks ? sim.send_sync(message, options) : sim.send(message, options)).ok());
      EXPECT_EQ(sim.broker(1).count(), 1U);
    }
  }
}

}  // namespace
}  // namespace sidestep::test
