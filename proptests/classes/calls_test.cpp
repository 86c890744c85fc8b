// The comparisons of calls.h, with the choices of RapidCheck.
#include "proptests/classes/calls.h"

#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>

#include "proptests/any.h"
#include "proptests/stories.h"

namespace sidestep::proptests {
namespace {

/// RapidCheck shrinks each of these choices.
class ShrinkingRandom final : public support::Random {
 public:
  std::uint64_t below(std::uint64_t n) override { return any_below(n); }
};

void check_random_calls(const auto& compare) {
  ShrinkingRandom random;
  Narrator narrator(&RC_LOG());
  int left = any_below(100);
  const auto has_next_call = [&] { return left-- > 0; };
  compare(random, has_next_call, narrator, ClassFault::none);
}

RC_GTEST_PROP(FaultStrategy, classic_equals_the_model, ()) {
  check_random_calls(compare_classic_with_model);
}
RC_GTEST_PROP(FaultStrategy, modern_equals_the_model, ()) {
  check_random_calls(compare_modern_with_model);
}

RC_GTEST_PROP(StrictHeader, equals_the_executor, ()) {
  const Story story = *stories();
  support::SeededRandom random(any_below(1000U), 0);
  Narrator narrator(&RC_LOG());
  compare_strict_with_executor(story, {}, random, narrator);
}

}  // namespace
}  // namespace sidestep::proptests
