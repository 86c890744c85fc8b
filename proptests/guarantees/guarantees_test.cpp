// The seven guarantees on the public classes, and which Java release breaks which guarantee.
// [GU-1, GU-2, GU-3, GU-4, GU-5, GU-6, GU-7] The judge checks them all in each scenario.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>

#include "proptests/guarantees/public_classes.h"
#include "sidestep/testing.h"
#include "sidestep/testing/java_defects.h"
#include "sidestep/testing/java_release.h"

namespace sidestep::testing::guarantees {
namespace {

void check_random_scenario(model::Behaviour rule) {
  const auto any_byte = rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint8_t>());
  const auto bytes = *rc::gen::noShrink(rc::gen::container<std::vector<std::uint8_t>>(any_byte));
  const auto seed = *rc::gen::noShrink(rc::gen::arbitrary<std::uint32_t>());
  const Scenario scenario =
      scenario_of({bytes.data(), bytes.size()}, isolation_rule_of(rule), /*has_clock=*/true);
  // The judge shrinks the scenario itself, so RapidCheck need not shrink the bytes.
  if (const auto broken = broken_guarantee(rule, public_runner(rule, seed), scenario))
    RC_FAIL(*broken);
}

RC_GTEST_PROP(Guarantees, modern_keeps_all_seven, ()) { check_random_scenario(model::modern); }
RC_GTEST_PROP(Guarantees, classic_keeps_its_part, ()) { check_random_scenario(model::classic); }

TEST(Guarantees, HoldInTheFixedScenarios) {
  for (const model::Behaviour rule : {model::classic, model::modern}) {
    const Runner runner = public_runner(rule, 1);
    for (const auto& [name, scenario] :
         fixed_scenarios(isolation_rule_of(rule), /*has_clock=*/true))
      for (int start = 0; start < 20; ++start)
        ASSERT_EQ(broken_guarantee(rule, runner, scenario).value_or(""), "") << name;
  }
}

/// The names of the guarantees that the release breaks in the fixed scenarios and in some random
/// ones.
std::string broken_by(const char* name) {
  const model::Behaviour release = java_release(name).behaviour;
  const IsolationRule rule = isolation_rule_of(release);
  std::vector<NamedScenario> scenarios = fixed_scenarios(rule, /*has_clock=*/true);
  support::SeededRandom random(1, 0);
  for (int i = 0; i < 50; ++i)
    scenarios.push_back({"", random_scenario(random, rule, /*has_clock=*/true)});

  std::set<Guarantee> broken;
  const Runner runner = java_runner(release, rule);
  for (const NamedScenario& named : scenarios) {
    const Script script = script_of(named.scenario).value();
    for (const GuaranteeViolation& violation : judge(rule, script, *runner(script)))
      broken.insert(violation.guarantee);
  }
  std::string names;
  for (const Guarantee guarantee : broken) names += std::string(text_of(guarantee).name) + " ";
  return names;
}

TEST(Guarantees, EachReleaseBreaksThoseThatThePageNames) {
  for (const char* name : {"4.0.0", "4.8.0", "4.9.4", "5.0.0", "5.1.1"})
    EXPECT_EQ(broken_by(name), "avoids moves-on returns shares ") << name;
  EXPECT_EQ(broken_by("4.9.8"), "avoids moves-on shares ");
  EXPECT_EQ(broken_by("5.1.4"), "returns ");
  EXPECT_EQ(broken_by("5.2.0"), "");
}

RC_GTEST_PROP(Guarantees, a_release_has_no_own_finding, ()) {
  const auto any_seed = rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint32_t>());
  support::SeededRandom random(*rc::gen::noShrink(any_seed), 0);
  const model::Behaviour release =
      random.of({model::v4_0_0, model::v4_8_0, model::v4_9_8, model::v5_1_1, model::v5_1_4});
  const IsolationRule rule = isolation_rule_of(release);
  const Script script = script_of(random_scenario(random, rule, /*has_clock=*/true)).value();
  for (const GuaranteeViolation& violation :
       judge(rule, script, *java_runner(release, rule)(script))) {
    RC_LOG() << "behaviour " << int{release} << ": " << violation.why << "\n";
    RC_ASSERT(is_inherited(release, rule, script, violation));
  }
}

TEST(JavaReleases, AnUnknownNameGetsItsNeighbours) {
  const auto complaint = [](const std::string& name) -> std::string {
    try {
      return java_release(name).name;
    } catch (const InputError& error) {
      return error.what();
    }
  };
  const std::string newest = java_releases().back().name;
  EXPECT_EQ(complaint("4.10.0"), "4.10.0: no such rule; the nearest releases are 4.9.8 and 5.0.0");
  EXPECT_EQ(complaint("3.5.8"), "3.5.8: no such rule; the oldest release is 4.0.0");
  EXPECT_EQ(complaint("99"), "99: no such rule; the newest known release is " + newest);
  EXPECT_EQ(complaint("4.1.0-incubating"), "4.1.0-incubating: no such rule; write 4.1.0");
  EXPECT_EQ(
      complaint("Classic"),
      "Classic: no such rule; use classic, modern, round-robin, or a Java release from 4.0.0 to " +
          newest);
}

TEST(Guarantees, TheLinesOfAScriptCanBeReadAgain) {
  const IsolationRule rule = isolation_rule_of(model::modern);
  support::SeededRandom random(1, 0);
  for (int k = 0; k < 100; ++k) {
    const Script script = script_of(random_scenario(random, rule, /*has_clock=*/true)).value();
    ASSERT_TRUE(script_of(lines_of(script)) == script) << lines_of(script);
  }
}

TEST(Guarantees, AScriptMayHaveComments) {
  EXPECT_EQ(lines_of(script_of("# why\ncase on\nroute T a#1 1  # one queue\n  #\nselect T - #")),
            "case on\nroute T a#1 1\nselect T -\n");
}

TEST(Guarantees, ABadLineIsNamed) {
  const auto complaint = [](const std::string& lines) -> std::string {
    try {
      return lines_of(script_of(lines));
    } catch (const InputError& error) {
      return error.what();
    }
  };
  EXPECT_EQ(complaint("route T a 1\n"), "line 1: expected `case on` or `case off`");
  EXPECT_EQ(complaint("case on\nroute T a 0\n"), "line 2: 0 is not a number from 1 to 1024");
  EXPECT_EQ(complaint("case on\n\nselect T -\n"), "line 3: the topic T has no route yet");
  EXPECT_EQ(complaint("case on\nroute T a 1\n"), "the last line must be a `select`");
}

}  // namespace
}  // namespace sidestep::testing::guarantees
