// How the results of many scenarios are summed up.
#include "simulator/comparison.h"

#include <gtest/gtest.h>

namespace sidestep::simulator {
namespace {

/// Of 1000 messages, Java's default fails 10 and the oracle none. The oracle needs 1 ms, and stores
/// 800 messages a second.
PlayedScenario played_with(const Scenario& scenario, Summary strict) {
  strict.messages = 1000;
  return {{"test", scenario},
          {{client_named("strict"), strict},
           {client_named(kJavaDefault), {.messages = 1000, .failed = 10}},
           {client_named(kOracle), {.messages = 1000, .mean = 1000, .per_second = 800}}}};
}

TEST(Comparison, AddsTheBaselinesOnce) {
  const std::vector<ClientConfig> expected{client_named(kOracle), client_named("strict"),
                                           client_named(kJavaDefault)};
  EXPECT_EQ(with_baselines({client_named(kOracle), client_named("strict")}), expected);
}

TEST(Comparison, TimeIsAGeometricMeanAndThreadsCountByThroughput) {
  const Summary summary{.mean = 2000, .per_second = 100};
  EXPECT_DOUBLE_EQ(
      compare({played_with({}, summary), played_with({.threads = 1}, summary)}).front().time, 4)
      << "of 2 and 8";
}

TEST(Comparison, ListsTheLossesAboveTheNoiseWorstFirst) {
  const std::vector played{played_with({}, {.failed = 14}), played_with({}, {.failed = 12}),
                           played_with({}, {.failed = 34, .stored_twice = 30})};
  const Standing strict = compare(played).front();
  EXPECT_DOUBLE_EQ(strict.failed_percent, 2);
  EXPECT_DOUBLE_EQ(strict.stored_twice_percent, 1);
  ASSERT_EQ(strict.losses.size(), 2U);
  EXPECT_EQ(strict.losses[0].scenario, &played[2]);
  EXPECT_EQ(strict.losses[1].scenario, &played[0]);
}

TEST(Comparison, QueuesAreComparedWithoutTroubleAtModerateLoad) {
  std::vector played{played_with({.load = 61}, {.queues_differ = 99}),
                     played_with({.threads = 1}, {.queues_differ = 99}),
                     played_with({.troubles = {Trouble{}}}, {.queues_differ = 99})};
  EXPECT_EQ(compare(played).front().queues_differ, std::nullopt);
  for (const double differ : {50, 1, 2})
    played.push_back(played_with({}, {.queues_differ = differ}));
  EXPECT_EQ(compare(played).front().queues_differ, 2.0);
}

}  // namespace
}  // namespace sidestep::simulator
