// Outages in which the route changes as it does on real servers: a controller replaces a frozen
// master, a name server drops a crashed broker, and a restarted name server knows no topics yet.
#include <gtest/gtest.h>

#include <algorithm>

#include "protocol/batch.h"
#include "test_cluster/request_reader.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test::failover {
namespace {

const producer::Message kMessage{.topic = "T", .body = "x"};

// ---- A frozen master [PR-130] ----

TEST(FrozenMaster, SendsNoticeItsReplacementAtAnyLoad) {
  const std::tuple<int, Millis, milliseconds> loads[] = {
      {3000, 5, 0ms}, {300, 50, 5ms}, {1, 15000, 0ms}};
  for (const auto& [count, gap, linger] : loads) {
    SimCluster sim(1, 4);
    test_cluster::Broker successor(sim.environment, "a", {"successor", 10911});
    sim.start({.linger = linger});
    sim.warm_up();
    sim.publish("Idle", 1);
    ASSERT_TRUE(sim.send({.topic = "Idle", .body = "x"}).ok());
    sim.broker(0).freeze(true);
    sim.environment.at(sim.environment.now() + 12000, [&] {
      sim.name_server.set_route("T", test_cluster::make_route({{"a", successor.address()}}, 4));
    });
    EXPECT_EQ(count_stored(*sim.stream(count, gap)), count);
    sim.environment.run_for(10000);
    EXPECT_LE(sim.name_server.requests(), 2U + 14U) << "one a second, and only while requests hang";
  }
}

TEST(FrozenMaster, JavasRulesWaitForTheNextPoll) {
  SimCluster sim(1, 4);
  sim.start({.rule = producer::ModernRule{}});
  sim.warm_up();
  sim.broker(0).freeze(true);
  sim.stream(100, 100);
  EXPECT_EQ(sim.name_server.requests(), 1U);
}

// ---- A name server that restarts [PR-72] ----

TEST(NameServerOutage, AsyncSendsWaitUntilBrokersRegister) {
  const producer::SendOptions all_options[] = {
      {}, {.queue = {{"a", 0}}}, {.selector = producer::by_key("k")}};
  for (const producer::SendOptions& options : all_options) {
    for (const std::string topic : {"T", core::kTemplateTopic}) {
      std::vector<std::string> log;
      SimCluster sim;
      sim.name_server.stop();
      sim.name_server.remove_route("T");
      sim.start({.log = [&log](const auto& record) { log.push_back(record.text); }});
      const auto early = sim.stream(1, 10, kMessage, options);
      ASSERT_EQ(log.size(), 1U);
      EXPECT_NE(log[0].find("names:9876: connection refused"), std::string::npos);
      sim.environment.run_for(5000);
      sim.name_server.start();
      const auto late = sim.stream(200, 50, kMessage, options);
      EXPECT_EQ(log.size(), 1U) << "the query does not succeed yet";
      sim.publish(topic, 2);
      sim.environment.run_for(1100);
      EXPECT_EQ(count_stored(*early) + count_stored(*late), 201);
      EXPECT_LT(sim.name_server.requests(), 30U);
    }
  }
}

TEST(NameServerOutage, OnlyAsyncSendsOfStrictWait) {
  for (const Reaction::Kind kind : {Reaction::Kind::silence, Reaction::Kind::close}) {
    SimCluster sim;
    sim.name_server.react([kind](auto&) { return Reaction{.kind = kind}; });
    sim.start();
    const auto results = sim.stream(1, 5000);
    EXPECT_LE(sim.send_sync().time.total, 3s);
    sim.environment.run_for(25000);
    EXPECT_EQ(results->at(0).error.value().kind, SendErrorKind::no_name_server);
    EXPECT_EQ(results->at(0).time.total, 29s);
    sim.start({.async_timeout = 30s, .rule = producer::ModernRule{}});
    EXPECT_LE(sim.send().time.total, 3s);
  }
}

TEST(NameServerOutage, AnUnknownTopicWaitsOnlyForAMinute) {
  SimCluster sim;
  sim.name_server.stop();
  sim.start();
  EXPECT_EQ(sim.send_sync().time.total, 0ms);
  sim.name_server.start();
  sim.environment.run_for(50000);
  for (const milliseconds wait : {10s, 0s}) {
    const SendResult result = sim.send({.topic = "Typo", .body = "x"});
    EXPECT_EQ(result.error.value().kind, SendErrorKind::no_route);
    EXPECT_EQ(std::chrono::floor<std::chrono::seconds>(result.time.total), wait);
  }
}

TEST(NameServerOutage, SendsToANamedQueueKeepTheirOrder) {
  SimCluster sim;
  sim.name_server.stop();
  sim.publish("U", 1);
  sim.start({.linger = 5ms});
  sim.stream(1, 2000, {.topic = "T", .body = "first"}, {.queue = {{"b", 1}}});
  sim.name_server.start();
  ASSERT_TRUE(sim.send({.topic = "U", .body = "x"}).ok());  // its route has the master of b
  EXPECT_EQ(sim.send(kMessage, {.queue = {{"b", 1}}}).queue_offset, 1);
}

// ---- A broker that leaves the route [PR-25] ----

/// The brokers a and b have one queue each. The keys "1" and "3" belong to b.
struct TwoQueues : SimCluster {
  explicit TwoQueues(milliseconds linger) : SimCluster(2, 1) {
    environment.set_latency(1);
    start({.linger = linger});
    warm_up();
  }
  void crash() {
    broker(1).stop();
    environment.run_for(10);
    drop_after(2000);
  }
  void drop_after(Millis delay) {
    environment.at(environment.now() + delay, [this] { name_server.set_route("T", route); });
  }

  RouteData route = route_on({0});
  const producer::SendOptions keyed{.selector = producer::by_key("1")};
};

TEST(LostQueue, SendsFollowTheirKeyInOrder) {
  for (const milliseconds linger : {0ms, 50ms}) {
    TwoQueues sim(linger);
    sim.crash();
    std::vector<int> sent, stored;
    for (int i = 0; i < 500; ++i) {
      sent.push_back(i);
      sim.stream(1, 10, {.topic = "T", .body = std::to_string(i)},
                 {.selector = producer::by_key(i < 100 ? "1" : "3")});
    }
    sim.environment.run_for(100);
    for (const protocol::SendRequest& request : std::span(sim.broker(0).stored()).subspan(1)) {
      if (!request.batch) {
        stored.push_back(std::stoi(request.body));
        continue;
      }
      const auto batch = test_cluster::read_batch(request.body);
      for (const auto& message : *batch) stored.push_back(std::stoi(message.body));
    }
    EXPECT_EQ(stored, sent);
    EXPECT_EQ(sim.producer->counters().sent, 502U);
  }
}

TEST(LostQueue, ASendKeepsItsDeadline) {
  TwoQueues sim(0ms);
  sim.crash();
  sim.broker(0).freeze(true);
  const SendResult result = sim.send(kMessage, sim.keyed);
  EXPECT_EQ(brokers_tried(result), "a");
  EXPECT_EQ(result.time.total, 30s);
}

TEST(LostQueue, NamedQueuesStayEvenInABatchWithKeys) {
  TwoQueues sim(50ms);
  sim.crash();
  const auto named = sim.stream(2, 0, kMessage, {.queue = {{"b", 0}}});
  const auto selected =
      sim.stream(2, 0, kMessage, {.selector = [](auto queues) { return queues.size() - 1; }});
  EXPECT_EQ(sim.send(kMessage, sim.keyed).queue.broker_name, "a");
  sim.broker(1).start();
  sim.publish("T", 1);
  sim.environment.run_for(3000);
  EXPECT_EQ(count_stored(*named) + count_stored(*selected), 4);
  EXPECT_EQ(sim.broker(1).count(), 1U + 4U);
}

TEST(LostQueue, OrderedTopicsAndBlockingSendsStay) {
  for (const bool is_ordered : {false, true}) {
    TwoQueues sim(0ms);
    if (is_ordered) sim.route.order_topic_conf = "a:1";
    sim.crash();
    const producer::SendOptions options{.timeout = 10s, .selector = sim.keyed.selector};
    EXPECT_FALSE(
        (is_ordered ? sim.send(kMessage, options) : sim.send_sync(kMessage, options)).ok());
    EXPECT_EQ(sim.broker(0).count(), 1U);
  }
}

TEST(LostQueue, ASendThatMayBeStoredEndsInsteadOfMoving) {
  for (const milliseconds linger : {0ms, 50ms}) {
    TwoQueues sim(linger);
    sim.broker(1).freeze(true);
    const auto results = sim.stream(2, 0, kMessage, sim.keyed);
    sim.environment.run_for(100);
    sim.crash();
    sim.environment.run_for(4000);
    ASSERT_EQ(results->size(), 2U);
    for (const SendResult& result : *results) {
      EXPECT_TRUE(result.may_be_stored);
      EXPECT_EQ(result.messages.at(0).body, "x");
    }
    EXPECT_EQ(sim.broker(0).count(), 1U);
  }
}

TEST(LostQueue, TheOldConnectDoesNotReachTheNewAttempt) {
  SimCluster sim(2, 1);
  sim.environment.inject([](IoStep step, std::size_t, const Address& to) {
    return step == IoStep::connect && to.host == "host-b" ? IoFault{IoFault::Kind::late, 1500}
                                                          : IoFault{};
  });
  sim.broker(0).slow_down(900);
  sim.start();
  const auto results = sim.stream(1, 10, kMessage, {.selector = producer::by_key("1")});
  sim.name_server.set_route("T", sim.route_on({0}));
  sim.environment.run_for(3000);
  EXPECT_EQ(results->at(0).queue.broker_name, "a");
  EXPECT_EQ(sim.broker(1).count(), 0U);
}

TEST(LostQueue, ASendDoesNotFollowALaterOneOfItsKey) {
  TwoQueues sim(5ms);
  sim.crash();
  sim.publish("T", 2);  // the key moves to a, although its queue on b remains for 2 s
  const auto overtaken = sim.stream(1, 1500, kMessage, sim.keyed);
  EXPECT_EQ(sim.send(kMessage, sim.keyed).queue.broker_name, "a");
  sim.environment.run_for(3000);
  EXPECT_EQ(overtaken->at(0).error.value().kind, SendErrorKind::no_route);
}

TEST(LostQueue, ASplitBatchDoesNotReturnToIt) {
  TwoQueues sim(5ms);
  sim.broker(1).react(always(delayed(2500, refusal(kMessageIllegal))));
  sim.route = sim.route_on({0, 1});
  sim.route.queue_datas->at(1).perm &= ~kWritable;  // b keeps its address, but loses its queue
  sim.drop_after(0);
  const auto results = sim.stream(2, 0, kMessage, sim.keyed);
  sim.environment.run_for(3000);
  EXPECT_EQ(results->at(1).error.value().kind, SendErrorKind::no_route);
  EXPECT_NE(results->at(1).error->text.find("has left the route"), std::string::npos);
}

TEST(LostQueue, ARequestInFlightGetsItsResponseFirst) {
  const std::tuple<Reaction, milliseconds, std::string> cases[] = {
      {{.delay = 3000}, 5ms, "b"},
      {test_cluster::busy(3000), 0ms, "a"},
      {test_cluster::busy(3000), 5ms, ""}};  // it fails: later sends may have gone ahead
  for (const auto& [reaction, linger, stored_on] : cases) {
    TwoQueues sim(linger);
    sim.broker(1).react([same = reaction](auto&) { return same; });
    sim.drop_after(0);
    const SendResult result = sim.send(kMessage, sim.keyed);
    EXPECT_EQ(result.queue.broker_name, stored_on);
    EXPECT_LT(result.time.total, 4s);
  }
}

}  // namespace
}  // namespace sidestep::test::failover
