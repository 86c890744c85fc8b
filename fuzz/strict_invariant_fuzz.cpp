// In every scenario, `strict` keeps isolated_broker_is_never_chosen (spec/invariant.md) and the
// other properties of proptests/strict/properties.h. CheckedDriver checks them after each event.
#include "fuzz/support/harness.h"
#include "fuzz/support/states.h"
#include "proptests/strict/checked_driver.h"
#include "proptests/strict/scenario.h"

using namespace sidestep;
using namespace sidestep::fuzz;
using namespace sidestep::proptests;

namespace {

/// Two records decide the start, and each further one is a step.
Scenario scenario_of(InputRecord start, InputRecord options, InputReader bytes) {
  Scenario scenario{.brokers = start.target,
                    .queues = start.x,
                    .delay = start.y,
                    .tolerance = start.kind,
                    .blocking = options.kind % 3 == 2,
                    .queries_routes = (options.target & 1) != 0,
                    .starts_at_unix_time = (options.target & 2) != 0,
                    .starts_async = (options.target & 12) == 12};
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

/// Shows the fuzzer in which state the rule has chosen a queue. `ended` is the attempt whose end
/// has led to the choice, if any.
void reach_choice(const Attempt& attempt, const Outcome& outcome, const Report* ended,
                  std::size_t queues) {
  const int isolated = scale(outcome.isolated.size()), number = std::min(attempt.number, 4);
  const bool is_isolated = outcome.isolated.contains(attempt.broker);
  reach("attempt", number, isolated, is_isolated, ended != nullptr);
  reach("queues", number == 1, isolated, scale(queues));
  if (ended != nullptr) reach("retry", ended->what, ended->code, isolated > 0, is_isolated);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader bytes(data, size);
  const InputRecord start = bytes.next();
  const InputRecord options = bytes.next();
  const Scenario scenario = scenario_of(start, options, bytes);
  // A fuzzer finds more with many short runs than with a few long ones. So only one run in four is
  // long: `recovered_broker_gets_share` needs 30 messages after a fault, and a narrow counter needs
  // hundreds.
  // Long lists are slow, too.
  const ScenarioLimits limits{.events = options.x >= 192 ? 2000U : 64U,
                              .queues = options.target >= 240 ? 400 : 68};
  const bool runs_twice = options.y == 255;  // for the property that compares two runs
  History history{settings_of(scenario), {}};
  CheckedDriver checked{history.settings, scenario_out};
  std::size_t queues = 0;  // of the latest route
  run(scenario, limits, [&](const Event& event) {
    const Outcome outcome = checked.step(event);
    if (const auto* route = std::get_if<SetRoute>(&event)) queues = route->list.queues.size();
    if (const auto* attempt = std::get_if<Attempt>(&outcome.action))
      reach_choice(*attempt, outcome, std::get_if<Report>(&event), queues);
    if (!checked.check.first_broken().empty())
      throw PropertyViolation(checked.check.first_broken());
    if (runs_twice) history.events.push_back(event);
    return outcome.action;
  });
  const Finding finding = properties::names_and_dates_do_not_matter(history);
  if (finding.kind == Finding::broken) throw PropertyViolation(finding.why);
  return 0;
}
