// What the comparisons of the public classes expect of a result, and of a bad argument.
#pragma once

#include <functional>
#include <sstream>
#include <stdexcept>
#include <string_view>

#include "proptests/narrator.h"
#include "strategy_types.h"
#include "support/random.h"

namespace sidestep::proptests {

/// The public classes have done something wrong.
struct Mismatch : std::logic_error {
  using std::logic_error::logic_error;
};

inline void expect(bool holds, std::string_view otherwise) {
  if (!holds) throw Mismatch(std::string(otherwise));
}

void expect_equal(std::string_view what, const auto& actual, const auto& expected) {
  if (actual == expected) return;
  std::ostringstream text;
  text << std::boolalpha << what << " is " << actual << ", but should be " << expected;
  throw Mismatch(text.str());
}

struct BadCall {
  std::string_view name;  ///< for the story
  std::string_view part;  ///< the bad argument, which FaultStrategyError must name
  std::function<void()> make;
};

void expect_error(const BadCall& call, Narrator& narrator);

/// Just outside the range of 0 to 100 years, or far outside.
Duration bad_duration(support::Random& random);
/// It also has a valid broker, so a call that acts too early leaves a trace.
Route bad_route(support::Random& random);

}  // namespace sidestep::proptests
