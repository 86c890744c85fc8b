#include "proptests/strict/search.h"

#include <rapidcheck.h>

#include "sidestep/support/shrink.h"

namespace sidestep::proptests {
namespace {

std::map<std::string_view, Finding> findings_of_one_run(const History& history,
                                                        std::ostream* log = nullptr) {
  CheckedDriver checked{history.settings, log};
  for (const Event& event : history.events) checked.step(event);
  std::map<std::string_view, Finding> findings;
  for (std::size_t i = 0; i < kProperties.size(); ++i)
    findings[kProperties[i].name] = checked.check.findings()[i];
  return findings;
}

}  // namespace

rc::Gen<Scenario> scenarios() {
  using namespace rc::gen;
  using enum ScenarioStep::Kind;
  // The size limits only the number of steps.
  const auto choice = resize(rc::kNominalSize, inRange<std::uint8_t>(0, kChoices));
  const auto kind = weightedElement<ScenarioStep::Kind>({{24, send},
                                                         {4, pass_time},
                                                         {8, broker_works},
                                                         {8, broker_fails},
                                                         {6, reply_once},
                                                         {4, all_work},
                                                         {3, bad_message},
                                                         {7, configure},
                                                         {3, change_route},
                                                         {1, name_server},
                                                         {1, set_cursor},
                                                         {3, reply_now},
                                                         {2, jump_clock},
                                                         {1, forget_broker}});
  const auto step = construct<ScenarioStep>(kind, choice, choice, choice);
  const auto one_in = [](int n) {
    return map(resize(rc::kNominalSize, inRange(0, n)), [n](int k) { return k == n - 1; });
  };
  return build<Scenario>(
      set(&Scenario::brokers, choice), set(&Scenario::queues, choice),
      set(&Scenario::delay, choice), set(&Scenario::tolerance, choice),
      set(&Scenario::blocking, one_in(3)),  // only an event loop hedges, so it gets more scenarios
      set(&Scenario::queries_routes, one_in(2)), set(&Scenario::starts_at_unix_time, one_in(2)),
      set(&Scenario::starts_async, one_in(4)),
      set(&Scenario::steps, scale(0.6, container<std::vector<ScenarioStep>>(step))));
}

rc::Shrinkable<Scenario> fixed_scenario(std::size_t k) {
  static const rc::Gen<Scenario> kScenarios = scenarios();
  return kScenarios(rc::Random(k), static_cast<int>(k % rc::kNominalSize));
}

History history_of(const Scenario& scenario, ScenarioLimits limits) {
  History history{settings_of(scenario), {}};
  strict::Driver driver(history.settings);
  run(scenario, limits,
      [&](const Event& event) { return driver.step(history.events.emplace_back(event)).action; });
  return history;
}

std::map<std::string_view, Finding> findings_in(const History& history) {
  std::map<std::string_view, Finding> findings = findings_of_one_run(history);
  findings[kNamesAndDates.name] = finding_of(kNamesAndDates.name, history);
  return findings;
}

Finding finding_of(std::string_view property, const History& history) {
  return property == kNamesAndDates.name ? properties::names_and_dates_do_not_matter(history)
                                         : findings_of_one_run(history).at(property);
}

History counterexample(std::string_view property, const rc::Shrinkable<Scenario>& scenario,
                       ScenarioLimits limits) {
  const auto breaks = [&](const History& history) {
    return finding_of(property, history).kind == Finding::broken;
  };
  const auto still_breaks = [&](const Scenario& smaller) {
    return breaks(history_of(smaller, limits));
  };
  History history = history_of(rc::shrinkable::findLocalMin(scenario, still_breaks).first, limits);
  history.events.resize(finding_of(property, history).event);

  const auto first_that_breaks =
      [&](const support::ShorterLists<Event>& candidates) -> std::optional<std::size_t> {
    for (std::size_t i = 0; i < candidates.size(); ++i)
      if (breaks({history.settings, candidates[i]})) return i;
    return std::nullopt;
  };
  // One removal can allow another that was tried before it.
  std::size_t size_before = 0;
  do {
    size_before = history.events.size();
    support::shrink_list(history.events, first_that_breaks);
  } while (history.events.size() < size_before);
  return history;
}

std::string describe(std::string_view property, const History& counterexample) {
  std::ostringstream log;
  findings_of_one_run(counterexample, &log);
  return log.str() + "In the end " + finding_of(property, counterexample).why + ".\n";
}

}  // namespace sidestep::proptests
