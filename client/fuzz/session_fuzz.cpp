// A producer in virtual time keeps the promises of client/proptests/history/promises.cpp, while
// its servers refuse, hang, damage responses, disagree, move and recover.
#include "client/proptests/history/promises.h"
#include "fuzz/support/harness.h"
#include "sidestep/support/byte_random.h"

using namespace sidestep;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace history = proptests::history;
  // The first four bytes choose the settings, and each further four a step.
  fuzz::InputReader input(data, size);
  support::ByteRandom random(input.next());
  history::Scenario scenario{.setup = history::random_setup(random), .steps = {}};
  while (!input.ended()) {
    random.read(input.next());
    scenario.steps.push_back(history::random_step(random));
  }
  fuzz::trace(scenario);
  if (const auto broken = history::find_broken_promise(scenario))
    throw fuzz::PropertyViolation(*broken);
  return 0;
}
