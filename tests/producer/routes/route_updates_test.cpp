// Brokers and topics that come and go.
#include <gtest/gtest.h>

#include <map>

#include "test_cluster/request_reader.h"
#include "tests/producer/sim_cluster.h"
#include "tests/producer/steady_load.h"

namespace sidestep::test {
namespace {

const std::string kTemplate = core::kTemplateTopic;

/// Three brokers. The first two have the topic `T`; if `templated`, they have the template topic
/// instead.
struct ChangingRoutes {
  SimCluster sim{3, 1};
  std::map<std::string, int> stored;

  explicit ChangingRoutes(bool templated = false) {
    sim.name_server.remove_route("T");
    set_route(templated ? kTemplate : "T", {0, 1});
    sim.start();
  }
  void set_route(const std::string& topic, const std::vector<std::size_t>& brokers) {
    sim.name_server.set_route(topic, sim.route_on(brokers));
  }
  /// Sends `n` messages, one every `every` ms. Returns how many failed.
  int send(int n, Millis every = 0) {
    stored.clear();
    int failed = 0;
    for (int i = 0; i < n; ++i) {
      const SendResult result = sim.send();
      if (result.ok()) ++stored[result.queue.broker_name];
      failed += result.ok() ? 0 : 1;
      sim.environment.run_for(every);
    }
    return failed;
  }
};

using Shares = std::map<std::string, int>;

TEST(RouteUpdates, Report_ClientGo730_NoSendFailsWhileOneBrokerWorks) {
  ChangingRoutes fixture;
  ASSERT_EQ(fixture.send(10, 100), 0);
  fixture.sim.broker(0).stop();
  EXPECT_EQ(fixture.send(400, 100), 0) << "the route still names the dead broker";
  EXPECT_EQ(fixture.stored, (Shares{{"b", 400}}));
  fixture.sim.broker(0).start();
  EXPECT_EQ(fixture.send(150, 100), 0);
  EXPECT_GT(fixture.stored["a"], 20) << "the broker is used again within seconds";
}

TEST(RouteUpdates, Report_ClientGo730_ARefusedConnectCausesAnEarlyRouteQuery) {
  SimCluster sim;
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  const std::size_t before = sim.name_server.requests();
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).stop();
  EXPECT_FALSE(sim.send().ok());
  sim.environment.run_for(1500);
  EXPECT_GT(sim.name_server.requests(), before);
  const std::size_t early = sim.name_server.requests();
  const Millis began = sim.environment.now();
  for (int i = 0; i < 20; ++i)
    EXPECT_FALSE(sim.send({.topic = "T", .body = "x"}, {.timeout = 100ms}).ok());
  EXPECT_LE(sim.environment.now() - began, 2000);
  EXPECT_LE(sim.name_server.requests(), early + 2) << "not one route query for each send";
}

// [PR-15]
TEST(RouteUpdates, AnUnresponsiveConnectCausesAnEarlyRouteQuery) {
  SimCluster sim;
  sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::silence}, "host-a"));
  sim.environment.set_random_numbers({0});
  sim.start({.async_timeout = 3s});
  const SendResult result = sim.send();
  ASSERT_EQ(brokers_tried(result), "a b");
  sim.environment.run_for(10000);
  EXPECT_EQ(sim.name_server.requests(), 4U) << "once a second until the hedge succeeds [PR-130]";
}

TEST(RouteUpdates, Report_286_UsesANewBrokerOnceTheRouteNamesIt) {
  ChangingRoutes fixture;
  EXPECT_EQ(fixture.send(6), 0);
  fixture.sim.environment.run_for(31000);
  EXPECT_EQ(fixture.send(6), 0);
  EXPECT_FALSE(fixture.stored.contains("c"));
  fixture.set_route("T", {0, 1, 2});
  fixture.sim.environment.run_for(31000);
  EXPECT_EQ(fixture.send(6), 0);
  EXPECT_EQ(fixture.stored, (Shares{{"a", 2}, {"b", 2}, {"c", 2}}));
}

TEST(RouteUpdates, Report_2744_UsesOnlyTheBrokerThatCreatedTheTopic) {
  ChangingRoutes fixture(true);
  EXPECT_EQ(fixture.send(4), 0);
  EXPECT_EQ(fixture.stored, (Shares{{"a", 2}, {"b", 2}})) << "the template's brokers";
  EXPECT_EQ(fixture.sim.broker(0).stored().at(0).default_topic, kTemplate);
  fixture.set_route("T", {0});
  fixture.sim.environment.run_for(31000);
  EXPECT_EQ(fixture.send(4), 0);
  EXPECT_EQ(fixture.stored, (Shares{{"a", 4}}));
}

// [PR-17]
TEST(RouteUpdates, Report_6657_FollowsTheTemplateToOtherBrokers) {
  for (const bool by_poll : {true, false}) {
    ChangingRoutes fixture(true);
    EXPECT_EQ(fixture.send(4), 0);
    fixture.set_route(kTemplate, {2});
    for (const std::size_t i : {0U, 1U}) {
      if (by_poll)
        fixture.sim.broker(i).stop();
      else
        fixture.sim.broker(i).react(always(refusal(kTopicNotExist)));  // [ST-31]
    }
    if (by_poll) fixture.sim.environment.run_for(31000);
    EXPECT_EQ(fixture.send(4), 0) << "the template's old brokers must be forgotten";
    EXPECT_EQ(fixture.stored, (Shares{{"c", 4}}));
  }
}

// [PR-25]
TEST(RouteUpdates, KeyedSendsFollowTheTemplateToOtherBrokers) {
  ChangingRoutes fixture(true);
  const auto send_with_key = [&fixture] {
    return fixture.sim.send({.topic = "T", .body = "x"}, {.selector = producer::by_key("k")});
  };
  EXPECT_TRUE(send_with_key().ok());
  fixture.set_route(kTemplate, {2});
  fixture.sim.environment.run_for(31000);
  EXPECT_EQ(brokers_tried(send_with_key()), "c") << "after a poll";
  fixture.set_route(kTemplate, {0});
  fixture.sim.broker(2).react(always(refusal(kTopicNotExist)));
  EXPECT_EQ(fixture.send(1), 0);
  EXPECT_EQ(brokers_tried(send_with_key()), "a") << "after the route query of a plain send";
}

TEST(RouteUpdates, Report_2423_UsesAsManyQueuesAsTemplateAndProducerAllow) {
  for (const auto& [of_template, of_producer, expected] :
       {std::tuple{32, 4, 4}, std::tuple{8, 16, 8}}) {
    SimCluster sim(1, 1);
    sim.name_server.remove_route("T");
    sim.publish(kTemplate, of_template);
    sim.start({.default_queue_nums = of_producer});
    std::map<std::int32_t, int> queues;
    for (int i = 0; i < 64; ++i) ++queues[sim.send().queue.queue_id];
    EXPECT_EQ(queues.size(), static_cast<std::size_t>(expected));
  }
}

TEST(RouteUpdates, Report_3179_WithoutATemplateAnUnknownTopicIsNotPolled) {
  SimCluster sim;
  sim.start();
  const SendResult result = sim.send({.topic = "U", .body = "x"});
  EXPECT_EQ(result.error->kind, SendErrorKind::no_route);
  EXPECT_EQ(sim.name_server.requests(), 2U);
  sim.environment.run_for(300000);
  EXPECT_EQ(sim.name_server.requests(), 2U);
  sim.publish("U", 1);
  EXPECT_TRUE(sim.send({.topic = "U", .body = "x"}).ok())
      << "the next send looks the topic up again";
}

TEST(RouteUpdates, Report_8025_ReportsTheBrokersErrorForADeletedTopic) {
  ChangingRoutes fixture;
  EXPECT_EQ(fixture.send(2), 0);
  fixture.sim.name_server.remove_route("T");
  for (const std::size_t i : {0U, 1U}) fixture.sim.broker(i).react(always(refusal(kTopicNotExist)));
  const SendResult result = fixture.sim.send();
  EXPECT_EQ(result.error->kind, SendErrorKind::broker_error);
  EXPECT_EQ(result.error->code, kTopicNotExist);
  EXPECT_EQ(result.attempts.size(), 2U);
  fixture.set_route("T", {2});
  fixture.sim.environment.run_for(31000);
  EXPECT_EQ(fixture.send(3), 0) << "the topic was created again on another broker";
  EXPECT_EQ(fixture.stored, (Shares{{"c", 3}}));
}

// [PR-19]
TEST(RouteUpdates, Report_8025_SendsNoHeartbeatsToBrokersWithoutARoute) {
  ChangingRoutes fixture;
  EXPECT_EQ(fixture.send(4), 0);
  fixture.set_route("T", {2});
  fixture.sim.environment.run_for(31000);
  const std::size_t before = fixture.sim.broker(0).heartbeats();
  fixture.sim.environment.run_for(300000);
  EXPECT_EQ(fixture.sim.broker(0).heartbeats(), before);
  EXPECT_EQ(fixture.send(1), 0);
}

// [PR-18]
TEST(RouteUpdates, Report_8025_ForgetsATopicThatStaysDeleted) {
  ChangingRoutes fixture;
  EXPECT_EQ(fixture.send(2), 0);
  fixture.sim.name_server.remove_route("T");
  fixture.sim.environment.run_for(31000);
  const std::size_t early = fixture.sim.broker(0).heartbeats();
  fixture.sim.environment.run_for(31000);
  EXPECT_GT(fixture.sim.broker(0).heartbeats(), early)
      << "too early: a name server that was just started knows no topics either";
  fixture.sim.environment.run_for(60000);
  const std::size_t asked = fixture.sim.name_server.requests(),
                    heartbeats = fixture.sim.broker(0).heartbeats();
  fixture.sim.environment.run_for(300000);
  EXPECT_EQ(fixture.sim.name_server.requests(), asked);
  EXPECT_EQ(fixture.sim.broker(0).heartbeats(), heartbeats);
  EXPECT_EQ(fixture.sim.send().error->kind, SendErrorKind::no_route);
  fixture.set_route("T", {2});
  fixture.sim.environment.run_for(250);  // the producer remembers an unknown topic for so long
  EXPECT_EQ(fixture.send(3), 0) << "the topic was created again";
}

// [PR-18]
TEST(RouteUpdates, KeepsRoutesWhenANameServerRestarts) {
  ChangingRoutes fixture;
  EXPECT_EQ(fixture.send(2), 0);
  fixture.sim.name_server.remove_route("T");
  for (const std::size_t i : {0U, 1U}) fixture.sim.broker(i).react(always(refusal(kTopicNotExist)));
  EXPECT_EQ(fixture.send(8, 1100), 8) << "each send causes an early route query";
  for (const std::size_t i : {0U, 1U}) fixture.sim.broker(i).react({});
  EXPECT_EQ(fixture.send(2), 0);
}

// [PR-18]
TEST(RouteUpdates, Report_6657_ForgetsATopicWhoseTemplateWasDeleted) {
  ChangingRoutes fixture(true);
  EXPECT_TRUE(fixture.sim.send({.topic = "new", .body = "x"}).ok());
  fixture.sim.name_server.remove_route(kTemplate);
  fixture.sim.environment.run_for(60000);
  EXPECT_TRUE(fixture.sim.send({.topic = "new", .body = "x"}).ok())
      << "two route queries are not enough";
  fixture.sim.environment.run_for(60000);
  const SendResult result = fixture.sim.send({.topic = "new", .body = "x"});
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error->kind, SendErrorKind::no_route);
  EXPECT_EQ(result.attempts.size(), 0U);
  const std::size_t heartbeats =
      fixture.sim.broker(0).heartbeats() + fixture.sim.broker(1).heartbeats();
  const std::size_t asked = fixture.sim.name_server.requests();
  fixture.sim.environment.run_for(300000);
  EXPECT_EQ(fixture.sim.broker(0).heartbeats() + fixture.sim.broker(1).heartbeats(), heartbeats);
  EXPECT_EQ(fixture.sim.name_server.requests(), asked);
}

// [PR-19]
TEST(RouteUpdates, ForgetsTheBrokersOfATemplateThatCameTooLate) {
  ChangingRoutes fixture(true);
  fixture.set_route("U", {0, 1});
  // opens a connection to each broker
  EXPECT_TRUE(fixture.sim.send({.topic = "U", .body = "x"}).ok());
  EXPECT_TRUE(fixture.sim.send({.topic = "U", .body = "x"}).ok());
  fixture.set_route("U", {2});
  fixture.sim.environment.run_for(31000);
  fixture.sim.name_server.react(always({.delay = 300}));
  EXPECT_FALSE(fixture.sim.send({.topic = "new", .body = "x"}, {.timeout = 500ms}).ok())
      << "the template's route comes too late";
  fixture.sim.environment.run_for(1000);
  const std::size_t heartbeats =
      fixture.sim.broker(0).heartbeats() + fixture.sim.broker(1).heartbeats();
  fixture.sim.environment.run_for(60000);
  EXPECT_EQ(fixture.sim.broker(0).heartbeats() + fixture.sim.broker(1).heartbeats(), heartbeats);
}

TEST(RouteUpdates, ForgetsTheBrokersOfATemplateThatNoTopicUses) {
  ChangingRoutes fixture;
  fixture.set_route("TBW102", {0, 1, 2});
  EXPECT_TRUE(fixture.sim.send({.topic = "new", .body = "x"}).ok());
  fixture.set_route("new", {2});
  fixture.set_route("T", {2});
  fixture.sim.environment.run_for(31000);
  EXPECT_TRUE(fixture.sim.send({.topic = "new", .body = "x"}).ok());
  const std::size_t heartbeats =
      fixture.sim.broker(0).heartbeats() + fixture.sim.broker(1).heartbeats();
  fixture.sim.environment.run_for(300000);
  EXPECT_EQ(fixture.sim.broker(0).heartbeats() + fixture.sim.broker(1).heartbeats(), heartbeats);
}

TEST(RouteUpdates, TheNextAttemptUsesARouteThatChangedDuringTheSend) {
  std::optional<SendResult> outcome;
  ChangingRoutes fixture;
  for (const std::size_t i : {0U, 1U}) fixture.sim.broker(i).freeze(true);
  fixture.sim.producer->async_send(
      {.topic = "T", .body = "x"}, {.timeout = 60s},
      [&outcome](error_code, SendResult r) { outcome = std::move(r); });
  fixture.sim.environment.run_for(10000);
  fixture.set_route("T", {2});
  fixture.sim.environment.run_for(40000);
  ASSERT_TRUE(outcome);
  ASSERT_TRUE(outcome->ok());
  EXPECT_EQ(outcome->queue.broker_name, "c");
}

// [ST-30]
TEST(RouteUpdates, SilenceAsksForTheNewMaster) {
  for (const producer::SendOptions& options :
       {producer::SendOptions{}, producer::SendOptions{.selector = producer::by_key("k")}}) {
    SimCluster sim(1, 4);
    test_cluster::Broker master(sim.environment, "a", {"other-host", 10911});
    const Millis began = sim.environment.now();
    sim.environment.at(began + 2000, [&] { sim.broker(0).freeze(true); });
    sim.environment.at(began + 3900, [&] {
      sim.name_server.set_route("T", test_cluster::make_route({{"a", master.address()}}, 4));
    });
    sim.start();
    const Results results = send_at_intervals(sim, 30, 500, options);
    EXPECT_EQ(count_failed({results.begin() + 10, results.end()}), 0) << "from 5 s on";
  }
}

// [ST-31]
TEST(RouteUpdates, ANewMasterGetsTheMessageThatTheOldOneRefuses) {
  for (const std::int32_t code : {kSystemBusy, kServiceNotAvailable}) {
    SimCluster sim(1, 1);
    test_cluster::Broker master(sim.environment, "a", {"other-host", 10911});
    sim.start();
    ASSERT_TRUE(sim.send().ok());
    sim.environment.run_for(1000);
    sim.broker(0).react(on_sends(refusal(code)));
    sim.name_server.set_route("T", test_cluster::make_route({{"a", master.address()}}, 1));
    const SendResult result = sim.send();
    ASSERT_TRUE(result.ok()) << code;
    EXPECT_EQ(result.attempts.size(), 2U);
    EXPECT_EQ(master.stored().size(), 1U);
  }
}

// [ST-31]
TEST(RouteUpdates, ATopicMayLoseQueues) {
  for (const std::int32_t code : {kInvalidParameter, kSystemError}) {
    for (const std::size_t brokers : {1U, 2U, 3U}) {
      SimCluster sim(brokers, 8);
      sim.start();
      ASSERT_EQ(sim.burst(5), 5);
      sim.publish("T", 2);
      for (const auto& broker : sim.brokers)
        broker->react([code](const protocol::Command& request) {
          const auto message = test_cluster::read_send_request(request);
          const bool is_gone = message && message->queue_id >= 2;
          return is_gone ? refusal(code) : Reaction{};
        });
      for (int i = 0; i < 40; ++i)
        EXPECT_TRUE(sim.send().ok()) << code << ", " << brokers << " brokers, message " << i;
      sim.publish("T", 8);
      sim.environment.run_for(31000);
      sim.publish("T", 2);
      EXPECT_EQ(sim.burst(100), 100) << brokers << " brokers";
    }
  }
}

// [PR-18]
TEST(RouteUpdates, AShortPollOutlastsTheRestartOfANameServer) {
  SimCluster sim;
  sim.start({.poll = 2s});
  sim.warm_up();
  sim.name_server.remove_route("T");
  EXPECT_EQ(count_stored(*sim.stream(590, 100)), 590);
  sim.environment.run_for(6000);
  EXPECT_FALSE(sim.send().ok()) << "now the topic counts as deleted";
}

}  // namespace
}  // namespace sidestep::test
