// How the results of many scenarios are summed up.
#include "simulator/comparison.h"

#include <gtest/gtest.h>

namespace sidestep::simulator {
namespace {

/// Of 1000 messages, Java's default fails 10, Java with isolation on 30, and the oracle none. The
/// oracle needs 1 ms, and stores 800 messages a second.
ScenarioRuns runs_with(const Scenario& scenario, Summary strict) {
  strict.messages = 1000;
  return {{"test", scenario},
          {{client_named("strict"), strict},
           {client_named("modern-off"), {.messages = 1000, .failed = 10}},
           {client_named("modern"), {.messages = 1000, .failed = 30}},
           {client_named(kOracle), {.messages = 1000, .mean = 1000, .per_second = 800}}}};
}

TEST(Comparison, AddsTheBaselinesOnce) {
  const std::vector<ClientConfig> expected{client_named(kOracle), client_named("strict"),
                                           client_named("modern-off"), client_named("modern")};
  EXPECT_EQ(with_baselines({client_named(kOracle), client_named("strict")}), expected);
}

TEST(Comparison, TimeIsAGeometricMeanAndThreadsCountByThroughput) {
  const Summary summary{.mean = 2000, .per_second = 100};
  EXPECT_DOUBLE_EQ(
      compare({runs_with({}, summary), runs_with({.threads = 1}, summary)}).front().time, 4)
      << "of 2 and 8";
}

TEST(Comparison, ListsTheLossesAboveTheNoiseWorstFirst) {
  const std::vector results{runs_with({}, {.failed = 15}), runs_with({}, {.failed = 11}),
                            runs_with({}, {.failed = 34, .stored_twice = 30})};
  const ClientScore strict = compare(results).front();
  EXPECT_DOUBLE_EQ(strict.failed_percent, 2);
  EXPECT_DOUBLE_EQ(strict.stored_twice_percent, 1);
  ASSERT_EQ(strict.more_failures.size(), 3U);
  EXPECT_EQ(strict.more_failures[0].scenario, &results[2]);
  EXPECT_EQ(strict.more_failures[1].scenario, &results[0]);
  EXPECT_STREQ(strict.more_failures[2].java, "modern");
}

TEST(Comparison, ADuplicateIsNeedlessUnlessItSavesASend) {
  const std::vector results{runs_with({}, {.stored_twice = 30})};
  const std::vector<Loss> losses = compare(results).front().needless_duplicates;
  ASSERT_EQ(losses.size(), 1U);
  EXPECT_STREQ(losses[0].java, "modern-off");
  EXPECT_DOUBLE_EQ(losses[0].points, 2);
}

TEST(Comparison, QueuesAreComparedWithoutFaultAtModerateLoad) {
  std::vector results{runs_with({.load = 61}, {.queues_differ = 99}),
                      runs_with({.threads = 1}, {.queues_differ = 99}),
                      runs_with({.faults = {Fault{}}}, {.queues_differ = 99})};
  EXPECT_EQ(compare(results).front().queues_differ, std::nullopt);
  for (const double differ : {50, 1, 2})
    results.push_back(runs_with({}, {.queues_differ = differ}));
  EXPECT_EQ(compare(results).front().queues_differ, 2.0);
}

}  // namespace
}  // namespace sidestep::simulator
