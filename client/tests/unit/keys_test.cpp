// Keys follow the route, and with `linger` they keep their order. [PR-25] [PR-63]
#include "client/tests/unit/workload.h"

namespace sidestep::test {
namespace {

// [PR-25] The reference recommends this way to drain a broker.
TEST(Keys, WithLingerAKeyLeavesADrainedBroker) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).react(on_sends(refusal(kNoPermission)));
  RouteData route = w.sim.route_on({0, 1});
  route.queue_datas->front().perm &= ~kWritable;
  w.sim.name_server.set_route("T", route);
  for (int i = 0; i < 1000; ++i) {
    w.send(with_key(0));
    w.run(1);
  }
  EXPECT_EQ(w.failures(), "");
}

// [PR-25]
TEST(Keys, WithLingerAKeyLeavesACrashedBroker) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).stop();
  w.run(10);
  for (int i = 0; i < 1000; ++i) {
    if (i == 200) w.sim.name_server.set_route("T", w.sim.route_on({1}));
    w.send(with_key(0));
    w.run(10);
  }
  EXPECT_EQ(w.failures(), "");
}

// [PR-63]
TEST(Keys, WithLingerAKeyKeepsItsOrderWhileItsBrokerRestarts) {
  Workload w;
  w.start_warm({.linger = 5ms});
  std::vector<std::string> stored;
  for (auto* broker : {&w.sim.broker(0), &w.sim.broker(1)})
    broker->react([&stored](const protocol::Command& request) {
      if (test_cluster::is_send(request)) stored.push_back(request.body);
      return Reaction{};
    });
  w.sim.broker(0).stop();
  w.sim.name_server.set_route("T", w.sim.route_on({1}));
  w.run(10);
  for (const char* body : {"paid", "shipped"}) {
    w.send(with_key(0), {"T", body});
    w.run(5000);
  }
  w.sim.broker(0).start();
  w.sim.publish("T", 1);
  EXPECT_EQ(w.failures(), "");
  EXPECT_EQ(stored, (std::vector<std::string>{"paid", "shipped"}));
}

// [PR-25]
TEST(Keys, ASendThatWaitsForTheWindowFollowsItsKey) {
  Workload w;
  w.start_warm();
  w.sim.broker(0).freeze(true);
  w.burst(3000, with_key(0));
  w.run(2000);
  w.sim.name_server.set_route("T", w.sim.route_on({1}));
  EXPECT_EQ(w.failed_unsent(), 0);
}

// [PR-25] The old broker is slow, but it works.
TEST(Keys, ABatchInFlightIsConfirmedAlthoughItsQueueHasLeft) {
  SimCluster sim(2, 1);
  sim.start({.linger = 5ms});
  sim.warm_up();
  sim.broker(0).slow_down(3000);
  sim.name_server.set_route("T", sim.route_on({1}));
  const auto results = sim.stream(100, 1, kMessage, with_key(0));
  finish(sim);
  EXPECT_EQ(count_stored(*results), 100);
}

// [PR-25]
TEST(Keys, AKeyLeavesAHungBrokerWhoseQueueHasLeft) {
  SimCluster sim(2, 1);
  sim.start({.linger = 5ms});
  sim.warm_up();
  sim.broker(0).freeze(true);
  sim.name_server.set_route("T", sim.route_on({1}));
  const auto results = sim.stream(100, 10, kMessage, with_key(0));
  finish(sim);
  EXPECT_TRUE(results->at(0).may_be_stored);
  EXPECT_EQ(count_stored(*results), 99);
}

// [PR-63] [PR-153]
TEST(Keys, ALostResponseFailsOnlyItsOwnRequest) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).react(on_sends(kSilence, 1));
  w.stream(25000, 10, 1);
  EXPECT_EQ(w.failures(1), "");
  EXPECT_TRUE(w.result(0).may_be_stored);
}

// [PR-63] [PR-71] The request that holds up the others has stored nothing.
TEST(Keys, ABrokerThatIsBusyFor25SecondsFailsNothing) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).react(on_sends(test_cluster::busy()));
  w.stream(25000, 50, 1);
  w.sim.broker(0).react({});
  EXPECT_EQ(w.failures(), "");
  EXPECT_EQ(w.out_of_order(1), 0);
}

// [PR-63]
TEST(Order, ASendToANamedQueueDoesNotOvertakeOneByKey) {
  Workload w;
  w.sim.start({.linger = 5ms});
  w.send(with_key(0), {"T", "1"});
  w.send({.queue = {{"a", 0}}}, {"T", "2"});
  finish(w.sim);
  EXPECT_EQ(bodies_at(w.sim.broker(0)), (std::vector<std::string>{"1", "2"}));
}

// [PR-63] The topic has no queues for a moment, and another sender uses by_key().
TEST(Order, ANamedQueueKeepsItWhenAMessageIsCancelledDuringARestart) {
  Workload w(1, 2);
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).stop();
  w.sim.publish("T", 0);
  w.run(10);
  const SendOptions named{.queue = MessageQueue{"a", 1}};
  w.send(with_key(0));
  const std::size_t first = w.send(named), cancelled = w.send(named);
  w.run(10);
  const std::size_t second = w.send(named);
  w.run(2000);
  w.cancel(cancelled);
  w.run(1000);
  w.sim.broker(0).start();
  w.sim.publish("T", 2);
  finish(w.sim);
  ASSERT_TRUE(w.result(first).ok() && w.result(second).ok());
  EXPECT_LT(w.result(first).queue_offset, w.result(second).queue_offset);
}

// [PR-63] The topic has no queues for a while, so the halves wait behind the send with a key.
TEST(Order, ASplitBatchIsNotOvertakenWhileAKeyWaitsForTheRoute) {
  SimCluster sim(1, 2);
  sim.start({.linger = 5ms});
  sim.warm_up();
  sim.broker(0).stop();
  sim.broker(0).react([](const protocol::Command& request) {
    return contains(request.body, "illegal") ? refusal(kMessageIllegal) : Reaction{};
  });
  sim.publish("T", 0);
  sim.environment.run_for(10);
  const client::SendOptions named{.queue = MessageQueue{"a", 1}};
  sim.stream(1, 0, kMessage, with_key(0));
  const auto first = sim.stream(1, 0, kMessage, named);
  sim.stream(1, 10, {"T", "illegal"}, named);
  const auto second = sim.stream(1, 3000, kMessage, named);
  sim.broker(0).start();
  sim.environment.run_for(3000);
  sim.publish("T", 2);
  finish(sim);
  ASSERT_TRUE(first->at(0).ok() && second->at(0).ok());
  EXPECT_LT(first->at(0).queue_offset, second->at(0).queue_offset);
}

// [PR-25] [PR-48] [PR-63] No fault leaves a message in doubt, so each is stored once and in order.
TEST(Order, KeysThatShareBatchesKeepTheirOrderWhileTheRouteChanges) {
  constexpr std::size_t kKeys = 13;
  constexpr std::size_t kSends = 600;
  for (unsigned seed = 0; seed < 100; ++seed) {
    std::mt19937 random(seed);
    std::vector<boost::asio::cancellation_signal> signals(kSends);
    std::vector<std::size_t> stored;
    std::map<std::size_t, SendResult> results;
    std::set<std::size_t> may_fail;
    SimCluster sim(3, 1);
    sim.environment.set_latency(2);
    for (const auto& broker : sim.brokers)
      broker->react([&](const protocol::Command& request) {
        if (!test_cluster::is_send(request)) return Reaction{};
        if (random() % 4 == 0) return test_cluster::busy();
        if (contains(request.body, "illegal")) return refusal(kMessageIllegal);
        for (std::size_t at = 0; (at = request.body.find("no=", at)) != std::string::npos; ++at)
          stored.push_back(std::stoul(request.body.substr(at + 3, 8)));
        return Reaction{.delay = static_cast<Millis>(random() % 100)};
      });
    sim.start({.linger = 5ms, .poll = 200ms});
    const std::vector<std::vector<std::size_t>> routes{{0}, {1}, {0, 2}, {1, 2}, {0, 1, 2}};
    for (std::size_t i = 0; i < kSends; ++i) {
      if (random() % 30 == 0) sim.name_server.set_route("T", sim.route_on(routes[random() % 5]));
      if (random() % 200 == 0) sim.publish("T", 0);
      const bool is_illegal = random() % 100 == 0;
      if (is_illegal) may_fail.insert(i);
      const auto record = [&results, i](error_code, const SendResult& end) { results[i] = end; };
      sim.producer->async_send({"T", is_illegal ? "illegal" : "no=" + std::to_string(i) + ";"},
                               with_key(i % kKeys),
                               bind_cancellation_slot(signals[i].slot(), record));
      if (const std::size_t back = random() % 300; back < std::min<std::size_t>(i, 30)) {
        may_fail.insert(i - back);
        signals[i - back].emit(boost::asio::cancellation_type::terminal);
      }
      sim.environment.run_for(static_cast<Millis>(random() % 20));
    }
    sim.publish("T", 1);
    finish(sim);
    ASSERT_EQ(results.size(), kSends);
    for (const auto& [i, result] : results) {
      ASSERT_TRUE(result.ok() || may_fail.contains(i)) << seed << ": " << result.error->text;
      ASSERT_TRUE(result.may_be_stored || std::ranges::count(stored, i) == result.ok()) << seed;
    }
    std::erase_if(stored, [&](std::size_t i) { return !results[i].ok(); });
    std::array<std::size_t, kKeys> latest{};
    for (const std::size_t i : stored) ASSERT_LE(std::exchange(latest[i % kKeys], i), i) << seed;
  }
}

TEST(Maintenance, DrainingEachBrokerInTurnFailsNothing) {
  Workload w(3);
  w.sim.start({.linger = 5ms});
  for (std::size_t i = 0; i < 3; ++i) {
    w.stream(1000, 2, 17);
    w.sim.broker(i).react(on_sends(refusal(kNoPermission)));
    w.after(20, [&w, i] { w.route({(i + 1) % 3, (i + 2) % 3}); });
    w.stream(2000, 2, 17);
    w.sim.broker(i).stop();
    w.stream(1000, 2, 17);
    w.sim.broker(i).react({});
    w.sim.broker(i).start();
    w.route({0, 1, 2});
  }
  EXPECT_EQ(w.failures(), "");
  EXPECT_EQ(w.out_of_order(17), 0);
  w.expect_true_results();
}

// [PR-71] The broker is back long before the timeout of 30 s.
TEST(Maintenance, ARestartOfEightSecondsUnderLoadFailsNothing) {
  Workload w(2, 4);
  w.sim.start({.linger = 5ms});
  w.sim.broker(1).slow_down(20);
  w.stream(1000, 1, 8);
  w.sim.broker(1).stop();
  w.sim.name_server.set_route("T", test_cluster::make_route({{"a", w.sim.broker(0).address()}}, 4));
  w.stream(8000, 5, 8);
  w.sim.broker(1).start();
  w.sim.publish("T", 4);
  EXPECT_EQ(w.failures(), "");
}

TEST(Maintenance, AddingQueuesDuringABurstFailsNothing) {
  Workload w;
  w.sim.environment.set_latency(10);
  w.sim.start({.linger = 5ms, .poll = 100ms});
  for (int i = 1; i < 4; ++i) w.after(150 * i, [&w, i] { w.sim.publish("T", 1 + i); });
  for (std::size_t i = 0; i < 20000; ++i) w.send(with_key(i % 101));
  EXPECT_EQ(w.failures(), "");
  EXPECT_EQ(w.out_of_order(101), 0);
  w.expect_true_results();
}

TEST(Maintenance, KeysLeaveAHungBrokerThatIsDroppedLater) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).freeze(true);
  w.after(6000, [&] { w.route({1}); });
  w.stream(25000, 50, 1);
  EXPECT_EQ(w.failures(1), "");  // the first one may be stored
}

// [PR-141]
TEST(Maintenance, KeysKeepTheirOrderAfterAnIdleTimeWithAHungNameServer) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.run(400000);
  w.sim.name_server.freeze(true);
  w.stream(500, 5, 5);
  EXPECT_TRUE(w.sim.send_sync(kMessage, with_key(0)).ok());
  w.stream(4000, 5, 5);
  EXPECT_EQ(w.failures(), "");
  EXPECT_EQ(w.out_of_order(5), 0);
}

// [PR-150] 3,000 messages a second, and a round trip of 70 ms.
TEST(Keys, ABusyOneKeepsUpAtADistantBrokerDespiteInvalidMessages) {
  Workload w;
  w.sim.environment.set_latency(35);
  w.start_warm({.async_timeout = 1s, .linger = 5ms});
  for (int i = 0; i < 100; ++i) {
    w.burst(90, with_key(0));
    w.sim.producer->async_send({"T", ""}, with_key(0), kIgnoreResult);
    w.run(30);
  }
  EXPECT_EQ(w.failures(), "");
}

// [PR-150] As from 64 threads. One after the other, they would take 3.3 s.
TEST(Keys, BlockingSendsToOneQueueShareARequest) {
  Workload w(1);
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).slow_down(50);
  int stored = 0;
  for (std::size_t key = 0; key < 64; ++key)
    w.sim.producer->submit({[&](const SendResult& result) { stored += result.ok(); }},
                           {.message = kMessage, .options = with_key(key), .blocks = true});
  w.run(110);
  EXPECT_EQ(stored, 64);
  finish(w.sim);
}

}  // namespace
}  // namespace sidestep::test
