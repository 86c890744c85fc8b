// The properties of proptests/strict/properties.h hold in every scenario.
#include "fuzz/support/harness.h"
#include "proptests/strict/checked_driver.h"
#include "proptests/strict/scenario.h"

using namespace sidestep;
using namespace sidestep::fuzz;
using namespace sidestep::proptests;

namespace {

enum Bug { ignores_refusals = 1, one_retry_too_many, blames_for_missing_topic, any_status_is_ok };

/// The event as the classes get it.
Event with_injected_bug(Event event) {
  if (auto* begin = std::get_if<Begin>(&event); begin && injected == one_retry_too_many)
    ++begin->retries;
  if (auto* seen = std::get_if<Report>(&event)) {
    if (injected == ignores_refusals && seen->what == AttemptOutcome::connect_refused)
      seen->what = AttemptOutcome::no_address;
    if (injected == blames_for_missing_topic && seen->code == 17) seen->code = 14;
    if (injected == any_status_is_ok && seen->what == AttemptOutcome::response) seen->code = 0;
  }
  return event;
}

/// The first four bytes decide the start, and each further four are one step.
Scenario scenario_of(InputReader bytes) {
  const InputRecord start = bytes.next();
  Scenario scenario{start.target, start.x, start.y, start.kind, {}};
  while (!bytes.ended()) {
    const InputRecord step = bytes.next();
    // Only sends show a bug, so the highest quarter of the values are sends, too.
    const auto kind = step.kind >= 192
                          ? ScenarioStep::send
                          : static_cast<ScenarioStep::Kind>(step.kind % ScenarioStep::kinds);
    scenario.steps.push_back({kind, step.target, step.x, step.y});
  }
  return scenario;
}

/// A fuzzer finds more with many short runs than with a few long ones. So only one scenario in four
/// is long: property 3 needs 30 messages after a fault, and a narrow counter needs hundreds.
ScenarioLimits limits_of(const Scenario& scenario) {
  return {.events = scenario.queues >= 192 ? 2000U : 64U, .queues = 68};
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const Scenario scenario = scenario_of(InputReader(data, size));
  const bool runs_twice = size > 0 && data[0] == 255;  // for the property that compares two runs
  History history{settings_of(scenario), {}};
  CheckedDriver checked{history.settings, scenario_out};
  if (injected != 0) checked.injected_bug = with_injected_bug;
  run(scenario, limits_of(scenario), [&](const Event& event) {
    const Action action = checked.step(event).action;
    if (!checked.check.first_broken().empty())
      throw PropertyViolation(checked.check.first_broken());
    if (runs_twice) history.events.push_back(event);
    return action;
  });
  const Finding finding = properties::names_and_dates_do_not_matter(history);
  if (finding.kind == Finding::broken) throw PropertyViolation(finding.why);
  return 0;
}
