#include "conform/plan.h"

#include <algorithm>

namespace sidestep::conform {

const Expectation* expectation_of(const Case& c, std::string_view rule) {
  for (const Expectation& expectation : c.expect)
    if (std::ranges::find(expectation.rules, rule) != expectation.rules.end()) return &expectation;
  return nullptr;
}

const std::vector<core::Outcome>* expected_of(const Case& c, std::string_view rule) {
  const Expectation* expectation = expectation_of(c, rule);
  return expectation == nullptr ? nullptr : &expectation->outcomes;
}

const std::vector<std::string>& requirements_of(const Case& c, std::string_view rule) {
  const Expectation* expectation = expectation_of(c, rule);
  return expectation == nullptr || expectation->requirements.empty() ? c.requirements
                                                                     : expectation->requirements;
}

bool ill_formed(const core::Outcome& outcome) {
  const auto* fault = std::get_if<core::Fault>(&outcome);
  return fault != nullptr && fault->kind == core::FaultKind::bad_event;
}

namespace {

/// The case only checks state, and this adapter exposes none of it.
bool checks_only_hidden_state(const std::vector<core::Outcome>& all,
                              const std::vector<core::Outcome>& reduced, const Hello& hello) {
  return std::ranges::any_of(
             all,
             [](const core::Outcome& o) { return std::holds_alternative<core::Snapshot>(o); }) &&
         std::ranges::none_of(reduced,
                              [&](const core::Outcome& o) { return observable(o, hello); });
}

}  // namespace

Plan plan(const Case& c, std::string_view rule_name, const Hello& hello) {
  const std::vector<core::Outcome>* expected = expected_of(c, rule_name);
  const core::Rule* rule = core::find_rule(rule_name);
  if (expected == nullptr || rule == nullptr) return NotApplicable{};
  auto reduced = reduce_case(c, *rule, *expected, hello);
  if (const auto* skip = std::get_if<Skip>(&reduced)) return *skip;
  if (std::holds_alternative<NotApplicable>(reduced)) return NotApplicable{};
  auto& [sent, outcomes] = std::get<ReducedCase>(reduced);
  if (checks_only_hidden_state(*expected, outcomes, hello))
    return Skip{"exposes no state that the case checks"};
  if (has_unknown_cursor_start(hello)) return plan_any_start(sent, *rule, hello);
  return PlannedCase{std::move(sent), [outcomes = std::move(outcomes),
                                       &hello](const std::vector<core::Outcome>& got) {
                       return first_difference(outcomes, got, hello);
                     }};
}

}  // namespace sidestep::conform
