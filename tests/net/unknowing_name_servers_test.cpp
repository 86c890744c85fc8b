// Two name servers that know different topics: brokers register at each server, and may not reach both. [PR-12] [PR-16] [PR-18]
#include <gtest/gtest.h>
#include <malloc.h>

#include "tests/net/watched.h"

namespace sidestep::test {
namespace {

using embedded::Reaction;
using net::SendErrorKind;
using net::SendResult;

/// Two name servers that know the topic. The producer begins with `names`.
struct Two {
  World world{1, 1};
  embedded::NameServer second{world.environment, {"names-2", 9876}};

  Two() {
    second.set_route("T", embedded::route_over({{"a", world.broker(0).address()}}, 1));
    world.environment.set_draws({});
    world.create();
    world.producer->set_name_servers("names:9876;names-2:9876");
    world.producer->start();
  }
  /// The route of a restarted name server, at which only a slave has registered.
  core::RouteData without_master() {
    core::RouteData partial = world.route_on({0});
    partial.broker_datas->front().broker_addrs->clear();
    return partial;
  }
};

TEST(NameServers, Report_ClientGo173_AsksTheNextServerForAnUnknownTopic) {
  Two w;
  w.world.name_server.remove_route("T");
  EXPECT_TRUE(w.world.send().ok());
  EXPECT_EQ(w.world.name_server.requests(), 1U);
  w.world.environment.run_for(300000);
  EXPECT_EQ(w.world.name_server.requests(), 1U) << "the producer stays with the server that knows the topic";
}

TEST(NameServers, KeepsTheRouteIfOneServerLosesTheTopic) {
  Two w;
  ASSERT_TRUE(w.world.send().ok());
  w.world.name_server.remove_route("T");
  w.world.environment.run_for(300000);
  EXPECT_TRUE(w.world.send().ok());
}

// [PR-50]
TEST(NameServers, AsksAllAddressesOfAHost) {
  for (const bool is_dead : {false, true}) {
    World world{1, 1};
    embedded::NameServer second{world.environment, {"names-2", 9876}}, third{world.environment, {"names-3", 9876}};
    third.set_route("T", embedded::route_over({{"a", world.broker(0).address()}}, 1));
    world.environment.set_host("all-names", {"names", "names-2", "names-3"});
    world.name_server.remove_route("T");
    if (is_dead) second.stop();
    world.start({.name_servers = "all-names:9876"});
    EXPECT_TRUE(world.send().ok());
    EXPECT_EQ(world.name_server.requests(), 1U);
    EXPECT_EQ(second.requests(), is_dead ? 0U : 1U);
  }
}

// [PR-47]
TEST(NameServers, AsksTheOthersBeforeATopicLosesItsLastQueue) {
  Two w;
  ASSERT_TRUE(w.world.send().ok());
  w.world.name_server.set_route("T", w.without_master());
  w.world.environment.run_for(60000);
  EXPECT_TRUE(w.world.send().ok());
  w.second.set_route("T", w.without_master());
  w.world.environment.run_for(60000);
  EXPECT_EQ(w.world.send().error->kind, SendErrorKind::no_route) << "all name servers agree";
}

// [PR-47] A name server keeps order configurations over a restart, but not the brokers.
TEST(NameServers, AsksTheOthersIfNoBrokerOfAnOrderedTopicHasAMaster) {
  for (const bool has_other_broker : {false, true}) {
    Two w;
    ASSERT_TRUE(w.world.send().ok());
    core::RouteData partial = has_other_broker ? embedded::route_over({{"b", {"elsewhere", 1}}}, 1) : w.without_master();
    partial.order_topic_conf = "a:1";
    w.world.name_server.set_route("T", partial);
    w.world.environment.run_for(60000);
    EXPECT_TRUE(w.world.send().ok());
  }
}

// [PR-47]
TEST(NameServers, AsksTheOthersIfNoOwnerOfAStaticTopicHasAMaster) {
  for (const bool has_master : {false, true}) {
    Two w;
    core::RouteData route = has_master ? w.world.route_on({0}) : w.without_master();
    core::QueueMapping& mapping = route.topic_queue_mapping.emplace()["a"];
    mapping.scope = "__global__";
    mapping.bname = "a";
    mapping.total_queues = 1;
    mapping.curr_id_map.emplace()[0] = 0;
    w.world.name_server.set_route("T", route);
    EXPECT_TRUE(w.world.send().ok());
    EXPECT_EQ(w.second.requests(), has_master ? 0U : 1U);
  }
}

// [PR-47]
TEST(NameServers, WaitsForASlowServerBeforeATopicLosesItsLastQueue) {
  Two w;
  ASSERT_TRUE(w.world.send().ok());
  w.world.name_server.set_route("T", w.without_master());
  w.second.react([](const wire::Command&) { return Reaction{.delay = 400}; });
  w.world.environment.run_for(40000);
  EXPECT_TRUE(w.world.send().ok());
}

// [PR-47]
TEST(NameServers, AsksTheOthersIfTheFirstRouteHasNoQueue) {
  Two plain, ordered, mapped;
  for (Two* w : {&plain, &ordered, &mapped}) {
    core::RouteData partial = w->without_master();
    if (w == &ordered) partial.order_topic_conf = "";
    if (w == &mapped) partial.topic_queue_mapping.emplace();
    w->world.name_server.set_route("T", partial);
    EXPECT_TRUE(w->world.send().ok());
  }
}

TEST(NameServers, TheTemplateDoesNotReplaceATopicThatOneServerKnows) {
  Two w;
  w.world.publish("TBW102", 1);
  w.world.name_server.remove_route("T");
  w.second.set_route("T", w.without_master());
  EXPECT_FALSE(w.world.send({.topic = "T", .body = "x"}, {.selector = net::by_key("k")}).ok());
}

TEST(NameServers, ForgetsATopicOnlyIfNoServerKnowsIt) {
  Two w;
  ASSERT_TRUE(w.world.send().ok());
  w.second.freeze(true);
  w.world.name_server.remove_route("T");
  w.world.environment.run_for(300000);
  EXPECT_TRUE(w.world.send().ok()) << "the silent server may still know the topic";
  w.second.freeze(false);
  w.second.remove_route("T");
  w.world.environment.run_for(150000);
  EXPECT_EQ(w.world.send().error->kind, SendErrorKind::no_route);
}

TEST(NameServers, ErrorForAnUnknownTopicNamesServersThatDidNotAnswer) {
  Two w;
  w.world.name_server.remove_route("T");
  w.second.stop();
  const SendResult result = w.world.send();
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error->kind, SendErrorKind::no_route);
  EXPECT_EQ(result.error->text,
            "no name server knows the topic or the template topic; create the topic, or start its brokers; name servers: names:9876, "
            "names-2:9876 "
            "(names-2:9876: connection refused)");
}

TEST(NameServers, ANewTopicWaitsOnlyOnceForASilentServer) {
  Two w;
  w.world.publish("TBW102", 1);
  w.second.freeze(true);
  const SendResult result = w.world.send({.topic = "new", .body = "x"});
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.looking_up, 300) << "a tenth of 3000 ms for the topic, no wait for the template";
}

TEST(NameServers, IgnoresARouteWithoutQueuesAndBrokers) {
  Two w;
  ASSERT_TRUE(w.world.send().ok());
  for (embedded::NameServer* server : {&w.world.name_server, &w.second}) server->set_route("T", embedded::route_over({}, 1));
  w.world.environment.run_for(300000);
  EXPECT_TRUE(w.world.send().ok()) << "the old route stays";
}

// [PR-51]
TEST(NameServers, ARouteAboveTheLimitIsRefused) {
  Two w;
  core::RouteData large = embedded::route_over({{"a", w.world.broker(0).address()}}, 1);
  for (int i = 0; i < 20; ++i) large.broker_datas->push_back({"b", {{{0, std::string(300000, 'h')}}}});
  w.world.name_server.set_route("T", large);
  EXPECT_TRUE(w.world.send().ok()) << "the other server has a usable route";
  for (embedded::NameServer* server : {&w.world.name_server, &w.second}) server->set_route("U", large);
  const SendResult result = w.world.send({.topic = "U", .body = "x"});
  ASSERT_FALSE(result.ok());
  EXPECT_NE(result.error->text.find("more than the limit of 4194304"), std::string::npos) << result.error->text;
}

/// The memory in use, in bytes; 0 if a sanitizer replaces malloc().
std::size_t memory() { return mallinfo2().uordblks; }

// [PR-52]
TEST(NameServers, InventedBrokersTakeNoMemoryForEver) {
  World world(1, 1);
  world.broker(0).forget_bodies(true);
  world.start({.async_retries = 5});
  const auto invent = [&world](int round) {
    core::RouteData route = world.route_on({0});
    for (int i = 0; i < 100; ++i) {
      const std::string name = "invented-" + std::to_string(round) + "-" + std::to_string(i);
      route.queue_datas->push_back({name, 1, 1, 6, 0});
      route.broker_datas->push_back({name, {{{0, name + ":10911"}}}});
    }
    world.name_server.set_route("T", route);
    world.environment.run_for(30000);
    for (int i = 0; i < 10; ++i) world.send();
  };
  for (int round = 0; round < 100; ++round) invent(round);
  const std::size_t before = memory();
  for (int round = 100; round < 400; ++round) {
    invent(round);
    ASSERT_LT(memory(), before + 1000000) << "up to 30,000 names, of which 100 are up to date";  // kept names make each round slower
  }
}

// [PR-52]
TEST(NameServers, ABrokerWithoutARouteIsForgottenEvenIfItAnswersLate) {
  Watched w({.timeout = 30000, .poll = 1000});
  w.warm_up();
  for (std::size_t i = 0; i < 2; ++i) w.broker(i).react([](const wire::Command&) { return Reaction{.delay = 5000}; });
  const std::string slow = w.send().queue.broker;
  ASSERT_TRUE(w.shadow.state().items.contains(slow));
  const std::size_t before = w.broker(0).requests();
  std::optional<SendResult> late;
  w.world.producer->async_send({.topic = "T", .body = "x"}, {}, [&late](SendResult result) { late = std::move(result); });
  w.world.environment.run_for(100);
  const std::size_t asked = w.broker(0).requests() > before ? 0 : 1;
  w.world.name_server.set_route("T", w.world.route_on({1 - asked}));
  w.world.environment.run_for(10000);
  ASSERT_TRUE(late && late->ok());
  const std::string gone = w.broker(asked).name();
  EXPECT_EQ(late->queue.broker, gone) << "the answer came after the route had changed";
  EXPECT_FALSE(w.shadow.state().items.contains(gone));
  w.world.environment.run_for(30000);
  EXPECT_EQ(w.broker(asked).connections(), 0U);
}

TEST(NameServers, ReconnectsIfAUsedConnectionCloses) {
  World world(1, 1);
  world.start();
  ASSERT_TRUE(world.send().ok());
  world.publish("U", 1);
  int asked = 0;
  world.name_server.react(
      [&asked](const wire::Command&) { return Reaction{.kind = asked++ == 0 ? Reaction::Kind::close : Reaction::Kind::serve}; });
  EXPECT_TRUE(world.send({.topic = "U", .body = "x"}).ok());
  EXPECT_EQ(asked, 2);
}

// [PR-50]
TEST(NameServers, ASilentFirstAddressOfAHostCostsLittle) {
  World world{1, 1};
  embedded::NameServer silent{world.environment, {"silent", 9876}};
  silent.freeze(true);
  world.environment.set_host("all-names", {"silent", "names"});
  world.start({.name_servers = "all-names:9876"});
  const SendResult result = world.send();
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(result.time.total, 300);
}

// [PR-50]
TEST(NameServers, ASlowAddressOfAHostIsAskedAgainIfTheOtherIsSilent) {
  World world{1, 1};
  embedded::NameServer silent{world.environment, {"silent", 9876}};
  silent.freeze(true);
  world.name_server.react([](const wire::Command&) { return Reaction{.delay = 500}; });
  world.environment.set_host("all-names", {"names", "silent"});
  world.start({.name_servers = "all-names:9876"});
  EXPECT_TRUE(world.send().ok());
  EXPECT_EQ(world.name_server.requests(), 2U);
}

// [PR-50]
TEST(NameServers, ConcurrentLookUpsEachAskAllAddressesOfAHost) {
  World world{1, 1};
  embedded::NameServer empty{world.environment, {"empty", 9876}};
  world.publish("U", 1);
  world.environment.set_latency(10);
  world.environment.set_host("all-names", {"empty", "names"});
  world.start({.name_servers = "all-names:9876"});
  int stored = 0;
  for (const char* topic : {"T", "U", "T", "U"})
    world.producer->async_send({.topic = topic, .body = "x"}, {}, [&stored](const SendResult& result) { stored += result.ok() ? 1 : 0; });
  world.environment.run_for(4000);
  EXPECT_EQ(stored, 4);
  EXPECT_EQ(empty.requests(), 2U);
}

}  // namespace
}  // namespace sidestep::test
