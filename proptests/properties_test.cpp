// One test for each property of `strict`, on random stories. One pass plays each story once, for
// all properties. docs/testing.md says how to choose the seed and the number of stories.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck.h>

#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <map>
#include <string>

#include "proptests/stories.h"

namespace sidestep::proptests {
namespace {

const core::Rule& strict_rule() { return *core::find_rule("strict"); }

/// What the pass has found out about one property.
struct Tally {
  std::size_t stories = 0, at_stake = 0;
  std::optional<rc::Shrinkable<Story>> first_broken;
};

/// By the name of the property. RapidCheck's parameters give the seed and the number of stories.
std::map<std::string, Tally> play_stories() {
  const char* const chosen = std::getenv("RC_PARAMS");
  // of two values, RapidCheck takes the last
  const rc::detail::TestParams parameters =
      rc::detail::configFromString("max_success=10000 " + std::string(chosen ? chosen : ""),
                                   rc::detail::configuration())
          .testParams;
  std::map<std::string, Tally> tallies;
  rc::Random random(parameters.seed);
  const rc::Gen<Story> generator = stories();
  for (int k = 0; k < parameters.maxSuccess; ++k) {
    const rc::Shrinkable<Story> story = generator(random.split(), k % rc::kNominalSize);
    for (const auto& [property, finding] : findings_in(story.value(), strict_rule())) {
      Tally& tally = tallies[std::string(property)];
      ++tally.stories;
      if (finding != Finding::not_at_stake) ++tally.at_stake;
      if (finding == Finding::broken && !tally.first_broken) tally.first_broken = story;
    }
  }
  return tallies;
}

/// Judges the property after which the running test is named.
void expect_no_counterexample() {
  static const std::map<std::string, Tally> kTallies = play_stories();
  const std::string property = testing::UnitTest::GetInstance()->current_test_info()->name();
  const Tally& tally = kTallies.at(property);
  std::cout << tally.at_stake << " of " << tally.stories << " stories meet the condition\n";
  // Each condition is met in more than 4 % of the stories. With 2000 of them, chance gives less
  // than 2 % not once in a million runs.
  EXPECT_TRUE(tally.stories < 2000 || 50 * tally.at_stake >= tally.stories)
      << "only " << tally.at_stake << " of " << tally.stories
      << " stories meet the condition; change the weights in proptests/stories.cpp";
  if (!tally.first_broken) return;
  spec::Case c = shrunk_case(*tally.first_broken, property, strict_rule(), true);
  c.id = property;
  const std::string file = std::filesystem::absolute(property + ".json").string();
  spec::save_cases(file, {c});
  FAIL() << in_words(strict_rule(), c) << "To see each selection, type: sidestep explain " << file
         << " --rule strict";
}

TEST(Property, isolated_broker_is_never_chosen) { expect_no_counterexample(); }
TEST(Property, avoidance) { expect_no_counterexample(); }
TEST(Property, failed_broker_rests) { expect_no_counterexample(); }
TEST(Property, return_) { expect_no_counterexample(); }
TEST(Property, delivery) { expect_no_counterexample(); }
TEST(Property, fails_for_a_reason) { expect_no_counterexample(); }
TEST(Property, any_stored_message_counts) { expect_no_counterexample(); }
TEST(Property, equal_shares) { expect_no_counterexample(); }
TEST(Property, no_double_share) { expect_no_counterexample(); }
TEST(Property, no_harm) { expect_no_counterexample(); }
TEST(Property, copies) { expect_no_counterexample(); }
TEST(Property, no_needless_copy) { expect_no_counterexample(); }
TEST(Property, retry_pauses) { expect_no_counterexample(); }
TEST(Property, one_honest_result) { expect_no_counterexample(); }
TEST(Property, hopeless_send_ends) { expect_no_counterexample(); }
TEST(Property, chosen_queue_exists) { expect_no_counterexample(); }
TEST(Property, named_queue_is_kept) { expect_no_counterexample(); }
TEST(Property, names_and_dates_do_not_matter) { expect_no_counterexample(); }
TEST(Property, stored_beside_a_prompt_broker) { expect_no_counterexample(); }

TEST(Stories, HaveListsOfUpTo1000Queues) {
  const core::Rule& strict = *core::find_rule("strict");
  std::size_t longest = 0;
  for (std::size_t k = 0; k < 300; ++k) {
    const spec::Case c = case_of(fixed_story(k).value(), strict);
    for (const core::Outcome& outcome : core::run(strict, c.settings, c.events)) {
      if (const auto* list = std::get_if<core::Published>(&outcome))
        longest = std::max(longest, list->queues.size());
    }
  }
  EXPECT_EQ(longest, 1000U);
}

}  // namespace
}  // namespace sidestep::proptests
