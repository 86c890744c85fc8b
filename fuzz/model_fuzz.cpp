// Core against model: both execute the same events, for any rule. Each outcome must be the same,
// and in the end the whole state. In `strict` no event breaks a property either.
#include <boost/json/serialize.hpp>

#include "fuzz/harness.h"
#include "model/model.h"
#include "proptests/findings.h"
#include "proptests/generators/fuzz_input.h"
#include "proptests/narrator.h"

using namespace sidestep;
using namespace sidestep::fuzz;

namespace {

/// Fault 2: a counter restarts at 0 after its largest value, instead of wrapping.
void skip_wrap(proptests::EdgeCaseEvents& core, const core::Select& select) {
  const auto state = std::get<core::Snapshot>(core.step(core::Inspect{}));
  const auto topic = state.topics.find(select.topic);
  if (topic == state.topics.end()) return;
  const auto cursor = topic->second.cursors.find(select.slot);
  if (cursor != topic->second.cursors.end() && cursor->second == INT32_MAX)
    core.step(core::SetCursor{select.topic, select.slot, -1});
}

/// Executes an event on the core. Fault 1: the core forgets which broker has just failed, so that a
/// retry may go back to it. Fault 3: a slow answer counts as if its request had just been sent.
core::Outcome step_with_fault(proptests::EdgeCaseEvents& core, core::Event event,
                              std::int64_t now) {
  if (auto* select = std::get_if<core::Select>(&event)) {
    if (planted == 1) select->last.reset();
    if (planted == 1) select->tried.clear();
    if (planted == 2) skip_wrap(core, *select);
  }
  auto* seen = std::get_if<core::Observe>(&event);
  if (planted == 3 && seen != nullptr && seen->broker &&
      seen->what == core::ObservationKind::answer && seen->sent >= 0)
    seen->sent = now;
  return core.step(event);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  proptests::ModelInput input{InputReader(data, size)};
  model::Model model(input.rule, input.settings);
  proptests::CheckedCore checked(input.rule, input.settings);
  proptests::Narrator narrator(story_out);
  narrator.say("the rule is ", input.rule.name);
  narrator.tell(input.settings);
  std::int64_t now = 0;
  for (bool last = false; !last;) {
    last = input.bytes.ended();
    const core::Event event = last ? core::Inspect{} : input.next();
    if (const auto* clock = std::get_if<core::SetClock>(&event)) now = clock->now;
    narrator.tell(event);
    const core::Outcome of_core =
        planted == 0 ? input.core.step(event) : step_with_fault(input.core, event, now);
    narrator.tell(of_core);
    const core::Outcome of_model = model.step(event);
    // for a Java release this only shows that the check survives any trace
    if (!last) checked(event);
    if (input.rule.strict() && !checked.check().first_broken().empty())
      throw PropertyViolation(checked.check().first_broken());
    if (of_core == of_model) continue;
    throw PropertyViolation("the core gives " + boost::json::serialize(spec::to_json(of_core)) +
                            ", but the model " + boost::json::serialize(spec::to_json(of_model)));
  }
  return 0;
}
