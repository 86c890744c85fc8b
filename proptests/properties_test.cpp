// One test for each property of `strict`, on random stories. docs/testing.md says how to choose the
// seed and the number of cases.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <map>
#include <string>

#include "proptests/stories.h"

namespace sidestep::proptests {
namespace {

struct Tally {
  std::size_t cases = 0, at_stake = 0;
};
std::map<std::string, Tally> tallies;  ///< by property

/// Checks the property after which the running test is named.
void check_random_story() {
  const std::string property = testing::UnitTest::GetInstance()->current_test_info()->name();
  const core::Rule& strict = *core::find_rule("strict");
  static const rc::Gen<Story> kStories = stories();
  conform::Case c = case_of(*kStories, strict);
  const conform::Finding finding = finding_of(property, strict, c);
  ++tallies[property].cases;
  tallies[property].at_stake += finding.kind == conform::Finding::not_at_stake ? 0 : 1;
  RC_TAG(finding.kind == conform::Finding::not_at_stake ? "the condition is not met"
                                                        : "the condition is met");
  if (finding.kind != conform::Finding::broken) return;
  c = cut_at_break(property, strict, c);
  c.id = property;
  const std::string file = std::filesystem::absolute(property + ".json").string();
  conform::save_cases(file, {c});  // the last case that fails is the smallest
  RC_FAIL(in_words(strict, c) + "To see each selection, type: sidestep explain " + file +
          " --rule strict");
}

RC_GTEST_PROP(Property, isolated_broker_is_never_chosen, ()) { check_random_story(); }
RC_GTEST_PROP(Property, avoidance, ()) { check_random_story(); }
RC_GTEST_PROP(Property, return_, ()) { check_random_story(); }
RC_GTEST_PROP(Property, delivery, ()) { check_random_story(); }
RC_GTEST_PROP(Property, equal_shares, ()) { check_random_story(); }
RC_GTEST_PROP(Property, no_harm, ()) { check_random_story(); }
RC_GTEST_PROP(Property, copies, ()) { check_random_story(); }
RC_GTEST_PROP(Property, one_honest_result, ()) { check_random_story(); }
RC_GTEST_PROP(Property, chosen_queue_exists, ()) { check_random_story(); }
RC_GTEST_PROP(Property, names_and_dates_do_not_matter, ()) { check_random_story(); }

/// Sets the number of cases for all tests of this program, and fails if the condition of a property
/// was rarely met.
class PropertyRun : public testing::Environment {
 public:
  void SetUp() override {
    const char* const chosen = std::getenv("RC_PARAMS");
    // of two values, RapidCheck takes the last
    setenv("RC_PARAMS", ("max_success=2000 " + std::string(chosen ? chosen : "")).c_str(), 1);
  }
  // Each condition is met in more than 20 % of the stories. With 300 of them, chance gives less
  // than 5 % not once in a billion runs.
  void TearDown() override {
    for (const auto& [property, tally] : tallies) {
      EXPECT_TRUE(tally.cases < 300 || 20 * tally.at_stake >= tally.cases)
          << "only " << tally.at_stake << " of " << tally.cases << " stories meet the condition of "
          << property << "; change the weights in proptests/stories.cpp";
    }
  }
};
const auto* const kPropertyRun = testing::AddGlobalTestEnvironment(new PropertyRun);

TEST(Stories, HaveListsOfUpTo1000Queues) {
  const core::Rule& strict = *core::find_rule("strict");
  std::size_t longest = 0;
  for (std::size_t k = 0; k < 300; ++k) {
    const conform::Case c = case_of(fixed_story(k).value(), strict);
    for (const core::Outcome& outcome : core::run(strict, c.settings, c.events)) {
      if (const auto* list = std::get_if<core::Published>(&outcome))
        longest = std::max(longest, list->queues.size());
    }
  }
  EXPECT_EQ(longest, 1000U);
}

}  // namespace
}  // namespace sidestep::proptests
