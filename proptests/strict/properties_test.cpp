// One test for each property of `strict`, on random scenarios. One pass runs each scenario once,
// for all properties. docs/testing.md says how to choose the seed and the number of scenarios.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck.h>

#include <iostream>
#include <map>
#include <string>

#include "proptests/strict/search.h"

namespace sidestep::proptests {
namespace {

/// What the pass has found out about one property.
struct Tally {
  std::size_t scenarios = 0, premise_met = 0;
  std::optional<rc::Shrinkable<Scenario>> first_broken;
};

/// By the name of the property. RapidCheck's parameters give the seed and the number of scenarios.
std::map<std::string, Tally> run_scenarios() {
  const rc::detail::TestParams parameters = rc::detail::configuration().testParams;
  std::map<std::string, Tally> tallies;
  rc::Random random(parameters.seed);
  const rc::Gen<Scenario> generator = scenarios();
  for (int k = 0; k < parameters.maxSuccess; ++k) {
    const rc::Shrinkable<Scenario> scenario = generator(random.split(), k % rc::kNominalSize);
    for (const auto& [property, finding] : findings_in(history_of(scenario.value()))) {
      Tally& tally = tallies[std::string(property)];
      ++tally.scenarios;
      if (finding.kind != Finding::vacuous) ++tally.premise_met;
      if (finding.kind == Finding::broken && !tally.first_broken) tally.first_broken = scenario;
    }
  }
  return tallies;
}

/// Judges the property after which the running test is named.
void expect_no_counterexample() {
  static const std::map<std::string, Tally> kTallies = run_scenarios();
  const std::string property = testing::UnitTest::GetInstance()->current_test_info()->name();
  const Tally& tally = kTallies.at(property);
  std::cout << tally.premise_met << " of " << tally.scenarios << " scenarios meet the condition\n";
  // Each condition is met in more than 4 % of the scenarios. With 2000 of them, the probability of
  // a rate below 2 % is less than one in a million.
  EXPECT_TRUE(tally.scenarios < 2000 || 50 * tally.premise_met >= tally.scenarios)
      << "only " << tally.premise_met << " of " << tally.scenarios
      << " scenarios meet the condition; change the weights in proptests/strict/search.cpp";
  if (tally.first_broken)
    FAIL() << describe(property, counterexample(property, *tally.first_broken));
}

TEST(Property, isolated_broker_is_never_chosen) { expect_no_counterexample(); }
TEST(Property, avoidance) { expect_no_counterexample(); }
TEST(Property, failed_broker_is_skipped) { expect_no_counterexample(); }
TEST(Property, return_) { expect_no_counterexample(); }
TEST(Property, tries_every_broker) { expect_no_counterexample(); }
TEST(Property, fails_for_a_reason) { expect_no_counterexample(); }
TEST(Property, any_stored_message_counts) { expect_no_counterexample(); }
TEST(Property, equal_shares) { expect_no_counterexample(); }
TEST(Property, no_double_share) { expect_no_counterexample(); }
TEST(Property, outlier_keeps_share) { expect_no_counterexample(); }
TEST(Property, attempts_are_bounded) { expect_no_counterexample(); }
TEST(Property, copies_are_bounded) { expect_no_counterexample(); }
TEST(Property, request_rate_is_bounded) { expect_no_counterexample(); }
TEST(Property, no_needless_hedge) { expect_no_counterexample(); }
TEST(Property, retry_pauses) { expect_no_counterexample(); }
TEST(Property, one_accurate_result) { expect_no_counterexample(); }
TEST(Property, hopeless_send_ends) { expect_no_counterexample(); }
TEST(Property, chosen_queue_exists) { expect_no_counterexample(); }
TEST(Property, named_send_never_hedges) { expect_no_counterexample(); }
TEST(Property, named_queue_is_kept) { expect_no_counterexample(); }
TEST(Property, names_and_dates_do_not_matter) { expect_no_counterexample(); }
TEST(Property, stored_if_one_broker_is_fast) { expect_no_counterexample(); }

// [ST-31] [ST-32] Random scenarios seldom change the route during a back-off. This send backs off
// before it returns to a. Then only b is left, and the route may be stale.
TEST(BackOff, CountsAlsoIfARouteQueryFollowsIt) {
  const std::vector<Event> events = {
      SetRoute{"T", detail::queues_of({{"a", 1}, {"b", 1}})},
      Begin{.topic = "T", .retries = 5, .blocking = false, .queries_routes = true},
      Report{.what = AttemptOutcome::broker_error, .code = 14},
      Report{.what = AttemptOutcome::connect_refused},
      SetRoute{"T", detail::queues_of({{"b", 1}})},
      SetClock{100},
      Timer{},
      RouteQueried{}};
  const Finding finding = finding_of("retry_pauses", {{}, events});
  EXPECT_EQ(finding.kind, Finding::holds) << finding.why;
}

TEST(Scenarios, HaveListsOfUpTo1000Queues) {
  std::size_t longest = 0;
  for (std::size_t k = 0; k < 300; ++k) {
    for (const Event& event : history_of(fixed_scenario(k).value()).events) {
      if (const auto* route = std::get_if<SetRoute>(&event))
        longest = std::max(longest, route->list.queues.size());
    }
  }
  EXPECT_EQ(longest, 1000U);
}

}  // namespace
}  // namespace sidestep::proptests
