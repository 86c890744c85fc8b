// <sidestep/fault_strategy.h>: errors, lifetimes, and the calls for which the model has no event.
// proptests/fault_strategy_test.cpp compares all other calls with the model.
#include "fault_strategy.h"

#include <gtest/gtest.h>

#include <set>

#include "core/rule.h"

namespace sidestep {
namespace {

using namespace std::chrono_literals;
using Times = std::vector<std::chrono::milliseconds>;

/// "bad PART" or "lacks PART" for the error that the call throws.
template <class Call>
std::string error_of(Call call) {
  try {
    call();
  } catch (const FaultStrategyError& error) {
    return (error.kind() == FaultStrategyError::Kind::bad_argument ? "bad " : "lacks ") +
           error.part();
  }
  return "no error";
}
#define EXPECT_ERROR(call, error) EXPECT_EQ(error_of([&] { (void)(call); }), error)

std::string error_with(const MQFaultStrategy::Settings& settings) {
  return error_of([&] { const MQFaultStrategy strategy(settings); });
}

TEST(FaultStrategy, TheSwitchIsOffByDefault) {
  MQFaultStrategy strategy;
  EXPECT_FALSE(strategy.is_send_latency_fault_enable());
  strategy.update_fault_item("a", 600ms, true, 0ms);
  EXPECT_TRUE(strategy.latency_fault_tolerance().is_available("a", 0ms));
}

TEST(FaultStrategy, ShowsTheTablesOfItsRule) {
  const MQFaultStrategy classic;
  EXPECT_EQ(classic.latency_max(), (Times{50ms, 100ms, 550ms, 1s, 2s, 3s, 15s}));
  EXPECT_EQ(classic.not_available_duration(), (Times{0s, 0s, 30s, 1min, 2min, 3min, 10min}));
  EXPECT_EQ(classic.compute_not_available_duration(549ms), 0s);
  EXPECT_EQ(classic.compute_not_available_duration(550ms), 30s);
  EXPECT_EQ(MQFaultStrategy({.rule = "5.5.1"}).compute_not_available_duration(550ms), 2s);
  const MQFaultStrategy own({.latency_max = Times{1ms, 2ms, 3ms, 4ms, 5ms, 6ms, 7ms}});
  EXPECT_EQ(own.compute_not_available_duration(3ms), 30s);
}

TEST(FaultStrategy, TheTableIsolatesForAnyDuration) {
  for (const std::string rule : {"classic", "4.9.8", "5.5.1"}) {
    LatencyFaultTolerance table = MQFaultStrategy({.rule = rule}).latency_fault_tolerance();
    table.update_fault_item("a", 1ms, 70ms, 5ms);
    EXPECT_FALSE(table.is_available("a", 74ms)) << rule;
    EXPECT_TRUE(table.is_available("a", 75ms)) << rule;
    table.update_fault_item("a", 1ms, 1ms, 5ms);
    EXPECT_EQ(table.is_available("a", 6ms), rule != "5.5.1") << rule;
  }
}

TEST(FaultStrategy, ChanceDecidesBetweenEqualBrokers) {
  for (const std::string rule : {"classic", "4.9.0"}) {
    MQFaultStrategy strategy({.rule = rule, .send_latency_fault_enable = true, .seed = 1});
    TopicPublishInfo topic(strategy, {{"a", 1}, {"b", 1}, {"c", 1}});
    for (const char* broker : {"a", "b", "c"}) strategy.update_fault_item(broker, 1ms, true, 0ms);
    std::set<std::string> selected, picked;
    for (int i = 0; i < 50; ++i)
      selected.insert(strategy.select_one_message_queue(topic, 0ms).broker_name);
    for (int i = 0; i < 50; ++i)
      picked.insert(strategy.latency_fault_tolerance().pick_one_at_least(0ms).value());
    EXPECT_EQ(selected.size(), 3U) << rule;
    EXPECT_EQ(picked.size(), 3U) << rule;
  }
}

TEST(FaultStrategy, WithoutASeedProducersStartAtDifferentQueues) {
  std::set<MessageQueue> first;
  for (int i = 0; i < 5; ++i) {
    MQFaultStrategy strategy;
    first.insert(TopicPublishInfo(strategy, {{"a", 65536}}).select_one_message_queue());
  }
  EXPECT_GT(first.size(), 1U);
}

TEST(FaultStrategy, ATopicKnowsItsQueuesOnEachBroker) {
  for (const std::string rule : {"classic", "4.9.8", "strict"}) {
    MQFaultStrategy strategy({.rule = rule});
    TopicPublishInfo topic(strategy, {{"b", 1}, {"a", 2}});
    EXPECT_EQ(topic.message_queue_list(),
              (std::vector<MessageQueue>{{"a", 0}, {"a", 1}, {"b", 0}}));
    EXPECT_EQ(topic.get_queue_id_by_broker("a"), 2);
    topic.set_brokers({{"b", 3}});
    EXPECT_EQ(topic.get_queue_id_by_broker("a"), -1);
    EXPECT_EQ(topic.get_queue_id_by_broker("b"), 3);
  }
}

TEST(FaultStrategy, RefusesBadSettings) {
  EXPECT_EQ(error_with({.rule = "4.10.0"}), "bad rule");
  EXPECT_EQ(error_with({.rule = "classic-off"}), "bad rule");
  EXPECT_EQ(error_with({.latency_max = Times{1ms}}), "bad latency_max");
  EXPECT_EQ(error_with({.not_available_duration = Times{}}), "bad not_available_duration");
  EXPECT_EQ(error_with({.latency_max = Times{2ms, 1ms}, .not_available_duration = Times{1s, 2s}}),
            "bad latency_max");
  EXPECT_EQ(error_with({.latency_max = Times{1ms}, .not_available_duration = Times{-1s}}),
            "bad not_available_duration[0]");
  EXPECT_EQ(error_with({.rule = "strict", .tolerance = 0ms}), "bad tolerance");
  EXPECT_EQ(error_with({.tolerance = 25ms}), "lacks tolerance");
  EXPECT_EQ(error_with({.rule = "strict", .send_latency_fault_enable = false}),
            "lacks send_latency_fault_enable");
  EXPECT_EQ(error_with({.rule = "strict", .latency_max = Times{}}), "lacks latency_max");
  EXPECT_EQ(error_with({.rule = "strict", .not_available_duration = Times{}}),
            "lacks not_available_duration");
}

TEST(FaultStrategy, RefusesBadBrokersAndKeepsTheOldOnes) {
  MQFaultStrategy strategy;
  TopicPublishInfo topic(strategy, {{"a", 1}});
  EXPECT_ERROR(TopicPublishInfo(strategy, {}), "bad brokers");
  EXPECT_ERROR(topic.set_brokers({{"", 1}}), "bad brokers[0].broker_name");
  EXPECT_ERROR(topic.set_brokers({{"b", 1}, {"b", 2}}), "bad brokers[1].broker_name");
  EXPECT_ERROR(topic.set_brokers({{"b", 0}}), "bad brokers[0].write_queue_nums");
  EXPECT_ERROR(topic.set_brokers({{"b", 65536}, {"c", 1}}), "bad brokers[1].write_queue_nums");
  EXPECT_EQ(topic.message_queue_list(), (std::vector<MessageQueue>{{"a", 0}}));
}

TEST(FaultStrategy, RefusesBadArguments) {
  MQFaultStrategy strategy, other;
  TopicPublishInfo topic(strategy, {{"a", 1}});
  LatencyFaultTolerance table = strategy.latency_fault_tolerance();
  const std::chrono::milliseconds too_late(std::int64_t{1} << 61);
  EXPECT_ERROR(other.select_one_message_queue(topic, 0ms), "bad topic");
  EXPECT_ERROR(strategy.select_one_message_queue(topic, -1ms), "bad now");
  EXPECT_ERROR(strategy.select_one_message_queue(topic, too_late), "bad now");
  EXPECT_ERROR(strategy.select_one_message_queue(topic, "", 0ms), "bad last_broker_name");
  EXPECT_ERROR(strategy.update_fault_item("", 1ms, false, 0ms), "bad broker_name");
  EXPECT_ERROR(strategy.update_fault_item("a", -1ms, false, 0ms), "bad current_latency");
  EXPECT_ERROR(table.update_fault_item("a", 1ms, too_late, 0ms), "bad not_available_duration");
  EXPECT_ERROR(table.is_available("a", -1ms), "bad now");
  EXPECT_ERROR(table.pick_one_at_least(-1ms), "bad now");
  using enum core::ObservationKind;
  EXPECT_ERROR(strategy.report_result("a", answer, 2ms, 1ms), "bad started");
  EXPECT_ERROR(strategy.report_result("a", handed_off, 0ms, 1ms), "bad what");
  EXPECT_ERROR(strategy.report_result("a", answer, 0ms, 1ms, 2), "bad code");
  EXPECT_ERROR(strategy.report_result("a", broker_error, 0ms, 1ms), "bad code");
  EXPECT_ERROR(strategy.report_result("a", silent, 0ms, 1ms, 2), "bad code");
}

template <class... Arguments>
constexpr bool kSelectsWith = requires(MQFaultStrategy strategy, TopicPublishInfo topic) {
  strategy.select_one_message_queue(topic, Arguments{}..., 0ms);
};

// Java passes null for a first attempt. As a std::string_view, that would crash.
TEST(FaultStrategy, NullAsTheLastBrokerDoesNotCompile) {
  EXPECT_TRUE((kSelectsWith<std::string, bool>));
  EXPECT_FALSE((kSelectsWith<std::nullptr_t>));
  EXPECT_FALSE((kSelectsWith<std::nullptr_t, bool>));
}

TEST(FaultStrategy, ClassicRefusesTheCallsOfLaterRules) {
  MQFaultStrategy strategy;
  TopicPublishInfo topic(strategy, {{"a", 1}});
  EXPECT_ERROR(strategy.report_start("a", 0ms), "lacks report_start");
  EXPECT_ERROR(strategy.select_for_retry(topic, {"a"}, 0ms), "lacks select_for_retry");
  EXPECT_ERROR(strategy.select_one_message_queue(topic, "a", true, 0ms), "lacks reset_index");
  EXPECT_ERROR(strategy.update_fault_item("a", 1ms, true, false, 0ms), "lacks reachable");
}

TEST(FaultStrategy, StrictRefusesTheCallsOfJava) {
  MQFaultStrategy strategy({.rule = "strict"});
  TopicPublishInfo topic(strategy, {{"a", 1}});
  LatencyFaultTolerance table = strategy.latency_fault_tolerance();
  EXPECT_ERROR(strategy.select_for_retry(topic, {"a", ""}, 0ms), "bad tried[1]");
  EXPECT_ERROR(strategy.select_one_message_queue(topic, "a", 0ms), "lacks last_broker_name");
  EXPECT_ERROR(strategy.select_one_message_queue(topic, "a", true, 0ms), "lacks last_broker_name");
  EXPECT_ERROR(strategy.update_fault_item("a", 1ms, true, 0ms), "lacks update_fault_item");
  EXPECT_ERROR(strategy.update_fault_item("a", 1ms, true, true, 0ms), "lacks update_fault_item");
  EXPECT_ERROR(strategy.compute_not_available_duration(1ms),
               "lacks compute_not_available_duration");
  EXPECT_ERROR(strategy.latency_max(), "lacks latency_max");
  EXPECT_ERROR(strategy.not_available_duration(), "lacks not_available_duration");
  EXPECT_ERROR(strategy.is_send_latency_fault_enable(), "lacks is_send_latency_fault_enable");
  EXPECT_ERROR(strategy.set_send_latency_fault_enable(true), "lacks set_send_latency_fault_enable");
  EXPECT_ERROR(table.update_fault_item("a", 1ms, 1ms, 0ms), "lacks update_fault_item");
  EXPECT_ERROR(table.pick_one_at_least(0ms), "lacks pick_one_at_least");
  EXPECT_ERROR(topic.select_one_message_queue(),
               "lacks TopicPublishInfo::select_one_message_queue");
  EXPECT_ERROR(topic.select_one_message_queue("a"),
               "lacks TopicPublishInfo::select_one_message_queue");
}

TEST(FaultStrategy, ObjectsMayBeMovedAndDestroyedInAnyOrder) {
  MQFaultStrategy first;
  TopicPublishInfo topic(first, {{"a", 1}});
  std::optional<MQFaultStrategy> second = std::move(first);
  TopicPublishInfo moved = std::move(topic);
  EXPECT_EQ(second->select_one_message_queue(moved, 0ms), (MessageQueue{"a", 0}));
  EXPECT_ERROR(first.latency_fault_tolerance(), "bad strategy");
  EXPECT_ERROR(topic.message_queue_list(), "bad topic");
  second.reset();
  EXPECT_EQ(moved.select_one_message_queue(), (MessageQueue{"a", 0}));
}

TEST(RuleNames, EveryPublishedReleaseIsKnown) {
  const std::vector<std::string_view> releases = core::published_releases();
  EXPECT_GE(releases.size(), 38U);
  EXPECT_EQ(releases.front(), "4.0.0");
  for (const std::string_view release : releases)
    EXPECT_NE(core::find_rule(release), nullptr) << release;
  EXPECT_EQ(core::find_rule("classic"), core::find_rule("4.2.0"));
}

TEST(RuleNames, AnUnknownReleaseGetsItsNeighbours) {
  using core::unknown_rule_message;
  const std::string newest(core::published_releases().back());
  EXPECT_EQ(unknown_rule_message("4.10.0"),
            "4.10.0: no such rule; the nearest releases are 4.9.8 and 5.0.0");
  EXPECT_EQ(unknown_rule_message("3.5.8"), "3.5.8: no such rule; the oldest release is 4.0.0");
  EXPECT_EQ(unknown_rule_message("99"), "99: no such rule; the newest known release is " + newest);
  EXPECT_EQ(unknown_rule_message("4.1.0-incubating"),
            "4.1.0-incubating: no such rule; write 4.1.0");
  EXPECT_EQ(
      unknown_rule_message("Classic"),
      "Classic: no such rule; use strict, classic, or a Java release from 4.0.0 to " + newest);
}

}  // namespace
}  // namespace sidestep
