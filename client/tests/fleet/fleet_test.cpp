// With the default settings, a fleet must get past a fault without turning it into an overload.
#include "client/tests/fleet/fleet.h"

#include <gtest/gtest.h>

namespace sidestep::fleet {

std::ostream& operator<<(std::ostream& out, const Scenario& scenario) {
  return out << scenario.name;
}

namespace {

class Fleet : public testing::TestWithParam<Scenario> {
 protected:
  void expect_within(const Metrics& limits, core::strict::Mode mode) const {
    const Metrics measured = measure(run(scenario, {}, mode, /*seed=*/1));
    EXPECT_LE(measured.failed, limits.failed);
    EXPECT_LE(measured.duplicates, limits.duplicates);
    EXPECT_LE(measured.latency, limits.latency);
  }
  const Scenario& scenario = GetParam();
};

TEST_P(Fleet, Blocking) { expect_within(scenario.blocking_limits, core::strict::Mode::sync); }
TEST_P(Fleet, Async) { expect_within(scenario.async_limits, core::strict::Mode::async); }

INSTANTIATE_TEST_SUITE_P(, Fleet, testing::ValuesIn(kScenarios), testing::PrintToStringParamName());
INSTANTIATE_TEST_SUITE_P(Rare, Fleet, testing::ValuesIn(kRareScenarios),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace sidestep::fleet
