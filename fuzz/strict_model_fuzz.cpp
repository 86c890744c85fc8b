// <sidestep/strict.h> against its model: each event gives the same action and the same state, and
// breaks no property. The first four bytes choose the settings, and each further four are one
// event.
#include "fuzz/support/harness.h"
#include "proptests/strict/comparison.h"
#include "sidestep/support/byte_random.h"

using namespace sidestep;
using namespace sidestep::fuzz;
using namespace sidestep::proptests;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader bytes(data, size);
  support::ByteRandom random(bytes.next());
  model::strict::Producer model{random_settings(random)};
  CheckedDriver classes{model.settings, scenario_out};
  while (!bytes.ended()) {
    random.read(bytes.next());
    compare_step(model, classes, random_event(random, model));
    if (random.percent(3)) call_with_bad_argument(model, classes.driver, random);
    compare_states(model, classes.driver);
  }
  return 0;
}
