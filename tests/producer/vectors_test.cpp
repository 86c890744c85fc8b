// Plays the vectors of the send loop on the producer. Its rule must have the same outcomes, the
// brokers must receive the requests, and each send must have one result. Cases that a real producer
// can't play are counted by reason.
#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <map>

#include "spec/format/vectors.h"
#include "tests/producer/vector_play.h"

namespace sidestep::test {
namespace {

/// The outcomes that are expected of `strict`; none if the case has no such expectation.
std::vector<core::Outcome> expected_of_strict(const spec::Case& test_case) {
  for (const spec::Expectation& expectation : test_case.expect) {
    if (std::ranges::count(expectation.rules, "strict") > 0) return expectation.outcomes;
  }
  return {};
}

/// The cases that begin a send and have an expectation for `strict`.
std::vector<spec::Case> cases() {
  std::vector<spec::Case> found = spec::load_vectors({SPEC_VECTORS});
  std::erase_if(found, [](const spec::Case& test_case) {
    const bool sends = std::ranges::any_of(
        test_case.events, [](const auto& e) { return std::holds_alternative<core::Begin>(e); });
    return !sends || expected_of_strict(test_case).empty();
  });
  return found;
}

/// Number of cases, by description.
using CaseCounts = std::map<std::string, int>;

const CaseCounts kPinned = {
    {"not played: a hand-over is repeated", 12},
    {"not played: a oneway message gets no answer", 4},
    {"not played: a producer begins no such send", 6},
    {"not played: a producer never reports this observation", 86},
    {"not played: a request is handed over, and then fails to be sent", 59},
    {"not played: a timer comes before the rule needs it", 10},
    {"not played: several sends at a time", 2},
    {"not played: the clock goes backwards", 21},
    {"not played: the code of an answer does not fit its kind", 3},
    {"not played: the producer refuses the route before the rule gets it", 1},
    {"not played: the scripted name server always answers", 22},
    {"played", 509},
};

TEST(Vectors, HoldForTheRealProducer) {
  CaseCounts counts;
  for (const spec::Case& test_case : cases()) {
    try {
      for (const std::string& difference : play(test_case, expected_of_strict(test_case)))
        ADD_FAILURE() << test_case.id << ": " << difference;
      ++counts["played"];
    } catch (const Unplayable& unplayable) {
      ++counts["not played: " + unplayable.reason];
    }
  }
  for (const auto& [what, count] : counts)
    std::cout << "    {\"" << what << "\", " << count << "},\n";
  EXPECT_EQ(counts, kPinned) << "after a change of the vectors, copy the lines above to kPinned";
}

TEST(Vectors, FindAChangedExpectation) {
  const std::vector<spec::Case> all = cases();
  const auto sample = std::ranges::find(all, "send_loop/report C52", &spec::Case::id);
  ASSERT_NE(sample, all.end());
  const std::vector<core::Outcome> good = expected_of_strict(*sample);
  ASSERT_TRUE(play(*sample, good).empty());
  int changed = 0;
  for (std::size_t i = 0; i < good.size(); ++i) {
    std::vector<core::Outcome> other = good;
    if (auto* attempt = std::get_if<core::Attempt>(&other[i])) ++attempt->limit;
    if (auto* end = std::get_if<core::Finished>(&other[i])) ++end->code;
    if (other == good) continue;
    ++changed;
    EXPECT_FALSE(play(*sample, other).empty()) << i;
  }
  EXPECT_GE(changed, 3);
}

}  // namespace
}  // namespace sidestep::test
