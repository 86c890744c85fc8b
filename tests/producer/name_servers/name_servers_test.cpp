// Which name servers are asked, and what happens if one fails.
#include <gtest/gtest.h>

#include <map>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

// ---- Which server is asked ----

/// Three name servers that know the topic, and one broker.
struct ThreeNameServers {
  // outlives the cluster, which may still connect at its end
  std::map<std::string, int> connects;
  SimCluster sim{1, 1};
  std::vector<std::unique_ptr<test_cluster::NameServer>> servers;

  explicit ThreeNameServers(std::int32_t random_number = 0, producer::Settings settings = {}) {
    for (const char* name : {"n0", "n1", "n2"}) {
      servers.push_back(
          std::make_unique<test_cluster::NameServer>(sim.environment, Address{name, 9876}));
      servers.back()->set_route("T", test_cluster::make_route({{"a", sim.broker(0).address()}}, 1));
    }
    sim.environment.inject([this](IoStep step, std::size_t, const Address& peer) {
      if (step == IoStep::connect) ++connects[peer.host];
      return IoFault{};
    });
    sim.environment.set_random_numbers({random_number, random_number});
    settings.name_servers = "n0:9876;n1:9876;n2:9876";
    settings.poll = 1s;
    sim.start(settings);
  }
  std::vector<std::size_t> requests() const {
    return {servers[0]->requests(), servers[1]->requests(), servers[2]->requests()};
  }
};

using RequestCounts = std::vector<std::size_t>;

TEST(NameServers, Report_ClientGo173_BeginsWithARandomServer) {
  for (std::size_t i = 0; i < 3; ++i) {
    ThreeNameServers fixture(static_cast<std::int32_t>(i));
    ASSERT_TRUE(fixture.sim.send().ok());
    RequestCounts expected(3);
    expected[i] = 1;
    EXPECT_EQ(fixture.requests(), expected);
  }
}

// [PR-12]
TEST(NameServers, StaysWithAWorkingServer) {
  ThreeNameServers fixture(1);
  ASSERT_TRUE(fixture.sim.send().ok());
  fixture.sim.environment.run_for(10500);
  EXPECT_EQ(fixture.requests(), (RequestCounts{0, 11, 0}));
  EXPECT_EQ(fixture.connects["n1"], 1);
}

TEST(NameServers, Report_ClientGo173_LeavesADeadServer) {
  ThreeNameServers fixture(1);
  fixture.servers[1]->stop();
  const SendResult result = fixture.sim.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.total, 0ms);
  fixture.sim.environment.run_for(3500);
  EXPECT_EQ(fixture.requests(), (RequestCounts{0, 0, 4}));
  EXPECT_EQ(fixture.connects["n1"], 1);
}

TEST(NameServers, AnUnresponsiveServerLeavesTimeForTheNext) {
  for (const bool frozen : {true, false}) {
    ThreeNameServers fixture(0);
    if (frozen) fixture.servers[0]->freeze(true);
    if (!frozen)
      fixture.sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::silence}, "n0"));
    const SendResult result = fixture.sim.send();
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.time.route_query, 300ms) << "a tenth of 3000 ms";
  }
}

// [PR-12]
TEST(NameServers, AnUnresponsiveServerCostsLittleOfAShortSend) {
  ThreeNameServers fixture(0, {.timeout = 200ms, .async_timeout = 200ms});
  fixture.servers[0]->freeze(true);
  const SendResult result = fixture.sim.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.route_query, 20ms);
}

// [PR-12]
TEST(NameServers, AnUnresponsiveServerCostsLittleOfTheTimeoutOfACall) {
  for (const bool joins_a_route_query : {false, true}) {
    ThreeNameServers fixture(0);
    fixture.servers[0]->freeze(true);
    if (joins_a_route_query)
      fixture.sim.producer->async_send({.topic = "T", .body = "x"}, {}, kIgnoreResult);
    fixture.sim.environment.run_for(10);
    const SendResult result = fixture.sim.send({.topic = "T", .body = "x"}, {.timeout = 200ms});
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.time.route_query, 20ms);
    fixture.servers[1]->react(always({.delay = 100}));
    fixture.sim.environment.run_for(5000);
    EXPECT_EQ(fixture.requests()[2], 0U) << "later route queries wait as long as before";
  }
}

TEST(NameServers, LaterSendsDoNotProlongTheWaitForAnUnresponsiveServer) {
  ThreeNameServers fixture(0);
  fixture.servers[0]->freeze(true);
  fixture.sim.producer->async_send({.topic = "T", .body = "x"}, {}, kIgnoreResult);
  fixture.sim.environment.run_for(290);
  EXPECT_EQ(fixture.sim.send({.topic = "T", .body = "x"}, {.timeout = 2900ms}).time.route_query,
            10ms);
}

// [PR-12]
TEST(NameServers, AShortSendHidesNoTopicFromOtherSends) {
  for (const bool has_route : {false, true}) {
    ThreeNameServers fixture(0);
    fixture.servers[1]->set_route("U", fixture.sim.route_on({0}));
    fixture.servers[1]->react(always({.delay = 50}));
    if (has_route) {
      ASSERT_TRUE(fixture.sim.send().ok());
    }
    ASSERT_TRUE(fixture.sim.send({.topic = "T", .body = "x"}, {.timeout = 100ms}).ok());
    EXPECT_TRUE(fixture.sim.send({.topic = "U", .body = "x"}).ok());
    if (has_route) {
      EXPECT_EQ(fixture.requests()[1], 1U) << "no timeout was shortened";
    }
  }
}

// [PR-12]
TEST(NameServers, AfterShortenedTimeoutsAnUnresponsiveServerStillCostsLittle) {
  ThreeNameServers fixture(0);
  fixture.servers[0]->freeze(true);
  fixture.servers[1]->react(always({.delay = 100}));
  fixture.servers[2]->freeze(true);
  EXPECT_TRUE(fixture.sim.send({.topic = "T", .body = "x"}, {.timeout = 800ms}).ok());
}

TEST(NameServers, AsksTheNextServerAfterAnInvalidResponse) {
  for (const Reaction& bad :
       {refusal(kSystemError), Reaction{.kind = Reaction::Kind::close},
        Reaction{.kind = Reaction::Kind::garbage}, Reaction{.kind = Reaction::Kind::half}}) {
    ThreeNameServers fixture(2);
    fixture.servers[2]->react([bad](const protocol::Command&) { return bad; });
    ASSERT_TRUE(fixture.sim.send().ok());
    EXPECT_EQ(fixture.requests(), (RequestCounts{1, 0, 1}));
  }
}

TEST(NameServers, TheListCanBeReplacedAtRunTime) {
  ThreeNameServers fixture(0);
  ASSERT_TRUE(fixture.sim.send().ok());
  fixture.sim.producer->set_name_servers("n2:9876");
  fixture.sim.environment.run_for(2500);
  EXPECT_EQ(fixture.requests(), (RequestCounts{1, 0, 2}));
  EXPECT_THROW(fixture.sim.producer->set_name_servers("n2"), producer::SettingsError);
  fixture.sim.environment.run_for(2000);
  EXPECT_EQ(fixture.requests(), (RequestCounts{1, 0, 4})) << "an invalid list changes nothing";
}

// [PR-12]
TEST(NameServers, ASlowServerStillHasTimeToRespondIfTheOthersAreUnresponsive) {
  ThreeNameServers fixture(0);
  fixture.servers[0]->react(always({.delay = 500}));
  for (const std::size_t i : {1U, 2U}) fixture.servers[i]->freeze(true);
  const SendResult result = fixture.sim.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.route_query, 3 * 300ms + 500ms);
}

// [PR-13]
TEST(NameServers, ClosesTheConnectionToAServerThatLeftTheList) {
  ThreeNameServers fixture(0);
  ASSERT_TRUE(fixture.sim.send().ok());
  EXPECT_EQ(fixture.servers[0]->connections(), 1U);
  fixture.sim.producer->set_name_servers("n1:9876");
  fixture.sim.environment.run_for(1);
  EXPECT_EQ(fixture.servers[0]->connections(), 0U);
}

// [PR-13]
TEST(NameServers, StaysWithTheCurrentServerIfTheNewListHasIt) {
  ThreeNameServers fixture(1);
  ASSERT_TRUE(fixture.sim.send().ok());
  fixture.sim.producer->set_name_servers("n0:9876;n2:9876;n1:9876");
  fixture.sim.environment.run_for(2500);
  EXPECT_EQ(fixture.requests(), (RequestCounts{0, 3, 0}));
}

TEST(NameServers, Report_ClientGo445_TheListMayShrinkDuringARouteQuery) {
  std::optional<SendResult> outcome;
  ThreeNameServers fixture(2);
  fixture.servers[2]->freeze(true);
  fixture.sim.producer->async_send(
      {.topic = "T", .body = "x"}, {},
      [&outcome](error_code, SendResult r) { outcome = std::move(r); });
  fixture.sim.environment.run_for(100);
  ASSERT_FALSE(outcome);
  fixture.sim.producer->set_name_servers("n1:9876");
  fixture.sim.environment.run_for(0);
  ASSERT_TRUE(outcome) << "the new list takes effect at once";
  EXPECT_TRUE(outcome->ok());
  fixture.sim.environment.run_for(1000);
  EXPECT_GE(fixture.requests()[1], 1U);
}

TEST(NameServers, Report_235_ResolvesTheHostForEachConnect) {
  ThreeNameServers fixture(0);
  ASSERT_TRUE(fixture.sim.send().ok());
  fixture.servers[0].reset();  // from now on, the name belongs to another machine
  test_cluster::NameServer moved(fixture.sim.environment, {"n0", 9876});
  moved.set_route("T", test_cluster::make_route({{"a", fixture.sim.broker(0).address()}}, 1));
  fixture.sim.producer->set_name_servers("n0:9876");
  fixture.sim.environment.run_for(2500);
  EXPECT_EQ(moved.requests(), 2U);
  EXPECT_EQ(fixture.connects["n0"], 2);
}

// ---- Error messages ----

TEST(NameServers, Report_278_ErrorsNameTheCauseAndTheServers) {
  SimCluster sim;
  sim.name_server.remove_route("T");
  sim.start();
  const SendResult unknown = sim.send();
  EXPECT_EQ(unknown.error->kind, SendErrorKind::no_route);
  EXPECT_EQ(unknown.error->text,
            "no name server knows the topic; create the topic, or start its brokers; name servers: "
            "names:9876");
  sim.name_server.react(always(refusal(kSystemError)));
  sim.environment.run_for(250);  // the producer remembers an unknown topic for so long
  const SendResult refused = sim.send();
  EXPECT_EQ(refused.error->kind, SendErrorKind::no_name_server);
  EXPECT_EQ(refused.error->text,
            "no name server gave a usable response; name servers: names:9876 (names:9876: code 1 "
            "SYSTEM_ERROR: refused on purpose)");
  sim.name_server.stop();
  const SendResult dead = sim.send();
  EXPECT_EQ(dead.error->kind, SendErrorKind::no_name_server);
  EXPECT_EQ(dead.error->text,
            "could not connect to any name server; name servers: names:9876 (names:9876: "
            "connection refused)");
  EXPECT_EQ(dead.attempts.size(), 0U);
}

TEST(NameServers, Report_278_ErrorsNameTheCauseForEachServer) {
  ThreeNameServers fixture(0);
  fixture.servers[0]->react(always(refusal(kSystemError)));
  fixture.servers[2]->freeze(true);
  fixture.sim.environment.inject(fault_in(IoStep::resolve, {IoFault::Kind::not_resolved}, "n1"));
  const SendResult result = fixture.sim.send({.topic = "T", .body = "x"}, {.timeout = 5s});
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error->text,
            "no name server gave a usable response; name servers: n0:9876, n1:9876, n2:9876 "
            "(n0:9876: code 1 SYSTEM_ERROR: refused on purpose; "
            "n1:9876: host not found; n2:9876: no response within 3000 ms)");
}

TEST(NameServers, ErrorsExplainAnInvalidResponse) {
  SimCluster sim;
  sim.start();
  sim.name_server.react(always({.kind = Reaction::Kind::garbage}));
  EXPECT_NE(sim.send().error->text.find("(names:9876: the response is invalid ("),
            std::string::npos);
  sim.name_server.react(always({.kind = Reaction::Kind::close}));
  EXPECT_NE(sim.send().error->text.find("(names:9876: connection closed without a response; if the "
                                        "server wants TLS, turn it on)"),
            std::string::npos);
}

TEST(NameServers, ReconnectsToAServerThatAskedItToGoAway) {
  // they outlive the cluster, whose end still calls the functions below
  int asked = 0, connects = 0;
  SimCluster sim;
  sim.name_server.react(
      [&asked](const protocol::Command&) { return asked++ == 0 ? refusal(kGoAway) : Reaction{}; });
  sim.environment.inject([&connects](IoStep step, std::size_t, const Address& peer) {
    connects += step == IoStep::connect && peer.host == "names" ? 1 : 0;
    return IoFault{};
  });
  sim.start();
  EXPECT_TRUE(sim.send().ok());
  EXPECT_EQ(connects, 2);
}

TEST(NameServers, AShutdownEndsARouteQueryWithoutAskingFurtherServers) {
  ThreeNameServers fixture;
  for (const auto& server : fixture.servers) server->freeze(true);
  int outcomes = 0;
  fixture.sim.producer->async_send({.topic = "T", .body = "x"}, {},
                                   [&](error_code, const SendResult&) { ++outcomes; });
  fixture.sim.environment.run_for(10);
  fixture.sim.producer->async_shutdown(0ms, [] {});
  fixture.sim.environment.run_for(10000);
  EXPECT_EQ(outcomes, 1);
  EXPECT_EQ(fixture.connects.size(), 1U);
}

TEST(NameServers, Report_7509_AnUnresponsiveServerEndsTheSendWithATimeout) {
  SimCluster sim;
  sim.start();
  sim.name_server.freeze(true);
  const SendResult result = sim.send({.topic = "T", .body = "x"}, {.timeout = 500ms});
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error->kind, SendErrorKind::expired_unsent);
  EXPECT_EQ(result.error->text,
            "the send timed out before its first attempt; name servers: names:9876");
  EXPECT_EQ(result.attempts.size(), 0U);
  EXPECT_LE(result.time.total, 500ms);
}

TEST(NameServers, Report_1247_ProducersOfTwoClustersShareNothing) {
  SimEnvironment environment;
  test_cluster::NameServer names_1(environment, {"names-1", 1}),
      names_2(environment, {"names-2", 1});
  test_cluster::Broker broker_1(environment, "a", {"host-1", 1}),
      broker_2(environment, "a", {"host-2", 1});
  names_1.set_route("T", test_cluster::make_route({{"a", broker_1.address()}}, 1));
  names_2.set_route("T", test_cluster::make_route({{"a", broker_2.address()}}, 1));
  producer::Producer one(environment, {.name_servers = "names-1:1"}),
      two(environment, {.name_servers = "names-2:1"});
  for (producer::Producer* producer : {&one, &two}) {
    producer->start();
    for (int i = 0; i < 3; ++i)
      producer->async_send({.topic = "T", .body = "x"}, {},
                           [](error_code, const SendResult& r) { EXPECT_TRUE(r.ok()); });
  }
  environment.run_for(100);
  EXPECT_EQ(broker_1.count(), 3U);
  EXPECT_EQ(broker_2.count(), 3U);
  for (producer::Producer* producer : {&one, &two}) producer->async_shutdown([] {});
  environment.run_for(1000);
}

}  // namespace
}  // namespace sidestep::test
