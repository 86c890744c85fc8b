// The public classes keep the guarantees in every scenario: `modern` all seven, and `classic` its
// part.
#include "fuzz/support/harness.h"
#include "proptests/guarantees/public_classes.h"

using namespace sidestep;
using namespace sidestep::testing;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  for (const model::Behaviour rule : {model::modern, model::classic}) {
    const Runner runner = guarantees::public_runner(rule, static_cast<std::uint32_t>(size));
    const Scenario scenario =
        scenario_of({data, size}, isolation_rule_of(rule), /*has_clock=*/true);
    if (const auto broken = guarantees::broken_guarantee(rule, runner, scenario))
      throw fuzz::PropertyViolation(*broken);
  }
  return 0;
}
