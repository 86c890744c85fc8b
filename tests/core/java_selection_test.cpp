// The selections of Classic and Modern: the examples of their specifications, and the defects that
// docs/properties.md and docs/java-bugs.md describe. The expectations are derived from the
// specification.
#include <gtest/gtest.h>

#include "sidestep/fault_strategy.h"

namespace sidestep {
namespace {

using namespace std::chrono_literals;

/// sendLatencyFaultEnable is on, and a pick sorts equal fault items by name.
template <class Rule>
class Selection : public testing::Test {
 protected:
  void set_route(const Route& route, std::int32_t counter) {
    topic.set_route(route);
    topic.set_send_which_queue(counter);
  }
  void responds(const char* broker, Duration latency) {
    strategy.update_fault_item(broker, latency, false, now);
  }
  void fails(const char* broker, Duration latency = 10ms) {
    strategy.update_fault_item(broker, latency, true, now);
  }

  /// The queues of so many selections: "a0 b0".
  std::string select(int count = 1, const char* last_broker = "") {
    std::string queues;
    for (int i = 0; i < count; ++i) {
      const auto [broker, id] = strategy.select_one_message_queue(topic, last_broker, now);
      queues += (i == 0 ? "" : " ") + broker + std::to_string(id);
    }
    return queues;
  }
  std::string retry(const char* last_broker) { return select(1, last_broker); }
  std::string picks(int count) {
    std::string brokers;
    for (int i = 0; i < count; ++i) brokers += table.pick_one_at_least(now).value_or("-");
    return brokers;
  }

  std::int32_t random_number = 0;
  MQFaultStrategy<Rule> strategy{
      {.send_latency_fault_enable = true,
       .random = [this] { return random_number; },
       .tie_breaker = [](std::string_view name) { return static_cast<std::uint32_t>(name[0]); }}};
  LatencyFaultTolerance<Rule>& table = strategy.latency_fault_tolerance();
  TopicPublishInfo<Rule> topic{strategy, {}};
  Time now{};
};
using ClassicSelection = Selection<Classic>;
using ModernSelection = Selection<Modern>;

// [FT-2] [FT-4] [FT-9] [SE-7] [SE-11]
TEST_F(ClassicSelection, TheExampleOfTheSpecification) {
  set_route({{"a", 2}, {"b", 2}}, 3);
  EXPECT_EQ(select(), "a0");
  responds("a", 600ms);
  EXPECT_EQ(select(2), "b0 b0");
  EXPECT_EQ(retry("a"), "a1");
  now += 30s;
  EXPECT_EQ(select(3), "b0 b1 a1");
  EXPECT_EQ(topic.send_which_queue(), 12);
}

// [SE-8] [SE-16]
TEST_F(ClassicSelection, ARetryRevisitsTheLastBroker) {
  set_route({{"a", 2}, {"b", 2}}, 1);
  EXPECT_EQ(select(3, "a"), "a0 a0 a0");
  EXPECT_EQ(retry("gone"), "b0");
}

TEST_F(ClassicSelection, OneQueueGetsTheShareOfAnIsolatedBroker) {
  set_route({{"a", 3}, {"b", 3}}, 5);
  fails("a");
  EXPECT_EQ(select(6), "b0 b0 b0 b0 b1 b2");
}

// [FT-5] [SE-3] [SE-5] [SE-6]
TEST_F(ClassicSelection, OneQueueGetsMostRetriesWithTheSwitchOff) {
  strategy.set_send_latency_fault_enable(false);
  set_route({{"a", 3}, {"b", 3}}, 5);
  fails("b");
  EXPECT_EQ(select(6, "a"), "b0 b0 b0 b0 b1 b2");
  set_route({{"a", 3}}, 0);
  EXPECT_EQ(retry("a"), "a2");
}

// [SE-12] [SE-21]
TEST_F(ClassicSelection, TheFallbackOverwritesTheList) {
  set_route({{"a", 1}, {"b", 1}}, 1);
  fails("a");
  EXPECT_EQ(retry("a"), "a0");
  EXPECT_EQ(topic.message_queue_list(), (std::vector<MessageQueue>{{"a", 0}, {"a", 0}}));
}

TEST_F(ClassicSelection, TheFallbackUsesOneQueueOfThree) {
  set_route({{"a", 3}}, 0);
  fails("a");
  EXPECT_EQ(select(3), "a0 a0 a0");
}

// [SE-15]
TEST_F(ClassicSelection, TheFallbackEndsAnIsolationInAnotherTopic) {
  set_route({{"a", 1}}, 0);
  fails("a", 20ms);
  fails("x");
  EXPECT_EQ(select(), "a0");
  EXPECT_TRUE(table.is_available("x", now));
}

// [FT-6]
TEST_F(ClassicSelection, AFastResponseEndsAnIsolation) {
  fails("a");
  responds("a", 40ms);
  EXPECT_TRUE(table.is_available("a", now));
}

// [FT-20] [FT-22] [FT-23]
TEST_F(ClassicSelection, APickTakesTurnsAmongTheBetterHalf) {
  EXPECT_EQ(picks(1), "-");
  for (const char* broker : {"d", "c", "b", "a"}) responds(broker, 10ms);
  EXPECT_EQ(picks(4), "baba");
  responds("d", 1ms);
  EXPECT_EQ(picks(4), "adad");
}

// [FT-21]
TEST_F(ClassicSelection, APickComparesAvailabilityThenLatencyThenTheEnd) {
  fails("x", 100ms);  // for 10 minutes
  responds("y", 2s);  // for 2 minutes
  EXPECT_EQ(picks(1), "x");
  fails("x", 2s);
  EXPECT_EQ(picks(1), "y");
  fails("x", 1ms);
  now += 2min;
  EXPECT_EQ(picks(1), "y");
}

TEST_F(ClassicSelection, EqualLotsStillGiveOneBroker) {
  fails("a1");
  fails("a2");
  EXPECT_EQ(picks(1), "a1");
}

// [IX-1] [IX-2] [IX-7] 2^31 - 1 has the position 1 of 3.
TEST_F(ClassicSelection, TheOverflowLosesTurnsAndAvailableBrokers) {
  set_route({{"a", 1}, {"b", 1}, {"c", 1}}, INT32_MAX - 2);
  EXPECT_EQ(select(3), "a0 b0 a0");
  fails("a");
  fails("b");
  topic.set_send_which_queue(INT32_MAX - 1);
  EXPECT_EQ(select(), "a0");
}

// [FT-7] [FT-8] [SE-17] [SE-18]
TEST_F(ModernSelection, TheExampleOfTheSpecification) {
  set_route({{"a", 2}, {"b", 1}, {"c", 1}}, 3);
  EXPECT_EQ(select(), "a0");
  responds("a", 600ms);
  EXPECT_EQ(select(), "b0");
  strategy.update_fault_item("b", 100ms, true, /*reachable=*/false, now);
  EXPECT_EQ(retry("b"), "c0");
  EXPECT_EQ(retry("c"), "a0");
  responds("a", 5ms);
  now += 1999ms;
  EXPECT_EQ(select(), "c0");
  now += 1ms;
  EXPECT_EQ(select(), "a0");
  EXPECT_EQ(topic.send_which_queue(), 16);
}

// [FT-1] [FT-3]
TEST_F(ModernSelection, EachLevelOfTheTableBeginsAtItsLatency) {
  std::chrono::milliseconds below = 0s;
  for (const auto& [latency, isolation] : {std::pair{50ms, 0s},
                                           {100ms, 0s},
                                           {550ms, 2s},
                                           {1800ms, 5s},
                                           {3000ms, 6s},
                                           {5000ms, 10s},
                                           {15000ms, 30s}}) {
    EXPECT_EQ(strategy.compute_not_available_duration(latency - 1ms), below);
    EXPECT_EQ(strategy.compute_not_available_duration(latency), isolation);
    below = isolation;
  }
}

TEST_F(ModernSelection, AnUnreachableBrokerIsAvailableAfter10Seconds) {
  set_route({{"a", 1}, {"b", 1}}, 1);
  strategy.update_fault_item("a", 1ms, true, /*reachable=*/false, now);
  now += 9999ms;
  EXPECT_EQ(select(), "b0");
  now += 1ms;
  EXPECT_EQ(select(), "a0");
}

TEST_F(ModernSelection, ARetryPrefersAnIsolatedBrokerToTheLastOne) {
  set_route({{"a", 1}, {"b", 1}}, 1);
  fails("b");
  EXPECT_EQ(retry("a"), "b0");
}

TEST_F(ModernSelection, ARetryMayUseTheOnlyBroker) {
  set_route({{"a", 4}}, 0);
  EXPECT_EQ(retry("a"), "a1");
  strategy.set_send_latency_fault_enable(false);
  EXPECT_EQ(retry("a"), "a2");
}

// [IX-8] [SE-20]
TEST_F(ModernSelection, MostRetriesGoToTheNextBroker) {
  set_route({{"a", 1}, {"b", 1}, {"c", 1}}, 0);
  std::string brokers;
  for (random_number = 0; random_number < 6; ++random_number)
    brokers += strategy.select_one_message_queue(topic, "a", true, now).broker_name;
  EXPECT_EQ(brokers, "bcbbcb");
}

// [FT-25]
TEST_F(ModernSelection, APickTakesAReachableBroker) {
  set_route({{"without an item", 1}}, 0);
  strategy.update_fault_item("a", 1ms, true, /*reachable=*/false, now);
  EXPECT_EQ(picks(1), "-");
  for (const char* broker : {"c", "b", "d"}) fails(broker);
  EXPECT_EQ(picks(1), "b");
}

// [IX-6]
TEST_F(ModernSelection, TheOverflowLosesTurnsAndAvailableBrokers) {
  set_route({{"a", 1}, {"b", 1}, {"c", 1}}, INT32_MAX - 2);
  EXPECT_EQ(select(3), "a0 b0 a0");
  fails("a");
  fails("b");
  topic.set_send_which_queue(INT32_MAX - 2);
  EXPECT_EQ(select(), "b0");
}

}  // namespace
}  // namespace sidestep
