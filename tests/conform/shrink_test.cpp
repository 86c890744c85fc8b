// Shrinking keeps the fault and removes the rest. A second rule takes the place of a planted fault.
#include "conform/shrink.h"

#include <gtest/gtest.h>

#include <boost/json/array.hpp>

#include "conform/plan.h"
#include "fixtures.h"
#include "proptests/generators/generate.h"

namespace sidestep::conform {
namespace {

using std::chrono::steady_clock;

/// Whether two rules differ on a case.
bool differs(const spec::Case& c, const char* one, const char* other) {
  const auto a = core::run(*core::find_rule(one), c.settings, c.events),
             b = core::run(*core::find_rule(other), c.settings, c.events);
  for (const auto& outcome : a)
    if (spec::ill_formed(outcome)) return false;
  return a != b;
}

spec::Case first_that_differs(const char* one, const char* other) {
  const proptests::GenerateOptions options{core::find_rule(one), hello_of({}).events, 30};
  for (std::uint64_t k = 0; k < 500; ++k)
    if (spec::Case c = proptests::generate(options, 3, k); differs(c, one, other)) return c;
  return {};
}

TEST(Shrink, FindsASmallCaseOfEachPlantedFault) {
  for (const auto& [one, other] :
       {std::pair("5.2.0", "5.1.4"), std::pair("4.8.0", "4.9.0"), std::pair("5.2.0", "strict")}) {
    const spec::Case found = first_that_differs(one, other);
    ASSERT_FALSE(found.events.empty())
        << one << " and " << other << " never differ on generated cases";
    const StillFails still_fails = [&](const spec::Case& c) { return differs(c, one, other); };
    const spec::Case small =
        shrink(found, still_fails, steady_clock::now() + std::chrono::seconds(30));
    EXPECT_TRUE(differs(small, one, other));
    EXPECT_LE(small.events.size(), 6U) << spec::to_json(small, true);
    for (std::size_t i = 0; i < small.events.size(); ++i) {
      spec::Case fewer = small;
      fewer.events.erase(fewer.events.begin() + static_cast<std::ptrdiff_t>(i));
      EXPECT_FALSE(differs(fewer, one, other)) << "event " << i << " is not needed";
    }
  }
}

TEST(Shrink, StopsAtItsDeadline) {
  const spec::Case c = first_that_differs("5.2.0", "strict");
  const spec::Case same = shrink(
      c, [](const spec::Case&) { return true; }, steady_clock::now());
  EXPECT_EQ(same.events, c.events);
}

TEST(Shrink, SimplerValuesAreCloserToZeroOrShorter) {
  EXPECT_TRUE(simpler(0).empty());
  EXPECT_TRUE(simpler(false).empty());
  EXPECT_EQ(simpler(9), (std::vector<boost::json::value>{0, 4, 8}));
  EXPECT_EQ(simpler(-9), (std::vector<boost::json::value>{0, 9, -4, -8}));
  EXPECT_EQ(simpler(boost::json::array{1}),
            (std::vector<boost::json::value>{boost::json::array{}, boost::json::array{0}}));
}

}  // namespace
}  // namespace sidestep::conform
