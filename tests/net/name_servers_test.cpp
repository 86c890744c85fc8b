// Which name servers are asked, and what happens if one fails. Tests named Report_… reproduce public bug reports: spec/reports.md.
#include <gtest/gtest.h>

#include <map>

#include "tests/net/world.h"

namespace sidestep::test {
namespace {

using embedded::Reaction;
using net::SendErrorKind;
using net::SendResult;

// ---- Which server is asked ----

/// Three name servers that know the topic, and one broker.
struct Three {
  std::map<std::string, int> connects;  // outlives the world, which may still connect at its end
  World world{1, 1};
  std::vector<std::unique_ptr<embedded::NameServer>> servers;

  explicit Three(std::int32_t draw = 0, net::Settings settings = {}) {
    for (const char* name : {"n0", "n1", "n2"}) {
      servers.push_back(std::make_unique<embedded::NameServer>(world.environment, Address{name, 9876}));
      servers.back()->set_route("T", embedded::route_over({{"a", world.broker(0).address()}}, 1));
    }
    world.environment.inject([this](Step step, std::size_t, const Address& peer) {
      if (step == Step::connect) ++connects[peer.host];
      return Fault{};
    });
    world.environment.set_draws({draw, draw});
    settings.name_servers = "n0:9876;n1:9876;n2:9876";
    settings.poll = 1000;
    world.start(settings);
  }
  std::vector<std::size_t> asked() const { return {servers[0]->requests(), servers[1]->requests(), servers[2]->requests()}; }
};

using Counts = std::vector<std::size_t>;

TEST(NameServers, Report_ClientGo173_BeginsWithARandomServer) {
  for (std::size_t i = 0; i < 3; ++i) {
    Three w(static_cast<std::int32_t>(i));
    ASSERT_TRUE(w.world.send().ok());
    Counts expected(3);
    expected[i] = 1;
    EXPECT_EQ(w.asked(), expected);
  }
}

// [PR-12]
TEST(NameServers, StaysWithAWorkingServer) {
  Three w(1);
  ASSERT_TRUE(w.world.send().ok());
  w.world.environment.run_for(10500);
  EXPECT_EQ(w.asked(), (Counts{0, 11, 0}));
  EXPECT_EQ(w.connects["n1"], 1);
}

TEST(NameServers, Report_ClientGo173_LeavesADeadServer) {
  Three w(1);
  w.servers[1]->stop();
  const SendResult result = w.world.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.total, 0);
  w.world.environment.run_for(3500);
  EXPECT_EQ(w.asked(), (Counts{0, 0, 4}));
  EXPECT_EQ(w.connects["n1"], 1);
}

TEST(NameServers, ASilentServerLeavesTimeForTheNext) {
  for (const bool frozen : {true, false}) {
    Three w(0);
    if (frozen) w.servers[0]->freeze(true);
    if (!frozen)
      w.world.environment.inject([](Step step, std::size_t, const Address& peer) {
        return step == Step::connect && peer.host == "n0" ? Fault{Fault::Kind::silence} : Fault{};
      });
    const SendResult result = w.world.send();
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.time.looking_up, 300) << "a tenth of 3000 ms";
  }
}

// [PR-12]
TEST(NameServers, ASilentServerCostsLittleOfAShortSend) {
  Three w(0, {.timeout = 200});
  w.servers[0]->freeze(true);
  const SendResult result = w.world.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.looking_up, 20);
}

// [PR-12]
TEST(NameServers, ASilentServerCostsLittleOfTheTimeoutOfACall) {
  for (const bool joins_a_look_up : {false, true}) {
    Three w(0);
    w.servers[0]->freeze(true);
    if (joins_a_look_up) w.world.producer->async_send({.topic = "T", .body = "x"}, {}, [](const SendResult&) {});
    w.world.environment.run_for(10);
    const SendResult result = w.world.send({.topic = "T", .body = "x"}, {.timeout = 200});
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.time.looking_up, 20);
    w.servers[1]->react([](const wire::Command&) { return Reaction{.delay = 100}; });
    w.world.environment.run_for(5000);
    EXPECT_EQ(w.asked()[2], 0U) << "later look-ups wait as long as before";
  }
}

TEST(NameServers, LaterSendsDoNotProlongTheWaitForASilentServer) {
  Three w(0);
  w.servers[0]->freeze(true);
  w.world.producer->async_send({.topic = "T", .body = "x"}, {}, [](const SendResult&) {});
  w.world.environment.run_for(290);
  EXPECT_EQ(w.world.send({.topic = "T", .body = "x"}, {.timeout = 2900}).time.looking_up, 10);
}

TEST(NameServers, AShortSendThatHasItsRouteHurriesNoLookUp) {
  Three w(0);
  w.servers[1]->set_route("U", w.world.route_on({0}));
  w.servers[1]->react([](const wire::Command&) { return Reaction{.delay = 50}; });
  ASSERT_TRUE(w.world.send().ok());
  ASSERT_TRUE(w.world.send({.topic = "T", .body = "x"}, {.timeout = 100}).ok());
  EXPECT_TRUE(w.world.send({.topic = "U", .body = "x"}).ok());
  EXPECT_EQ(w.asked()[1], 1U);
}

// [PR-12]
TEST(NameServers, AShortSendHidesNoTopicFromOtherSends) {
  Three w(0);
  w.servers[1]->set_route("U", w.world.route_on({0}));
  w.servers[1]->react([](const wire::Command&) { return Reaction{.delay = 50}; });
  ASSERT_TRUE(w.world.send({.topic = "T", .body = "x"}, {.timeout = 100}).ok());
  EXPECT_TRUE(w.world.send({.topic = "U", .body = "x"}).ok());
}

// [PR-12]
TEST(NameServers, AfterAHurriedRoundASilentServerStillCostsLittle) {
  Three w(0);
  w.servers[0]->freeze(true);
  w.servers[1]->react([](const wire::Command&) { return Reaction{.delay = 100}; });
  w.servers[2]->freeze(true);
  EXPECT_TRUE(w.world.send({.topic = "T", .body = "x"}, {.timeout = 800}).ok());
}

TEST(NameServers, AsksTheNextServerAfterAnInvalidAnswer) {
  for (const Reaction& bad : {Reaction{.kind = Reaction::Kind::refuse}, Reaction{.kind = Reaction::Kind::close},
                              Reaction{.kind = Reaction::Kind::garbage}, Reaction{.kind = Reaction::Kind::half}}) {
    Three w(2);
    w.servers[2]->react([bad](const wire::Command&) { return bad; });
    ASSERT_TRUE(w.world.send().ok());
    EXPECT_EQ(w.asked(), (Counts{1, 0, 1}));
  }
}

TEST(NameServers, TheListCanBeReplacedAtRunTime) {
  Three w(0);
  ASSERT_TRUE(w.world.send().ok());
  w.world.producer->set_name_servers("n2:9876");
  w.world.environment.run_for(2500);
  EXPECT_EQ(w.asked(), (Counts{1, 0, 2}));
  EXPECT_THROW(w.world.producer->set_name_servers("n2"), net::SettingsError);
  w.world.environment.run_for(2000);
  EXPECT_EQ(w.asked(), (Counts{1, 0, 4})) << "an invalid list changes nothing";
}

// [PR-12]
TEST(NameServers, ASlowServerStillHasTimeToAnswerIfTheOthersAreSilent) {
  Three w(0);
  w.servers[0]->react([](const wire::Command&) { return Reaction{.delay = 500}; });
  for (const std::size_t i : {1U, 2U}) w.servers[i]->freeze(true);
  const SendResult result = w.world.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.looking_up, 3 * 300 + 500);
}

// [PR-13]
TEST(NameServers, ClosesTheConnectionToAServerThatLeftTheList) {
  Three w(0);
  ASSERT_TRUE(w.world.send().ok());
  EXPECT_EQ(w.servers[0]->connections(), 1U);
  w.world.producer->set_name_servers("n1:9876");
  w.world.environment.run_for(1);
  EXPECT_EQ(w.servers[0]->connections(), 0U);
}

// [PR-13]
TEST(NameServers, StaysWithTheCurrentServerIfTheNewListHasIt) {
  Three w(1);
  ASSERT_TRUE(w.world.send().ok());
  w.world.producer->set_name_servers("n0:9876;n2:9876;n1:9876");
  w.world.environment.run_for(2500);
  EXPECT_EQ(w.asked(), (Counts{0, 3, 0}));
}

TEST(NameServers, Report_ClientGo445_TheListMayShrinkDuringALookUp) {
  std::optional<SendResult> outcome;
  Three w(2);
  w.servers[2]->freeze(true);
  w.world.producer->async_send({.topic = "T", .body = "x"}, {}, [&outcome](SendResult r) { outcome = std::move(r); });
  w.world.environment.run_for(100);
  ASSERT_FALSE(outcome);
  w.world.producer->set_name_servers("n1:9876");
  w.world.environment.run_for(0);
  ASSERT_TRUE(outcome) << "the new list takes effect at once";
  EXPECT_TRUE(outcome->ok());
  w.world.environment.run_for(1000);
  EXPECT_GE(w.asked()[1], 1U);
}

TEST(NameServers, Report_235_ResolvesTheHostForEachConnect) {
  Three w(0);
  ASSERT_TRUE(w.world.send().ok());
  w.servers[0].reset();  // from now on, the name belongs to another machine
  embedded::NameServer moved(w.world.environment, {"n0", 9876});
  moved.set_route("T", embedded::route_over({{"a", w.world.broker(0).address()}}, 1));
  w.world.producer->set_name_servers("n0:9876");
  w.world.environment.run_for(2500);
  EXPECT_EQ(moved.requests(), 2U);
  EXPECT_EQ(w.connects["n0"], 2);
}

// ---- Error messages ----

TEST(NameServers, Report_278_ErrorsNameTheCauseAndTheServers) {
  World world;
  world.name_server.remove_route("T");
  world.start();
  const SendResult unknown = world.send();
  EXPECT_EQ(unknown.error->kind, SendErrorKind::no_route);
  EXPECT_EQ(unknown.error->text,
            "no name server knows the topic or the template topic; create the topic, or start its brokers; name servers: names:9876");
  world.name_server.react([](const wire::Command&) { return Reaction{.kind = Reaction::Kind::refuse}; });
  const SendResult refused = world.send();
  EXPECT_EQ(refused.error->kind, SendErrorKind::no_name_server);
  EXPECT_EQ(refused.error->text,
            "no name server gave a usable answer; name servers: names:9876 (names:9876: code 1 SYSTEM_ERROR: refused on purpose)");
  world.name_server.stop();
  const SendResult dead = world.send();
  EXPECT_EQ(dead.error->kind, SendErrorKind::no_name_server);
  EXPECT_EQ(dead.error->text, "could not connect to any name server; name servers: names:9876 (names:9876: connection refused)");
  EXPECT_EQ(dead.attempts.size(), 0U);
}

TEST(NameServers, Report_278_ErrorsNameTheCauseForEachServer) {
  Three w(0);
  w.servers[0]->react([](const wire::Command&) { return Reaction{.kind = Reaction::Kind::refuse}; });
  w.servers[2]->freeze(true);
  w.world.environment.inject([](Step step, std::size_t, const Address& peer) {
    return step == Step::resolve && peer.host == "n1" ? Fault{Fault::Kind::not_resolved} : Fault{};
  });
  const SendResult result = w.world.send({.topic = "T", .body = "x"}, {.timeout = 5000});
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(
      result.error->text,
      "no name server gave a usable answer; name servers: n0:9876, n1:9876, n2:9876 (n0:9876: code 1 SYSTEM_ERROR: refused on purpose; "
      "n1:9876: host not found; n2:9876: no answer within 3000 ms)");
}

TEST(NameServers, ErrorsExplainAnInvalidAnswer) {
  World world;
  world.start();
  world.name_server.react([](const wire::Command&) { return Reaction{.kind = Reaction::Kind::garbage}; });
  EXPECT_NE(world.send().error->text.find("(names:9876: the answer is invalid ("), std::string::npos);
  world.name_server.react([](const wire::Command&) { return Reaction{.kind = Reaction::Kind::close}; });
  EXPECT_NE(world.send().error->text.find("(names:9876: connection closed without an answer; if the server wants TLS, set Settings::tls)"),
            std::string::npos);
}

TEST(NameServers, ReconnectsToAServerThatAskedItToGoAway) {
  int asked = 0, connects = 0;  // they outlive the world, whose end still calls the functions below
  World world;
  world.name_server.react([&asked](const wire::Command&) {
    return asked++ == 0 ? Reaction{.kind = Reaction::Kind::refuse, .code = static_cast<std::int32_t>(wire::ResponseCode::go_away)}
                        : Reaction{};
  });
  world.environment.inject([&connects](Step step, std::size_t, const Address& peer) {
    connects += step == Step::connect && peer.host == "names" ? 1 : 0;
    return Fault{};
  });
  world.start();
  EXPECT_TRUE(world.send().ok());
  EXPECT_EQ(connects, 2);
}

// [PR-26]
TEST(NameServers, ALateTimerStillAcceptsAnAnswerThatHasArrived) {
  World world;
  world.environment.delay_timers([](Millis delay) { return delay == 1500 ? 100 : 0; });
  world.environment.inject([](Step step, std::size_t, const Address& peer) {
    return step == Step::read && peer.host == "names" ? Fault{Fault::Kind::late, 1600} : Fault{};
  });
  world.start({.name_server_timeout = 1500});
  const SendResult result = world.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.looking_up, 1600);
}

TEST(NameServers, AShutdownEndsALookUpWithoutAskingFurtherServers) {
  Three three;
  for (const auto& server : three.servers) server->freeze(true);
  int outcomes = 0;
  three.world.producer->async_send({.topic = "T", .body = "x"}, {}, [&](const SendResult&) { ++outcomes; });
  three.world.environment.run_for(10);
  three.world.producer->async_shutdown(0, [] {});
  three.world.environment.run_for(10000);
  EXPECT_EQ(outcomes, 1);
  EXPECT_EQ(three.connects.size(), 1U);
}

TEST(NameServers, Report_7509_ASilentServerEndsTheSendWithATimeout) {
  World world;
  world.start();
  world.name_server.freeze(true);
  const SendResult result = world.send({.topic = "T", .body = "x"}, {.timeout = 500});
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error->kind, SendErrorKind::timed_out);
  EXPECT_EQ(result.error->text, "the send timed out before its first attempt; name servers: names:9876");
  EXPECT_EQ(result.attempts.size(), 0U);
  EXPECT_LE(result.time.total, 500);
}

TEST(NameServers, Report_1247_ProducersOfTwoClustersShareNothing) {
  SimEnvironment environment;
  embedded::NameServer names_1(environment, {"names-1", 1}), names_2(environment, {"names-2", 1});
  embedded::Broker broker_1(environment, "a", {"host-1", 1}), broker_2(environment, "a", {"host-2", 1});
  names_1.set_route("T", embedded::route_over({{"a", broker_1.address()}}, 1));
  names_2.set_route("T", embedded::route_over({{"a", broker_2.address()}}, 1));
  net::Producer one(environment, {.name_servers = "names-1:1"}), two(environment, {.name_servers = "names-2:1"});
  for (net::Producer* producer : {&one, &two}) {
    producer->start();
    for (int i = 0; i < 3; ++i) producer->async_send({.topic = "T", .body = "x"}, {}, [](const SendResult& r) { EXPECT_TRUE(r.ok()); });
  }
  environment.run_for(100);
  EXPECT_EQ(broker_1.count(), 3U);
  EXPECT_EQ(broker_2.count(), 3U);
  for (net::Producer* producer : {&one, &two}) producer->async_shutdown([] {});
  environment.run_for(1000);
}

}  // namespace
}  // namespace sidestep::test
