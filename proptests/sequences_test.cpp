// The property: on any sequence of events the core and the model agree, and no invariant breaks. Tested for every revision.
// SIDESTEP_SEQUENCES: the number of sequences, over all revisions; SIDESTEP_SEED: the seed.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <iostream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "proptests/coverage.h"
#include "proptests/differential.h"
#include "proptests/edge_cases.h"

namespace sidestep::proptests {
namespace {

/// Enough to reach the rarest branch a dozen times, so that an unreached branch is a bug and not bad luck.
constexpr std::uint64_t kDefaultSequences = 60000;

std::uint64_t number_from(const char* variable, std::uint64_t otherwise) {
  const char* text = std::getenv(variable);
  if (text == nullptr) return otherwise;
  std::uint64_t number = 0;
  const std::string_view digits(text);
  const auto [end, error] = std::from_chars(digits.begin(), digits.end(), number);
  if (error != std::errc() || end != digits.end()) throw std::invalid_argument(std::string(variable) + "=" + text + " is not a number");
  return number;
}

std::uint64_t sequences() { return number_from("SIDESTEP_SEQUENCES", kDefaultSequences); }

/// An eighth of all sequences for strict, our own revision. The others share the rest.
std::uint64_t share_of(const core::Revision& revision) {
  const std::uint64_t for_strict = sequences() / 8 + 1;
  if (revision.strict()) return for_strict;
  return (sequences() - for_strict) / (core::revisions().size() - 1) + 1;
}

/// What all tests of the program reached.
struct RunStatistics {
  Coverage coverage;
  std::vector<std::size_t> lengths;
};
RunStatistics& statistics() {
  static RunStatistics all;
  return all;
}

class EveryRevision : public ::testing::TestWithParam<const core::Revision*> {};

TEST_P(EveryRevision, CoreAndModelAgree) {
  const core::Revision& revision = *GetParam();
  rc::detail::TestParams params;
  params.seed = number_from("SIDESTEP_SEED", 20240229);
  params.maxSuccess = static_cast<int>(share_of(revision));
  params.disableShrinking = true;  // shrink() knows which events depend on each other
  std::string error;
  const auto property = [&] {
    const auto k = *rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint64_t>());
    check::SeededRandom random(params.seed, k);
    const check::Case c = edge_case(random, revision, 15 + k % 60);
    statistics().lengths.push_back(c.events.size());
    const auto found = first_difference(revision, c, core_subject, [&](const core::Event& event, const Differential& differential) {
      statistics().coverage.count(revision, c.settings, event, differential);
    });
    if (!found) return;
    const check::Case smallest = shrink(revision, c);
    const std::string difference = first_difference(revision, smallest).value_or(*found);
    error = difference + "\nsidestep replay " + write_vector(revision, smallest, difference, std::filesystem::current_path());
    RC_FAIL(error);
  };
  const rc::detail::TestResult result = rc::detail::checkTestable(property, rc::detail::TestMetadata{}, params);
  EXPECT_TRUE(result.is<rc::detail::SuccessResult>()) << error;
}

INSTANTIATE_TEST_SUITE_P(Revisions, EveryRevision, ::testing::ValuesIn([] {
                           std::vector<const core::Revision*> all;
                           for (const core::Revision& revision : core::revisions()) all.push_back(&revision);
                           return all;
                         }()),
                         [](const auto& test) {
                           std::string name(test.param->name);
                           std::replace(name.begin(), name.end(), '.', '_');
                           return name;
                         });

/// Prints after all tests how long the sequences were and what they reached.
class Totals : public ::testing::Environment {
 public:
  void TearDown() override {
    std::vector<std::size_t>& lengths = statistics().lengths;
    if (lengths.empty()) return;
    std::nth_element(lengths.begin(), lengths.begin() + static_cast<std::ptrdiff_t>(lengths.size() / 2), lengths.end());
    const std::size_t median = lengths[lengths.size() / 2];
    std::cout << lengths.size() << " sequences, median length " << median << " events\n";
    statistics().coverage.print(std::cout);
    const bool all_ran = ::testing::GTEST_FLAG(filter) == "*" && sequences() >= kDefaultSequences;
    if (!all_ran || ::testing::UnitTest::GetInstance()->failed_test_count() > 0) return;
    EXPECT_GE(median, 30U);
    EXPECT_TRUE(statistics().coverage.missing().empty()) << "the generated sequences miss the ways listed above";
  }
};
const auto* const kTotals = ::testing::AddGlobalTestEnvironment(new Totals);

}  // namespace
}  // namespace sidestep::proptests
