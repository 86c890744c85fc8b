// One test for each property of `strict`, on random scenarios. One pass runs each scenario once,
// for all properties. ../README.md says how to choose the seed and the number of scenarios.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck.h>

#include <iostream>
#include <map>
#include <string>

#include "proptests/rapid_random.h"
#include "proptests/strict/search.h"

namespace sidestep::proptests {

std::ostream& operator<<(std::ostream& out, const Property& property) {
  return out << property.name;
}

namespace {

/// What the pass has found out about one property.
struct Tally {
  std::size_t scenarios = 0, premise_met = 0;
  std::optional<rc::Shrinkable<Scenario>> first_broken;
};

/// By the name of the property. RapidCheck's parameters give the seed and the number of scenarios.
std::map<std::string_view, Tally> run_scenarios() {
  std::map<std::string_view, Tally> tallies;
  const bool has_run = rc::check("the scenarios run without an exception", [&] {
    const rc::Shrinkable<Scenario> scenario = fixed_scenario(RapidRandom().below(SIZE_MAX));
    for (const auto& [property, finding] : findings_in(history_of(scenario.value()))) {
      Tally& tally = tallies[property];
      ++tally.scenarios;
      if (finding.kind != Finding::vacuous) ++tally.premise_met;
      if (finding.kind == Finding::broken && !tally.first_broken) tally.first_broken = scenario;
    }
  });
  EXPECT_TRUE(has_run);
  return tallies;
}

using StrictProperty = testing::TestWithParam<Property>;

TEST_P(StrictProperty, holds) {
  static const std::map<std::string_view, Tally> kTallies = run_scenarios();
  const std::string_view property = GetParam().name;
  const Tally& tally = kTallies.at(property);
  std::cout << tally.premise_met << " of " << tally.scenarios << " scenarios meet the condition\n";
  // Each condition is met in more than 3 % of the scenarios. With the default of 10,000, the
  // probability of a rate below 2 % is less than one in a million.
  EXPECT_TRUE(tally.scenarios < 2000 || 50 * tally.premise_met >= tally.scenarios)
      << "only " << tally.premise_met << " of " << tally.scenarios
      << " scenarios meet the condition; change the weights in proptests/strict/search.cpp";
  if (tally.first_broken)
    FAIL() << describe(property, counterexample(property, *tally.first_broken));
}

std::string test_name(const testing::TestParamInfo<Property>& test) {
  return std::string(test.param.name);
}
INSTANTIATE_TEST_SUITE_P(OneRun, StrictProperty, testing::ValuesIn(kProperties), test_name);
INSTANTIATE_TEST_SUITE_P(TwoRuns, StrictProperty, testing::Values(kNamesAndDates), test_name);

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
