// The producer with the rule of a Java release. The expected choices and isolations follow from the
// specification of that release.
#include <gtest/gtest.h>

#include <limits>
#include <map>

#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

using producer::SendErrorKind;
using producer::SendResult;
using test_cluster::Reaction;

constexpr const char* kOldAndNewRelease[] = {"4.2.0", "5.5.0"};

/// A new counter starts at `random_number`, so that the first send goes to position 1 by default.
struct JavaCluster : WatchedCluster {
  explicit JavaCluster(const producer::Settings& settings, std::int32_t queues = 1,
                       std::size_t brokers = 3, std::int32_t random_number = 0)
      : WatchedCluster(settings, queues, brokers) {
    sim.environment.run_for(1);  // start() has drawn its random numbers by now
    sim.environment.set_random_numbers({random_number});
  }
  ~JavaCluster() { EXPECT_TRUE(shadow.same()) << "the trace does not replay"; }

  void react(std::size_t i, const Reaction& reaction) {
    broker(i).react([reaction](const protocol::Command& request) {
      return test_cluster::is_send(request) ? reaction : Reaction{};
    });
  }
  /// Makes blocking sends, and returns the brokers of their attempts: "b c, a".
  std::string sends(int count) {
    std::string all;
    for (int i = 0; i < count; ++i) all += (i == 0 ? "" : ", ") + brokers_tried(sim.send_sync());
    return all;
  }
  SendResult oneway() {
    std::optional<SendResult> outcome;
    sim.producer->async_send_oneway({.topic = "T", .body = "x"}, {},
                                    [&outcome](SendResult result) { outcome = std::move(result); });
    sim.environment.run_for(60000);
    return outcome.value();
  }
  /// The rest of a broker's isolation, in ms.
  Millis isolation(const std::string& name) {
    return shadow.state().items.at(name).until.value() - sim.environment.now();
  }
};

// [PR-56]
TEST(JavaRule, WithTheSwitchOffOnlyARetryAvoidsABroker) {
  for (const char* release : kOldAndNewRelease) {
    JavaCluster java({.rule = release});
    java.broker(1).stop();
    EXPECT_EQ(java.sends(4), "b c, a, b c, a") << release;
    EXPECT_TRUE(java.shadow.state().items.empty());
  }
}

TEST(JavaRule, WithTheSwitchOnASlowBrokerIsIsolatedAsTheReleaseSays) {
  for (const auto& [release, isolation, meanwhile] :
       {std::tuple("4.2.0", 30000, "c, a, c, c, a"), std::tuple("5.5.0", 2000, "c, a, c, a, c")}) {
    JavaCluster java({.rule = release, .latency_switch = true});
    java.react(1, {.delay = 600});
    EXPECT_EQ(java.sends(1), "b");
    EXPECT_EQ(java.isolation("b"), isolation) << release;
    java.sim.environment.run_for(isolation - 1);
    EXPECT_EQ(java.sends(5), meanwhile)
        << "up to 5.1.3, the next broker also gets the turns of the isolated one";
    java.sim.environment.run_for(1);
    EXPECT_NE(java.sends(3).find('b'), std::string::npos) << release;
  }
}

TEST(JavaRule, WithTheSwitchOnAnOldReleaseRetriesTheDeadBroker) {  // [SE-8] [SE-11]
  for (const auto& [release, brokers, isolation] :
       {std::tuple("4.2.0", "b b b", 600000), std::tuple("5.5.0", "b c", 10000)}) {
    JavaCluster java({.rule = release, .latency_switch = true});
    java.broker(1).stop();
    EXPECT_EQ(java.sends(1), brokers);
    EXPECT_EQ(java.isolation("b"), isolation) << release;
    java.sim.environment.run_for(1000);
    EXPECT_EQ(java.sim.producer->counters().isolated, std::set<std::string>{"b"});
  }
}

TEST(JavaRule, UsesTheTablesOfTheUser) {  // [FT-4]
  for (const auto& [release, after_error] : {std::pair("4.2.0", 900), std::pair("5.5.0", 700)}) {
    JavaCluster java({.rule = release,
                      .latency_switch = true,
                      .latency_table = core::LatencyTable{{20, 20000}, {700, 900}}});
    java.react(1, {.delay = 20});
    java.react(2, {.kind = Reaction::Kind::refuse, .code = kMessageIllegal});
    EXPECT_EQ(java.sends(2), "b, c");
    EXPECT_EQ(java.isolation("b"), 700);
    EXPECT_EQ(java.isolation("c"), after_error) << release;
    EXPECT_EQ(java.sends(2), "a, a");
  }
}

TEST(JavaRule, KeepsTheFaultItemOfABrokerWithoutARoute) {
  JavaCluster java({.rule = "4.2.0", .latency_switch = true});
  java.broker(1).stop();
  java.sends(1);
  java.sim.name_server.set_route("T", java.sim.route_on({0, 2}));
  java.sim.environment.run_for(40000);
  EXPECT_EQ(java.isolation("b"), 560000);
  EXPECT_TRUE(java.sim.producer->counters().isolated.empty());
}

TEST(JavaRule, SendsANegativeQueueIdAsJavaDoes) {  // [SE-13]
  JavaCluster java({.rule = "4.8.0", .latency_switch = true}, 3, 1,
                   std::numeric_limits<std::int32_t>::max() - 1);
  java.react(0, {.delay = 600});
  ASSERT_TRUE(java.send().ok());
  ASSERT_TRUE(java.send().ok());
  EXPECT_EQ(java.broker(0).stored().back().queue_id, -2);
}

TEST(JavaRule, AStaticTopicsMessageGoesToTheOwnerButTheMockBrokerIsRecorded) {
  JavaCluster java({.rule = "5.5.0", .latency_switch = true});
  core::RouteData route = java.sim.route_on({0, 1});
  route.topic_queue_mapping = {{"a", {"a", "__global__", 1, 2, {{{0, 0}}}}},
                               {"b", {"b", "__global__", 1, 2, {{{1, 0}}}}}};
  java.sim.name_server.set_route("T", route);
  ASSERT_TRUE(java.send().ok());
  ASSERT_TRUE(
      java.sim.send({.topic = "T", .body = "x"}, {.queue = {{"__syslo__global__", 0}}}).ok());
  EXPECT_EQ(java.broker(1).stored().at(0).queue_id, 1);
  EXPECT_EQ(java.broker(0).stored().at(0).queue_id, 0);
  EXPECT_EQ(java.shadow.state().items.begin()->first, "__syslo__global__");
}

// [PR-57]
TEST(JavaRule, ABurstTakesTurnsLikeTheSendsOfOneThread) {
  for (const char* release : kOldAndNewRelease) {
    JavaCluster java({.rule = release}, 4);
    std::map<core::QueueName, int> shares;
    for (int i = 0; i < 120; ++i)
      java.sim.producer->async_send(
          {.topic = "T", .body = "x"}, {},
          [&shares](const SendResult& result) { ++shares[result.queue]; });
    java.sim.environment.run_for(10000);
    EXPECT_EQ(shares.size(), 12U) << release;
    for (const auto& [queue, count] : shares) EXPECT_EQ(count, 10) << release;
  }
}

// [PR-58]
TEST(JavaRule, AnAttemptHasTheTimeThatTheReleaseGivesIt) {  // [SL-21] [SL-23] [SL-27]
  const auto silence = [](const producer::Settings& settings, bool blocking) {
    JavaCluster java(settings);
    java.react(1, {.kind = Reaction::Kind::silence});
    const SendResult result = blocking ? java.sim.send_sync() : java.send();
    EXPECT_LT(java.sim.environment.steps(), 100U)
        << "the producer does not poll for the end of the attempt";
    return brokers_tried(result) + " in " + std::to_string(result.time.total);
  };
  EXPECT_EQ(silence({.rule = "4.2.0"}, true), "b c in 3000");
  EXPECT_EQ(silence({.rule = "5.5.0"}, true), "b in 3000");
  EXPECT_EQ(silence({.attempt_cap = 500, .rule = "5.5.0"}, true), "b c in 500");
  EXPECT_EQ(silence({.rule = "5.5.0"}, false), "b in 4000");
}

TEST(JavaRule, ALateAnswerIsDropped) {
  JavaCluster java({.attempt_cap = 500, .rule = "5.5.0"});
  java.react(1, {.delay = 600});
  java.react(2, {.delay = 300});
  const SendResult result = java.sim.send_sync();
  EXPECT_EQ(result.queue.broker, "c");
  EXPECT_EQ(result.time.total, 800);
}

TEST(JavaRule, AnOldReleaseWaitsOnAClosedConnection) {  // [SL-26]
  JavaCluster java({.retries = 0, .rule = "4.2.0"});
  java.react(1, {.kind = Reaction::Kind::close, .delay = 100});
  const SendResult result = java.sim.send_sync();
  EXPECT_EQ(result.error.value().kind, SendErrorKind::no_answer);
  EXPECT_EQ(result.time.in_flight, 3000);
}

TEST(JavaRule, ARouteQueryEndsAtTheTimeoutAndLeavesTheSlotFree) {
  for (const char* release : kOldAndNewRelease) {
    JavaCluster java({.rule = release, .name_server_timeout = 20000});
    java.sim.name_server.freeze(true);
    const SendResult result = java.send();
    EXPECT_EQ(result.error.value().kind, SendErrorKind::timed_out) << release;
    EXPECT_LE(result.time.total, 3000);
    java.sim.name_server.freeze(false);
    EXPECT_TRUE(java.send().ok()) << release;
  }
}

TEST(JavaRule, AShutdownCancelsASendThatWaitsForARoute) {
  JavaCluster java({.rule = "5.5.0"});
  java.sim.name_server.freeze(true);
  std::optional<SendResult> outcome;
  java.sim.producer->async_send({.topic = "T", .body = "x"}, {},
                                [&outcome](SendResult result) { outcome = std::move(result); });
  java.sim.producer->async_shutdown(10, [] {});
  java.sim.environment.run_for(10000);
  EXPECT_EQ(outcome.value().error.value().kind, SendErrorKind::cancelled);
}

TEST(JavaRule, AOnewaySendEndsAtTheTimeout) {
  for (const IoStep stuck : {IoStep::connect, IoStep::write}) {
    JavaCluster java({.rule = "5.5.0", .connect_timeout = 20000});
    java.faults = [stuck](IoStep step, std::size_t, const Address& peer) {
      return step == stuck && peer.host == "host-b" ? IoFault{IoFault::Kind::silence} : IoFault{};
    };
    const SendResult result = java.oneway();
    EXPECT_EQ(result.error.value().kind, SendErrorKind::no_answer);
    EXPECT_EQ(result.time.total, 3000);
  }
}

// [PR-59]
TEST(JavaRule, TheErrorNamesTheRealCause) {
  for (const char* release : kOldAndNewRelease) {
    JavaCluster java({.rule = release}, 1, 1);
    const auto error = [&java](const char* topic = "T") {
      return java.sim.send_sync({.topic = topic, .body = "x"}).error.value();
    };
    java.react(0, {.kind = Reaction::Kind::refuse, .code = kServiceNotAvailable});
    EXPECT_EQ(error().code, kServiceNotAvailable) << release;
    java.react(0, {.kind = Reaction::Kind::garbage});
    EXPECT_EQ(error().kind, SendErrorKind::connection_lost) << release;
    java.broker(0).stop();
    EXPECT_EQ(error().kind, SendErrorKind::connect_failed) << release;
    // [SL-43]
    EXPECT_EQ(java.oneway().error.value().kind, SendErrorKind::connect_failed) << release;
    EXPECT_EQ(error("unknown").kind, SendErrorKind::no_route) << release;
    EXPECT_EQ(error("a b").kind, SendErrorKind::invalid_message) << release;
    java.sim.name_server.stop();
    java.sim.environment.run_for(250);  // the producer remembers the unknown template for so long
    EXPECT_EQ(error("other").kind, SendErrorKind::no_name_server) << release;
  }
}

TEST(JavaRule, AnUncheckedErrorDoesNotHideAStoredMessage) {  // [SL-29] [SL-36]
  JavaCluster java({.retry_not_ok = true, .rule = "5.5.0"});
  java.react(1, {.status = protocol::ResponseCode::flush_disk_timeout});
  java.react(2, {.kind = Reaction::Kind::garbage});
  const SendResult result = java.sim.send_sync();
  EXPECT_EQ(brokers_tried(result), "b c");
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(result.status, producer::SendStatus::flush_disk_timeout);
  EXPECT_EQ(result.queue.broker, "b");
}

// [PR-60]
TEST(JavaRule, TheDetectorFindsABrokerThatAnswersAgain) {
  for (const bool detector : {false, true}) {
    JavaCluster java({.rule = "5.5.0", .latency_switch = true, .detector = detector});
    java.react(1, {.kind = Reaction::Kind::refuse, .code = kServiceNotAvailable});
    EXPECT_EQ(java.sends(1), "b c");
    java.broker(1).freeze(true);
    java.sim.environment.run_for(5000);
    EXPECT_FALSE(java.shadow.state().items.at("b").reachable);
    java.broker(1).freeze(false);
    java.sim.environment.run_for(4000);
    EXPECT_EQ(java.shadow.state().items.at("b").reachable, detector);
    EXPECT_EQ(java.isolation("b"), 1000) << "a probe ends no isolation";
  }
}

TEST(JavaRule, AnUnknownReleaseIsRefusedByStart) {
  SimCluster sim;
  EXPECT_THROW(sim.start({.rule = "4.5"}), producer::SettingsError);
  EXPECT_EQ(sim.send().error.value().kind, SendErrorKind::not_started);
}

}  // namespace
}  // namespace sidestep::test
