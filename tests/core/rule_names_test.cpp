// The names that a user may give for a rule.
#include <gtest/gtest.h>

#include "core/rule.h"

namespace sidestep::core {
namespace {

TEST(RuleNames, EveryPublishedReleaseIsKnown) {
  const std::vector<std::string_view> releases = published_releases();
  EXPECT_GE(releases.size(), 38U);
  EXPECT_EQ(releases.front(), "4.0.0");
  for (const std::string_view release : releases) EXPECT_NE(find_rule(release), nullptr) << release;
  EXPECT_EQ(find_rule("classic"), find_rule("4.2.0"));
}

TEST(RuleNames, ModernIsTheNewestReleaseThatSelectsLike_5_2_0) {
  const Rule* newest = nullptr;
  for (const std::string_view release : published_releases()) {
    const Rule* rule = find_rule(release);
    if (rule->selection == find_rule("5.2.0")->selection) newest = rule;
  }
  EXPECT_EQ(find_rule("modern"), newest);
}

TEST(RuleNames, AnUnknownReleaseGetsItsNeighbours) {
  const std::string newest(published_releases().back());
  EXPECT_EQ(unknown_rule_message("4.10.0"),
            "4.10.0: no such rule; the nearest releases are 4.9.8 and 5.0.0");
  EXPECT_EQ(unknown_rule_message("3.5.8"), "3.5.8: no such rule; the oldest release is 4.0.0");
  EXPECT_EQ(unknown_rule_message("99"), "99: no such rule; the newest known release is " + newest);
  EXPECT_EQ(unknown_rule_message("4.1.0-incubating"),
            "4.1.0-incubating: no such rule; write 4.1.0");
  EXPECT_EQ(unknown_rule_message("Classic"),
            "Classic: no such rule; use classic, modern, strict, or a Java release from 4.0.0 to " +
                newest);
}

}  // namespace
}  // namespace sidestep::core
