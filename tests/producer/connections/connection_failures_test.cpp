// How failing connections affect sends, and which brokers are avoided.
#include <gtest/gtest.h>

#include <set>

#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

using core::AttemptOutcome;

TEST(ConnectionFailures, FirstSendOpensTheConnections) {
  WatchedCluster fixture;
  fixture.sim.environment.run_for(100000);
  EXPECT_TRUE(fixture.connects.empty());
  ASSERT_TRUE(fixture.send().ok());
  ASSERT_EQ(fixture.connects.size(), 2U);
  EXPECT_EQ(fixture.connects[0], fixture.sim.name_server.address());
}

TEST(ConnectionFailures, Report_3929_RetriesAtOnceIfTheConnectionCloses) {
  WatchedCluster fixture;
  fixture.broker(0).react(always({.kind = Reaction::Kind::close, .delay = 20}));
  fixture.broker(1).react(always({.kind = Reaction::Kind::serve}));
  int retried = 0;
  for (int i = 0; i < 2; ++i) {
    const SendResult result = fixture.send();
    ASSERT_TRUE(result.ok());
    EXPECT_LE(result.time.total, 20ms);
    retried += result.attempts.size() == 2 ? 1 : 0;
  }
  EXPECT_EQ(retried, 1);
  EXPECT_EQ(fixture.fault_table.avoided(), std::set<std::string>{"a"})
      << "a fresh connection was closed, so the broker is at fault";
}

TEST(ConnectionFailures, Report_10289_AnIdleCloseIsolatesNoBroker) {
  WatchedCluster fixture;
  fixture.sim.warm_up();
  for (std::size_t i = 0; i < 2; ++i) {
    fixture.broker(i).stop();
    fixture.broker(i).start();
  }
  fixture.sim.environment.run_for(10);
  for (int i = 0; i < 4; ++i) {
    const SendResult result = fixture.send();
    EXPECT_TRUE(result.ok());
    EXPECT_EQ(result.attempts.size(), 1U)
        << "the producer has noticed the closed connection, and opens a new one";
  }
  // If the broker closes the used connection during a send, the attempt fails, but that still says
  // nothing about the broker.
  fixture.broker(0).react([n = 0](const protocol::Command&) mutable {
    return Reaction{.kind = n++ == 0 ? Reaction::Kind::close : Reaction::Kind::serve};
  });
  int lost = 0;
  for (int i = 0; i < 4; ++i) {
    const SendResult result = fixture.send();
    EXPECT_TRUE(result.ok());
    for (const auto& attempt : result.attempts)
      lost += attempt.outcome == AttemptOutcome::closed_reused ? 1 : 0;
  }
  EXPECT_EQ(lost, 1);
  EXPECT_TRUE(fixture.fault_table.avoided().empty());
}

TEST(ConnectionFailures, ReconnectsToABrokerThatAskedItToGoAway) {
  std::vector<std::optional<SendResult>> outcomes(2);
  WatchedCluster fixture;
  fixture.sim.warm_up();
  // The first request waits for its response on the connection that the second one's response
  // drains.
  fixture.broker(0).react([n = 0](const protocol::Command&) mutable {
    ++n;
    if (n == 1) return Reaction{.delay = 50};
    if (n == 2) return refusal(kGoAway);
    return Reaction{};
  });
  const std::size_t before = fixture.connects.size();
  for (auto& outcome : outcomes)
    fixture.sim.producer->async_send(
        {.topic = "T", .body = "x"}, {.queue = {"a", 0}},
        [&outcome](error_code, SendResult r) { outcome = std::move(r); });
  fixture.sim.environment.run_for(10);
  EXPECT_FALSE(outcomes[0]) << "requests that are pending on the old connection may end";
  ASSERT_TRUE(outcomes[1]);
  EXPECT_TRUE(outcomes[1]->ok());
  EXPECT_EQ(outcomes[1]->attempts.size(), 2U);
  EXPECT_TRUE(fixture.sim.send({.topic = "T", .body = "x"}, {.queue = MessageQueue{"a", 0}}).ok());
  EXPECT_EQ(fixture.connects.size(), before + 1);
  fixture.sim.environment.run_for(100);
  ASSERT_TRUE(outcomes[0]);
  EXPECT_TRUE(outcomes[0]->ok());
}

// [ST-23] [ST-34]
TEST(ConnectionFailures, Report_85_ALateResponseCountsForItsOwnAttempt) {
  std::vector<std::int32_t> ids;
  WatchedCluster fixture;
  fixture.sim.warm_up();
  for (std::size_t i = 0; i < 2; ++i) {
    fixture.broker(i).react([&ids](const protocol::Command& request) {
      if (test_cluster::is_send(request)) ids.push_back(request.opaque);
      // the first response arrives during the second attempt
      return Reaction{.delay = ids.size() == 1 ? 1500 : 700};
    });
  }
  const SendResult result = fixture.send();
  ASSERT_TRUE(result.ok());
  ASSERT_EQ(result.attempts.size(), 2U);
  EXPECT_EQ(result.time.total, 1500ms);
  EXPECT_EQ(result.queue, result.attempts[0].queue);
  EXPECT_EQ(std::set<std::int32_t>(ids.begin(), ids.end()).size(), 2U);
  EXPECT_EQ(result.attempts[0].outcome, AttemptOutcome::response);
  EXPECT_EQ(result.attempts[1].outcome, AttemptOutcome::cancelled);
  fixture.sim.environment.run_for(5000);
  EXPECT_TRUE(fixture.send().ok());
}

TEST(ConnectionFailures, Report_6784_ErrorNamesTheOtherProtocol) {
  SimEnvironment environment;
  std::vector<std::unique_ptr<producer::Stream>> streams;
  const auto listener =
      environment.listen({"web", 80}, [&](std::unique_ptr<producer::Stream> stream) {
        stream->write({std::make_shared<const std::string>("HTTP/1.1 400 Bad Request\r\n\r\n")},
                      [](auto) {});
        streams.push_back(std::move(stream));
      });
  test_cluster::NameServer names(environment, {"names", 9876});
  names.set_route("T", test_cluster::make_route({{"a", {"web", 80}}}, 1));
  producer::Settings settings;
  settings.name_servers = "names:9876";
  settings.async_retries = 0;
  producer::Producer producer(environment, settings);
  producer.start();
  std::optional<SendResult> outcome;
  producer.async_send({.topic = "T", .body = "x"}, {},
                      [&outcome](error_code, SendResult r) { outcome = std::move(r); });
  environment.run_for(5000);
  ASSERT_TRUE(outcome && outcome->error);
  EXPECT_EQ(outcome->error->kind, SendErrorKind::connection_lost);
  EXPECT_NE(outcome->error->text.find("HTTP"), std::string::npos) << outcome->error->text;
  EXPECT_NE(outcome->error->text.find("broker a at web:80"), std::string::npos)
      << outcome->error->text;
  producer.async_shutdown([] {});
  environment.run_for(1000);
}

TEST(ConnectionFailures, Report_2240_ErrorNamesTheBrokerAndItsAddress) {
  WatchedCluster fixture;
  for (std::size_t i = 0; i < 2; ++i) fixture.broker(i).stop();
  const SendResult refused = fixture.send();
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(refused.error->kind, SendErrorKind::connect_failed);
  const std::string last = refused.attempts.back().queue.broker_name;
  EXPECT_EQ(refused.error->text,
            "connection refused: broker " + last + " at host-" + last + ":10911");
  for (std::size_t i = 0; i < 2; ++i) {
    fixture.broker(i).start();
    fixture.broker(i).freeze(true);
  }
  const SendResult silent = fixture.send();
  EXPECT_EQ(silent.error->kind, SendErrorKind::no_response);
  const producer::AttemptRecord& newest = silent.attempts.back();
  EXPECT_EQ(silent.error->text, "no response within " +
                                    std::to_string(30000 - newest.started.count()) +
                                    " ms: broker " + newest.queue.broker_name + " at host-" +
                                    newest.queue.broker_name + ":10911");
}

// [PR-24]
TEST(ConnectionFailures, HeartbeatsAndUnregisteringFollowTheRoutes) {
  WatchedCluster fixture;
  fixture.sim.warm_up();
  fixture.sim.environment.run_for(61500);
  EXPECT_EQ(fixture.broker(0).heartbeats(), 3U);
  EXPECT_EQ(fixture.broker(1).heartbeats(), 3U);
  fixture.sim.name_server.set_route(
      "T", test_cluster::make_route({{"a", fixture.broker(0).address()}}, 1));
  fixture.sim.environment.run_for(240000);
  EXPECT_GE(fixture.broker(0).heartbeats(), 10U);
  EXPECT_LE(fixture.broker(1).heartbeats(), 4U) << "no route names this broker any more";
  fixture.sim.producer->async_shutdown([] {});
  fixture.sim.environment.run_for(1000);
  EXPECT_EQ(fixture.broker(0).unregistrations(), 1U);
  EXPECT_EQ(fixture.broker(1).unregistrations(), 0U)
      << "its idle connection was closed long before";
}

// [PR-11] [PR-24]
TEST(ConnectionFailures, IdleConnectionsCloseEvenWithRareHeartbeats) {
  SimCluster sim(1, 1);
  sim.start({.heartbeat = 600s});
  ASSERT_TRUE(sim.send().ok());
  sim.environment.run_for(80000);
  EXPECT_EQ(sim.broker(0).connections(), 1U);
  sim.environment.run_for(40000);
  EXPECT_EQ(sim.broker(0).connections(), 0U) << "brokers would close the connection after 120 s";
  ASSERT_TRUE(sim.send().ok());
  sim.environment.run_for(600000);
  EXPECT_EQ(sim.broker(0).heartbeats(), 1U)
      << "after 1 s; later there was no connection when a heartbeat was due";
}

/// Counts the connects to brokers from now on.
std::shared_ptr<int> count_connects(SimCluster& sim) {
  auto connects = std::make_shared<int>(0);
  sim.environment.inject([connects](IoStep step, std::size_t, const Address& to) {
    if (step == IoStep::connect && to.host != "names") ++*connects;
    return IoFault{};
  });
  return connects;
}

// [PR-114]
TEST(ConnectionFailures, Report_Librdkafka671_BacksOffAfterARefusal) {
  SimCluster sim(3);
  sim.start();
  for (const auto& broker : sim.brokers) broker->stop();
  const auto connects = count_connects(sim);
  const auto results = sim.stream(10000, 1);
  EXPECT_LE(*connects, 3 * 101);
  for (const auto& broker : sim.brokers) broker->start();
  sim.environment.run_for(3000);
  EXPECT_EQ(count_stored(*results), 10000);
}

// [PR-114]
TEST(ConnectionFailures, JavasRulesConnectForEachAttempt) {
  SimCluster sim(1);
  sim.start({.rule = producer::ModernRule{}});
  sim.broker(0).stop();
  const auto connects = count_connects(sim);
  EXPECT_FALSE(sim.send().ok());
  EXPECT_EQ(*connects, 3);
}

}  // namespace
}  // namespace sidestep::test
