// The producer with `classic` and `modern`. The expected choices and isolations follow from their
// specifications.
#include <gtest/gtest.h>

#include <map>

#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

using producer::ClassicRule;
using producer::ModernRule;
using producer::RuleChoice;

const RuleChoice kClassicAndModern[] = {ClassicRule{}, ModernRule{}};
const RuleChoice kClassicOn = ClassicRule{.send_latency_fault_enable = true};
const RuleChoice kModernOn = ModernRule{.send_latency_fault_enable = true};

/// A new counter starts at 0, so that the first send goes to position 1.
struct JavaCluster : WatchedCluster {
  explicit JavaCluster(const producer::Settings& settings, std::int32_t queues = 1,
                       std::size_t brokers = 3)
      : WatchedCluster(settings, queues, brokers) {
    sim.environment.run_for(1);  // start() has drawn its random numbers by now
    sim.environment.set_random_numbers({0});
  }

  void react(std::size_t i, const Reaction& reaction) {
    broker(i).react([reaction](const protocol::Command& request) {
      return test_cluster::is_send(request) ? reaction : Reaction{};
    });
  }
  /// Makes async sends, and returns the brokers of their attempts: "b c, a".
  std::string sends(int count) {
    std::string all;
    for (int i = 0; i < count; ++i) all += (i == 0 ? "" : ", ") + brokers_tried(send());
    return all;
  }
  /// The isolated brokers after so many ms. The producer looks once a second.
  std::string isolated_after(Millis wait) {
    sim.environment.run_for(wait);
    return sim.isolated();
  }
};

// [PR-56]
TEST(JavaRule, WithLatencyFaultOffOnlyARetryAvoidsABroker) {
  for (const RuleChoice& rule : kClassicAndModern) {
    JavaCluster java({.rule = rule});
    java.broker(1).stop();
    EXPECT_EQ(java.sends(4), "b c, a, b c, a") << rule.index();
    EXPECT_EQ(java.isolated_after(1000), "");
  }
}

TEST(JavaRule, WithLatencyFaultOnASlowBrokerIsIsolatedAsTheTableSays) {
  for (const auto& [rule, isolation, meanwhile] : {std::tuple(kClassicOn, 30000, "c, a, c, c, a"),
                                                   std::tuple(kModernOn, 2000, "c, a, c, a, c")}) {
    JavaCluster java({.rule = rule});
    java.react(1, {.delay = 600});
    EXPECT_EQ(java.sends(1), "b");
    java.sim.environment.run_for(isolation - 1);
    EXPECT_EQ(java.sends(5), meanwhile)
        << "in classic, the next broker also gets the turns of the isolated one";
    java.sim.environment.run_for(1);
    EXPECT_NE(java.sends(3).find('b'), std::string::npos) << rule.index();
  }
}

TEST(JavaRule, WithLatencyFaultOnClassicRetriesTheDeadBroker) {  // [SE-8] [SE-11]
  for (const auto& [rule, brokers, isolation] :
       {std::tuple(kClassicOn, "b b b", 600000), std::tuple(kModernOn, "b c", 10000)}) {
    JavaCluster java({.rule = rule});
    java.broker(1).stop();
    EXPECT_EQ(java.sends(1), brokers);
    EXPECT_EQ(java.isolated_after(isolation - 1000), "b");
    EXPECT_EQ(java.isolated_after(2000), "");
  }
}

TEST(JavaRule, UsesTheTablesOfTheUser) {  // [FT-4]
  const std::vector latencies{20ms, 20000ms}, isolations{1500ms, 2500ms};
  for (const auto& [rule, later] :
       {std::pair(RuleChoice(ClassicRule{true, latencies, isolations}), "c"),
        std::pair(RuleChoice(ModernRule{true, latencies, isolations}), "")}) {
    JavaCluster java({.rule = rule});
    java.react(1, {.delay = 20});
    java.react(2, refusal(kMessageIllegal));
    EXPECT_EQ(java.sends(2), "b, c");
    EXPECT_EQ(java.sends(2), "a, a");
    EXPECT_EQ(java.isolated_after(2000), later) << "an error counts as 30 s or as 10 s";
  }
}

TEST(JavaRule, KeepsTheFaultItemOfABrokerWithoutARoute) {
  JavaCluster java({.rule = kClassicOn});
  java.broker(1).stop();
  java.sends(1);
  java.sim.name_server.set_route("T", java.sim.route_on({0, 2}));
  EXPECT_EQ(java.isolated_after(40000), "");
  java.sim.publish("T", 1);
  EXPECT_EQ(java.isolated_after(40000), "b");
}

TEST(JavaRule, AStaticTopicsMessageGoesToTheOwner) {
  JavaCluster java({.rule = kModernOn});
  RouteData route = java.sim.route_on({0, 1});
  route.topic_queue_mapping = {{"a", {"a", "__global__", 1, 2, {{{0, 0}}}}},
                               {"b", {"b", "__global__", 1, 2, {{{1, 0}}}}}};
  java.sim.name_server.set_route("T", route);
  ASSERT_TRUE(java.send().ok());
  ASSERT_TRUE(
      java.sim.send({.topic = "T", .body = "x"}, {.queue = {{"__syslo__global__", 0}}}).ok());
  EXPECT_EQ(java.broker(1).stored().at(0).queue_id, 1);
  EXPECT_EQ(java.broker(0).stored().at(0).queue_id, 0);
}

// [PR-57]
TEST(JavaRule, EachThreadHasItsOwnCounter) {
  JavaCluster java({.rule = ModernRule{}});
  EXPECT_EQ(java.sends(1), "b");
  for (int thread = 0; thread < 2; ++thread) EXPECT_EQ(brokers_tried(java.sim.send_sync()), "b");
  EXPECT_EQ(java.sends(1), "c");
}

// [PR-57]
TEST(JavaRule, ABurstTakesTurnsLikeTheSendsOfOneThread) {
  for (const RuleChoice& rule : kClassicAndModern) {
    JavaCluster java({.rule = rule}, 4);
    std::map<MessageQueue, int> shares;
    for (int i = 0; i < 120; ++i)
      java.sim.producer->async_send(
          {.topic = "T", .body = "x"}, {},
          [&shares](error_code, const SendResult& result) { ++shares[result.queue]; });
    java.sim.environment.run_for(10000);
    EXPECT_EQ(shares.size(), 12U) << rule.index();
    for (const auto& [queue, count] : shares) EXPECT_EQ(count, 10) << rule.index();
  }
}

// [PR-58]
TEST(JavaRule, AnAttemptHasTheTimeThatTheRuleGivesIt) {  // [SL-21] [SL-23]
  const auto silence = [](const producer::Settings& settings, bool blocking) {
    JavaCluster java(settings);
    java.react(1, {.kind = Reaction::Kind::silence});
    const SendResult result = blocking ? java.sim.send_sync() : java.send();
    EXPECT_LT(java.sim.environment.steps(), 100U)
        << "the producer does not poll for the end of the attempt";
    return brokers_tried(result) + " in " + std::to_string(result.time.total.count());
  };
  EXPECT_EQ(silence({.rule = ClassicRule{}}, true), "b c in 3000");
  EXPECT_EQ(silence({.rule = ModernRule{}}, true), "b in 3000");
  EXPECT_EQ(silence({.attempt_timeout = 500ms, .rule = ModernRule{}}, true), "b c in 500");
  EXPECT_EQ(silence({.rule = ModernRule{}}, false), "b in 3000");
}

// [PR-58]
TEST(JavaRule, NoAttemptIsMadeWithoutTime) {
  JavaCluster java({.rule = kModernOn});
  java.react(1, {.kind = Reaction::Kind::silence});
  const SendResult result = java.sim.send_sync();
  EXPECT_EQ(brokers_tried(result), "b");
  EXPECT_EQ(result.error.value().kind, SendErrorKind::no_response);
  EXPECT_EQ(java.sim.send({.topic = "T", .body = "x"}, {.timeout = 0s}).error.value().kind,
            SendErrorKind::expired_unsent);
  EXPECT_EQ(java.isolated_after(1000), "b");
}

TEST(JavaRule, ALateResponseIsDropped) {
  JavaCluster java({.attempt_timeout = 500ms, .rule = ModernRule{}});
  java.react(1, {.delay = 600});
  java.react(2, {.delay = 300});
  const SendResult result = java.sim.send_sync();
  EXPECT_EQ(result.queue.broker_name, "c");
  EXPECT_EQ(result.time.total, 800ms);
}

TEST(JavaRule, AOnewaySendEndsAtTheTimeout) {
  for (const IoStep stuck : {IoStep::connect, IoStep::write}) {
    JavaCluster java({.rule = ModernRule{}, .connect_timeout = 20s});
    java.faults = [stuck](IoStep step, std::size_t, const Address& peer) {
      return step == stuck && peer.host == "host-b" ? IoFault{IoFault::Kind::silence} : IoFault{};
    };
    const SendResult result = java.sim.send_oneway();
    EXPECT_EQ(result.error.value().kind, SendErrorKind::no_response);
    EXPECT_EQ(result.time.total, 3s);
  }
}

TEST(JavaRule, AnUncheckedErrorDoesNotHideAStoredMessage) {  // [SL-29] [SL-36]
  JavaCluster java({.retry_not_ok = true, .rule = ModernRule{}});
  java.react(1, {.status = protocol::ResponseCode::flush_disk_timeout});
  java.react(2, refusal(0));  // SUCCESS without its fields
  const SendResult result = java.sim.send_sync();
  EXPECT_EQ(brokers_tried(result), "b c");
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(result.status, producer::SendStatus::flush_disk_timeout);
  EXPECT_EQ(result.queue.broker_name, "b");
}

TEST(JavaRule, ACorruptFrameIsATransportError) {  // [SL-60]
  for (const auto& [rule, brokers] :
       {std::pair(kClassicOn, "b b b"), std::pair(kModernOn, "b c")}) {
    JavaCluster java({.rule = rule});
    java.react(1, {.kind = Reaction::Kind::garbage});
    EXPECT_EQ(java.sends(1), brokers);
    EXPECT_EQ(java.isolated_after(1000), "b");
  }
}

TEST(JavaRule, ModernResendsOnceAfterGoAway) {  // [SL-61]
  struct Case {
    RuleChoice rule;
    int go_aways;
    bool succeeds;
    std::string attempts, isolated;
  };
  for (const Case& c : {Case{kModernOn, 1, true, "b", ""}, Case{kModernOn, 2, true, "b c", "b"},
                        Case{kClassicOn, 1, false, "b", "b"}}) {
    JavaCluster java({.rule = c.rule});
    java.broker(1).react([left = c.go_aways](const protocol::Command& request) mutable {
      if (!test_cluster::is_send(request) || left-- <= 0) return Reaction{};
      return refusal(kGoAway);
    });
    const SendResult result = java.sim.send_sync();
    EXPECT_EQ(result.ok(), c.succeeds);
    EXPECT_EQ(brokers_tried(result), c.attempts);
    EXPECT_EQ(java.isolated_after(1000), c.isolated);
  }
}

TEST(JavaRule, BadSettingsAreRefusedByStart) {
  SimCluster sim;
  EXPECT_THROW(sim.start({.rule = ModernRule{.latency_max = std::vector{1ms}}}),
               producer::SettingsError);
  EXPECT_EQ(sim.send().error.value().kind, SendErrorKind::not_started);
}

}  // namespace
}  // namespace sidestep::test
