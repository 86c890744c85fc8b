// What is counted, and what the counts say.
#include "simulator/statistics.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace sidestep::simulator {
namespace {

/// Ten messages a second for 20 s, each stored after 1 ms; those sent in one of `bad` fail.
Summary summary_with(const Scenario& scenario, const std::vector<int>& bad) {
  Statistics statistics(scenario);
  for (int i = 0; i < 200; ++i) {
    const Micros now = i * kSecond / 10;
    statistics.begun(now);
    statistics.attempt(now, i % 3);
    statistics.ended(now, now + kMillisecond, std::ranges::find(bad, i / 10) == bad.end());
  }
  return statistics.summary();
}

Scenario paused() {
  return {.end = 20000, .faults = {{.kind = FaultKind::frozen, .from = 5000, .to = 7000}}};
}

TEST(Percentile, ReturnsTheValueAtTheRank) {
  std::vector<Micros> times{5, 1, 4, 2, 3};
  EXPECT_EQ(percentile(times, 0), 1);
  EXPECT_EQ(percentile(times, 50), 3);
  EXPECT_EQ(percentile(times, 99), 5);
  times.clear();
  EXPECT_EQ(percentile(times, 50), 0);
}

TEST(Summary, CountsFromTheFirstFaultOn) {
  const Summary summary = summary_with(paused(), {2, 6});
  EXPECT_EQ(summary.messages, 120) << "the last 3 s do not count";
  EXPECT_EQ(summary.failed, 10);
  EXPECT_EQ(summary.attempts, 120);
  EXPECT_EQ(summary.by_broker, (std::vector<std::int64_t>{40, 40, 40}));
}

TEST(Summary, FailedMessagesAreNeverStored) {
  EXPECT_EQ(summary_with(paused(), {6}).stored_90, kMillisecond);
  const Summary summary = summary_with(paused(), {6, 7});
  EXPECT_EQ(summary.p90, kMillisecond);
  EXPECT_EQ(summary.stored_90, std::nullopt) << "20 of 120 messages failed";
}

TEST(Summary, RecoveryLastsUntilTheLastBadSecond) {
  const auto recovery = [](const std::vector<int>& bad) {
    return summary_with(paused(), bad).recovery;
  };
  EXPECT_EQ(recovery({}), 0);
  EXPECT_EQ(recovery({5, 6}), 0) << "the fault itself does not count";
  EXPECT_EQ(recovery({7, 9}), 3);
  EXPECT_EQ(recovery({7, 17}), std::nullopt) << "too close to the end";
}

TEST(Summary, CountsFromTheMomentThatTheScenarioNames) {
  Scenario scenario = paused();
  scenario.count_from = 2000;
  EXPECT_EQ(summary_with(scenario, {}).messages, 150);
}

TEST(Summary, AFailedSendCountsAsItsTimeoutAndNotForTheThroughput) {
  const Summary summary = summary_with(paused(), {6, 7, 8});
  EXPECT_DOUBLE_EQ(summary.mean, 0.75 * kMillisecond + 0.25 * 3 * kSecond);
  EXPECT_DOUBLE_EQ(summary.per_second, 7.5);
}

TEST(Summary, CountsAMessageWithThreeCopiesOnce) {
  Statistics statistics({});
  for (const std::int32_t copy : {1, 1, 2, 3}) statistics.copy_stored(0, {}, copy);
  EXPECT_EQ(statistics.summary().copies, 4);
  EXPECT_EQ(statistics.summary().stored_twice, 1);
}

TEST(Summary, ComparesTheQueuesOfBrokersThatNoFaultNames) {
  Statistics statistics({.brokers = 2,
                         .queues = 2,
                         .faults = {{.kind = FaultKind::grey, .brokers = {"a"}, .from = 5000}}});
  EXPECT_EQ(statistics.summary().queues_differ, std::nullopt);
  for (const std::int32_t id : {0, 0, 0, 1, 1})
    statistics.copy_stored(5 * kSecond, {.broker = 1, .id = id}, 1);
  statistics.copy_stored(4 * kSecond, {.broker = 1}, 1);
  EXPECT_EQ(statistics.summary().queues_differ, 40.0) << "3 - 2 is 40 % of 2.5";
}

}  // namespace
}  // namespace sidestep::simulator
