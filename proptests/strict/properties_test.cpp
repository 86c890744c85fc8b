// The properties of `strict`, on random scenarios. Each scenario runs once, for all properties.
// ../README.md says how to choose the seed and the number of scenarios.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck.h>

#include <iostream>
#include <map>
#include <string>

#include "proptests/strict/search.h"

namespace sidestep::proptests {
namespace {

/// How many scenarios have run, and how many of them have met the premise of each property.
struct Tally {
  std::size_t scenarios = 0;
  std::map<std::string_view, std::size_t> premise_met;
};

void check_scenario(const rc::Shrinkable<Scenario>& scenario, Tally& tally) {
  ++tally.scenarios;
  for (const auto& [property, finding] : findings_in(history_of(scenario.value()))) {
    if (finding.kind == Finding::broken) {
      RC_FAIL(std::string(property) + " is broken:\n" +
              describe(property, counterexample(property, scenario)));
    }
    tally.premise_met[property] += finding.kind == Finding::holds ? 1 : 0;
  }
}

TEST(StrictProperties, HoldInScenarios) {
  // A smaller seed is no simpler scenario, so counterexample() does the shrinking.
  const auto seeds =
      rc::gen::noShrink(rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::size_t>()));
  Tally tally;
  ASSERT_TRUE(rc::check("StrictProperties.HoldInScenarios",
                        [&] { check_scenario(fixed_scenario(*seeds), tally); }));

  for (const auto& [property, count] : tally.premise_met) {
    std::cout << count << " of " << tally.scenarios << " scenarios meet the premise of " << property
              << "\n";
    // Each premise is met in more than 3 % of the scenarios. With the default of 10,000, the
    // probability of a rate below 2 % is less than one in a million.
    EXPECT_TRUE(tally.scenarios < 2000 || 50 * count >= tally.scenarios)
        << property << " is hardly tested; change the weights in proptests/strict/search.cpp";
  }
}

// [ST-31] [ST-32] Random scenarios seldom change the route during a back-off. This send backs off
// before it revisits a. Then only b is left, and the route may be stale.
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

// [ST-23] [ST-32] Three busy brokers respond later than the attempt timeout. So two hedged requests
// follow each back-off, which makes six requests a second.
TEST(BackOff, AllowsEarlyHedgesToOtherBrokers) {
  std::vector<Event> events = {SetRoute{"T", detail::queues_of({{"a", 1}, {"b", 1}, {"c", 1}})},
                               Begin{.topic = "T",
                                     .timeout = 30000,
                                     .attempt_timeout = 10,
                                     .blocking = false,
                                     .retry_until_timeout = true}};
  const Report busy{.what = AttemptOutcome::broker_error, .code = 2};
  for (Millis round = 500; round < 15000; round += 500) {
    events.insert(events.end(), {busy, busy, busy});
    for (const Millis delay : {0, 40, 80})
      events.insert(events.end(), {SetClock{round + delay}, Timer{}});
  }
  const Finding finding = finding_of("request_rate_is_bounded", {{}, events});
  EXPECT_EQ(finding.kind, Finding::holds) << finding.why;
}

// [ST-23] [ST-32] One broker hangs, and the other is busy at once. So a hedge is always due, and
// only the back-off protects the busy broker. Random scenarios miss this.
TEST(BackOff, LimitsEarlyHedgesToOneBroker) {
  History history;
  strict::Driver driver(history.settings);
  const auto step = [&](Event event) {
    return driver.step(history.events.emplace_back(std::move(event))).action;
  };
  step(SetRoute{"T", detail::queues_of({{"a", 1}, {"b", 1}})});
  step(Begin{.topic = "T",
             .timeout = 30000,
             .attempt_timeout = 10,
             .blocking = false,
             .retry_until_timeout = true});
  int hedges = 0;
  Action action;
  for (Millis now = 20; now < 10000; now += 20) {
    step(SetClock{now});
    if (std::holds_alternative<Attempt>(action)) {
      ++hedges;
      action = step(Report{.what = AttemptOutcome::broker_error, .code = 2});
    } else {
      action = step(Timer{});
    }
  }
  EXPECT_GT(hedges, 12) << "the scenario must outlast the burst";
  const Finding finding = finding_of("request_rate_is_bounded", history);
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
