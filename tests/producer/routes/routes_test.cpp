// Looks up routes and keeps them up to date.
#include <gtest/gtest.h>

#include <set>

#include <map>
#include "strict.h"
#include "test_cluster/request_reader.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

/// The topic that a route request names.
std::string topic_of(const protocol::Command& request) {
  return test_cluster::read_route_request(request)->topic;
}

/// Sends `sends` messages, and returns the brokers that stored them.
std::set<std::string> brokers_of(SimCluster& sim, int sends, const std::string& topic = "T") {
  std::set<std::string> names;
  for (int i = 0; i < sends; ++i) {
    const SendResult result = sim.send({.topic = topic, .body = "x"});
    EXPECT_TRUE(result.ok()) << (result.error ? result.error->text : "");
    names.insert(result.queue.broker_name);
  }
  return names;
}

// [PR-14]
TEST(Routes, SimultaneousSendsShareOneRouteQuery) {
  SimCluster sim;
  sim.environment.set_latency(5);
  sim.start();
  int stored = 0;
  for (int i = 0; i < 20; ++i)
    sim.producer->async_send(
        {.topic = "T", .body = "x"}, {},
        [&stored](error_code, const SendResult& r) { stored += r.ok() ? 1 : 0; });
  for (int i = 0; i < 5; ++i)
    sim.producer->async_send(
        {.topic = "T", .body = "x"}, {.selector = producer::by_key("k")},
        [&stored](error_code, const SendResult& r) { stored += r.ok() ? 1 : 0; });
  sim.environment.run_for(100);
  EXPECT_EQ(stored, 25);
  EXPECT_EQ(sim.name_server.requests(), 1U);
}

// [PR-15]
TEST(Routes, PollsAKnownTopicEveryThirtySeconds) {
  SimCluster sim;
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  sim.environment.run_for(29999);
  EXPECT_EQ(sim.name_server.requests(), 1U);
  sim.environment.run_for(1);
  EXPECT_EQ(sim.name_server.requests(), 2U);
  sim.environment.run_for(300000);
  EXPECT_EQ(sim.name_server.requests(), 12U);
}

// [PR-15]
TEST(Routes, RefreshesEarlyAtMostOnceASecond) {
  SimCluster sim;
  // A broker that declines 8 messages in a row would be isolated, and get no more of them [ST-4].
  sim.broker(0).react([count = 0](const protocol::Command&) mutable {
    if (++count % 7 == 0) return Reaction{};
    return refusal(kNoPermission);
  });
  sim.start();
  for (int i = 0; i < 100; ++i) {
    EXPECT_TRUE(sim.send().ok())
        << "broker b stores the message, so no send waits for a route query";
    sim.environment.run_for(100);
  }
  EXPECT_GE(sim.name_server.requests(), 10U);
  EXPECT_LE(sim.name_server.requests(), 12U);
}

// [RT-9]
TEST(Routes, Report_ClientCpp222_KeepsAGoodRouteAfterAnyInvalidResponse) {
  SimCluster sim;
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  using Kind = Reaction::Kind;
  for (const Reaction& bad : {refusal(kTopicNotExist), refusal(kSystemError), refusal(kSuccess),
                              Reaction{.kind = Kind::silence}, Reaction{.kind = Kind::close},
                              Reaction{.kind = Kind::garbage}, Reaction{.kind = Kind::half}}) {
    sim.name_server.react([bad](const protocol::Command&) { return bad; });
    const std::size_t before = sim.name_server.requests();
    sim.environment.run_for(70000);
    EXPECT_GE(sim.name_server.requests(), before + 2) << "the name server is asked again";
    EXPECT_EQ(brokers_of(sim, 4).size(), 2U);
  }
  sim.name_server.stop();
  sim.environment.run_for(70000);
  EXPECT_EQ(brokers_of(sim, 4).size(), 2U);
  sim.name_server.start();
  sim.name_server.react({});
  sim.name_server.set_route("T", sim.route_on({1}));
  sim.environment.run_for(31000);
  EXPECT_EQ(brokers_of(sim, 4), std::set<std::string>{"b"});
}

TEST(Routes, IgnoresInvalidRouteData) {
  SimCluster sim;
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  RouteData bad = sim.route_on({0});
  bad.queue_datas->at(0).broker_name.reset();
  sim.name_server.set_route("T", bad);
  sim.environment.run_for(31000);
  EXPECT_EQ(brokers_of(sim, 4).size(), 2U);
  sim.name_server.set_route("U", bad);
  const SendResult first = sim.send({.topic = "U", .body = "x"});
  EXPECT_EQ(first.error->kind, SendErrorKind::bad_route);
  EXPECT_NE(first.error->part, "");
}

// [PR-16]
TEST(Routes, AFailingRouteQueryDoesNotDelayOtherTopics) {
  SimCluster sim;
  sim.publish("U", 1);
  std::size_t polls = 0;
  sim.name_server.react([&polls](const protocol::Command& request) {
    polls += topic_of(request) == "T" ? 1 : 0;
    return Reaction{.kind = topic_of(request) == "U" && polls > 0 ? Reaction::Kind::silence
                                                                  : Reaction::Kind::serve};
  });
  sim.start();
  ASSERT_TRUE(sim.send({.topic = "U", .body = "x"}).ok());
  ASSERT_TRUE(sim.send().ok());
  sim.environment.run_for(300500);
  EXPECT_EQ(polls, 11U);
  EXPECT_EQ(brokers_of(sim, 4, "U").size(), 2U);
}

// [RT-6]
TEST(Routes, KeepsTheCursorIfTheQueuesStayTheSame) {
  SimCluster sim(2, 2);
  sim.start({.poll = 10ms});
  std::vector<MessageQueue> taken;
  for (int i = 0; i < 8; ++i) {
    taken.push_back(sim.send().queue);
    sim.environment.run_for(25);
  }
  for (std::size_t i = 0; i < 4; ++i) EXPECT_EQ(taken[i], taken[i + 4]);
  EXPECT_EQ(std::set<MessageQueue>(taken.begin(), taken.end()).size(), 4U);
}

TEST(Routes, Report_1377_LeavesABrokerThatLosesWritePermission) {
  std::size_t refused = 0;  // outlives the cluster, which may still ask broker a while it ends
  SimCluster sim;
  sim.start();
  ASSERT_EQ(brokers_of(sim, 2).size(), 2U);
  RouteData route = sim.route_on({0, 1});
  route.queue_datas->at(0).perm = 4;
  sim.name_server.set_route("T", route);
  sim.broker(0).react([&refused](const protocol::Command& request) {
    refused += request.oneway ? 0 : 1;
    return refusal(kNoPermission);
  });
  for (int i = 0; i < 40; ++i) {
    EXPECT_EQ(brokers_of(sim, 1), std::set<std::string>{"b"});
    sim.environment.run_for(100);
  }
  EXPECT_LE(refused, 10U) << "only the sends within one second";
  EXPECT_GE(refused, 1U);
}

TEST(Routes, Report_3003_SendsNothingToABrokerWithoutAMaster) {
  SimCluster sim;
  RouteData route = sim.route_on({0, 1});
  route.broker_datas->at(0).broker_addrs = {{1, "host-a:10911"}};
  sim.name_server.set_route("T", route);
  sim.start();
  EXPECT_EQ(brokers_of(sim, 6), std::set<std::string>{"b"});
  route.broker_datas->at(1).broker_addrs = {{1, "host-b:10911"}};
  sim.name_server.set_route("U", route);
  EXPECT_EQ(sim.send({.topic = "U", .body = "x"}).error->kind, SendErrorKind::no_route);
}

TEST(Routes, TreatsAnInvalidAddressAsMissing) {
  SimCluster sim;
  RouteData route = sim.route_on({0, 1});
  route.broker_datas->at(0).broker_addrs = {{0, "no port"}};
  sim.name_server.set_route("T", route);
  sim.start();
  EXPECT_EQ(brokers_of(sim, 6), std::set<std::string>{"b"});
  const SendResult named = sim.send({.topic = "T", .body = "x"}, {.queue = MessageQueue{"a", 0}});
  EXPECT_EQ(named.error->kind, SendErrorKind::no_address);
  EXPECT_EQ(named.error->text,
            "the route has an invalid master address, 'no port': expected host:port, but the port "
            "is missing: broker a");
}

// [PR-49]
TEST(Routes, AllSendsThatWaitForATopicShareOneQueueList) {
  for (const char* topic : {"T", "new"}) {
    SimCluster sim;
    sim.environment.set_latency(10);
    sim.publish("TBW102", 2);
    int routes = 0;
    sim.environment.on_step = [&routes](const strict::Strategy&, const Step& step) {
      routes += step.query != Query::none ? 1 : 0;
    };
    sim.start();
    int stored = 0;
    for (int i = 0; i < 1000; ++i)
      sim.producer->async_send(
          {.topic = topic, .body = "x"}, {},
          [&stored](error_code, const SendResult& result) { stored += result.ok() ? 1 : 0; });
    sim.environment.run_for(1000);
    EXPECT_EQ(stored, 1000) << topic;
    EXPECT_LE(routes, 5) << topic;
    sim.producer.reset();
    sim.environment.run_for(1000);
  }
}

// [PR-43]
TEST(Routes, SendsWithAKeyKeepTheirOrderWhileTheTemplateIsLookedUp) {
  SimCluster sim(1, 1);
  sim.environment.set_latency(10);
  sim.publish("TBW102", 1);
  sim.start();
  std::string sent, stored;
  for (char body = 'a'; body <= 'z'; ++body) {
    sent += body;
    sim.producer->async_send({.topic = "new", .body = {body}}, {.selector = producer::by_key("k")},
                             kIgnoreResult);
    sim.environment.run_for(7);
  }
  sim.environment.run_for(1000);
  for (const auto& message : sim.broker(0).stored()) stored += message.body;
  EXPECT_EQ(stored, sent);
}

// [QL-15] [PR-29]
TEST(Routes, ABadEntryOfAnOrderConfigurationCostsOnlyItsOwnBroker) {
  SimCluster sim(3, 1);
  RouteData route = sim.route_on({0, 1, 2});
  route.order_topic_conf = "a:1;b;c:1";
  sim.name_server.set_route("T", route);
  sim.start();
  std::map<std::string, int> shares;
  for (int i = 0; i < 6; ++i) ++shares[sim.send().queue.broker_name];
  EXPECT_EQ(shares, (std::map<std::string, int>{{"a", 3}, {"c", 3}}));
  for (const auto& broker : sim.brokers) broker->react(on_sends(refusal(kMessageIllegal)));
  const std::string text = sim.send().error->text;
  EXPECT_EQ(text,
            "refused on purpose; the topic's order configuration has invalid entries, which get no "
            "messages: orderTopicConf[1]");
}

// [ST-13]
TEST(Routes, ABurstUsesAllQueuesEvenly) {
  SimCluster sim(2, 4);
  // all random numbers are 0, so separate cursors would all begin at the same queue
  sim.environment.set_random_numbers({});
  sim.start();
  EXPECT_EQ(sim.burst(80), 80);
  std::map<MessageQueue, int> shares;
  for (const auto& broker : sim.brokers)
    for (const protocol::SendRequest& request : broker->stored())
      ++shares[{broker->name(), request.queue_id}];
  EXPECT_EQ(shares.size(), 8U);
  for (const auto& [queue, count] : shares)
    EXPECT_EQ(count, 10) << queue.broker_name << "/" << queue.queue_id;
  for (int i = 0; i < 80; ++i) ++shares[sim.send().queue];
  EXPECT_EQ(sim.producer->counters().sent, 160U);
  for (const auto& [queue, count] : shares) EXPECT_EQ(count, 20) << "also one at a time";
}

}  // namespace
}  // namespace sidestep::test
