// <sidestep/strict.h> against its model: each event gives the same action and the same state, and
// breaks no property. The first four bytes choose the settings, and each further four are one
// event.
#include "fuzz/support/harness.h"
#include "proptests/strict/comparison.h"
#include "support/byte_random.h"

using namespace sidestep;
using namespace sidestep::fuzz;
using namespace sidestep::proptests;

namespace {

enum Bug { keeps_old_route = 1, acts_before_it_throws, ignores_latency };

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader bytes(data, size);
  support::ByteRandom random(bytes.next());
  model::strict::Producer model{random_settings(random)};
  CheckedDriver classes{model.settings, scenario_out};
  classes.injected_bug = [&](Event event) {
    auto* const route = std::get_if<SetRoute>(&event);
    if (injected == keeps_old_route && route && model.topics.contains(route->topic))
      route->list = model.topics[route->topic].list;
    // A latency counts from the hand-over.
    const auto* const seen = std::get_if<Report>(&event);
    if (injected == ignores_latency && seen && !model.sends.at(seen->slot).begin.oneway)
      classes.driver.step(Report{seen->slot, seen->attempt, AttemptOutcome::written});
    return event;
  };
  while (!bytes.ended()) {
    random.read(bytes.next());
    compare_step(model, classes, random_event(random, model));
    if (random.percent(3)) {
      if (injected == acts_before_it_throws) classes.driver.step(SetCursor{"T", 0});
      call_with_bad_argument(model, classes.driver, random);
    }
    compare_states(model, classes.driver);
  }
  return 0;
}
