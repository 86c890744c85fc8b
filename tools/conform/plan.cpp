#include "conform/plan.h"

#include <algorithm>

#include "core/executor.h"
#include "spec/format/words.h"

namespace sidestep::conform {

const spec::Expectation* expectation_of(const spec::Case& c, std::string_view rule) {
  for (const spec::Expectation& expectation : c.expect)
    if (std::ranges::find(expectation.rules, rule) != expectation.rules.end()) return &expectation;
  return nullptr;
}

const std::vector<std::string>& requirements_of(const spec::Case& c, std::string_view rule) {
  const spec::Expectation* expectation = expectation_of(c, rule);
  return expectation == nullptr || expectation->requirements.empty() ? c.requirements
                                                                     : expectation->requirements;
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

bool observes(const core::Event& event, core::ObservationKind what) {
  const auto* observe = std::get_if<core::Observe>(&event);
  return observe != nullptr && observe->what == what;
}

/// The public interface of many clients does not show these events, so `strict` does not demand
/// them [ST-22].
bool is_optional(const core::Event& event, const Hello& hello) {
  return hello.rule == "strict" && hello.events.contains("observe") &&
         (observes(event, core::ObservationKind::handed_off) ||
          observes(event, core::ObservationKind::closed_fresh));
}

/// Why the adapter can't execute an event with this outcome. Empty: it can.
std::string why_unsupported(const core::Event& event, const core::Outcome& outcome,
                            const Hello& hello) {
  if (!hello.events.contains(spec::word(event)))
    return "does not execute " + std::string(spec::word(event));
  const auto* finished = std::get_if<core::Finished>(&outcome);
  // every client sees the end of a oneway send
  if (finished != nullptr && finished->ending == core::Ending::handed_over) return "";
  const auto* observe = std::get_if<core::Observe>(&event);
  return observe != nullptr && hello.lacks.contains(word(observe->what))
             ? "can't distinguish " + std::string(word(observe->what)) + " from other errors"
             : "";
}

/// An observation without the two flags follows the send loop's table of observations.
bool needs_the_send_loop(const core::Event& event, const Hello& hello) {
  const auto* observe = std::get_if<core::Observe>(&event);
  return observe != nullptr && observe->broker && !observe->isolation && hello.rule != "strict" &&
         !hello.events.contains("begin");
}

/// Whether an event can be left out: its outcome says nothing, only shows the state, or only
/// confirms a hand-over.
bool can_be_omitted(const core::Event& event, const core::Outcome& outcome) {
  return std::holds_alternative<core::Done>(outcome) ||
         std::holds_alternative<core::Snapshot>(outcome) ||
         (observes(event, core::ObservationKind::handed_off) &&
          std::holds_alternative<core::Waiting>(outcome));
}

/// Whether `strict` and the Java client make the same queue list of a route. They differ about bad
/// data [RT-7, QL-15], and Java leaves the order of several scopes open.
bool is_regular(core::SetRoute route) {
  if (const auto& mapping = route.route->topic_queue_mapping)
    for (const auto& entry : *mapping)
      if (entry.second.scope != mapping->begin()->second.scope) return false;
  route.for_send = false;
  const std::vector<core::Event> events{std::move(route)};
  const std::vector<core::Outcome> strict = core::run(*core::find_rule("strict"), {}, events);
  return std::holds_alternative<core::Published>(strict.front()) &&
         strict == core::run(*core::find_rule("5.5.0"), {}, events);
}

/// The part of an event that a port leaves to the client around it. Empty: there is none.
std::string part_left_to_client(const core::Event& event, const core::Outcome& outcome,
                                const Hello& hello) {
  const auto* route = std::get_if<core::SetRoute>(&event);
  if (hello.lacks.contains("route_conversion") && route != nullptr && route->route &&
      !is_regular(*route))
    return "irregular routes";
  const auto* finished = std::get_if<core::Finished>(&outcome);
  const bool refused = finished != nullptr && (finished->ending == core::Ending::invalid ||
                                               finished->ending == core::Ending::not_running);
  if (hello.lacks.contains("validation") &&
      (refused || std::holds_alternative<core::Validate>(event)))
    return "validation";
  const auto* begin = std::get_if<core::Begin>(&event);
  return hello.lacks.contains("named_queue") && begin != nullptr && begin->queue
             ? "sends to a named queue"
             : "";
}

/// Leaves out the events that the adapter can't execute. The core executes what remains. Every
/// outcome must be as in the whole case, because only then the missing events did not matter.
Plan without_unsupported_events(const spec::Case& c, const core::Rule& rule,
                                const std::vector<core::Outcome>& expected, const Hello& hello) {
  PlannedCase planned{c, {}};
  planned.sent.events.clear();
  std::string reason;  // for the first omitted event that is not optional
  for (std::size_t i = 0; i < c.events.size(); ++i) {
    const std::string why = why_unsupported(c.events[i], expected[i], hello);
    if (why.empty()) {
      planned.sent.events.push_back(c.events[i]);
      planned.expected.push_back(expected[i]);
      continue;
    }
    const bool optional = is_optional(c.events[i], hello);
    if (!can_be_omitted(c.events[i], expected[i]))
      return optional ? Plan(NotApplicable{}) : Plan(Skip{why});
    if (!optional && reason.empty()) reason = why;
  }
  if (planned.sent.events.size() == c.events.size()) return planned;
  const std::vector<core::Outcome> remaining = core::run(rule, c.settings, planned.sent.events);
  if (!first_difference(planned.expected, remaining, hello)) return planned;
  return reason.empty() ? Plan(NotApplicable{}) : Plan(Skip{reason});
}

}  // namespace

Plan plan(const spec::Case& c, std::string_view rule_name, const Hello& hello) {
  const spec::Expectation* expectation = expectation_of(c, rule_name);
  const core::Rule* rule = core::find_rule(rule_name);
  if (expectation == nullptr || rule == nullptr) return NotApplicable{};
  const std::vector<core::Outcome>& expected = expectation->outcomes;
  for (const core::Event& event : c.events)
    if (needs_the_send_loop(event, hello))
      return Skip{"does not execute begin, which decides how an observation counts"};
  for (std::size_t i = 0; i < c.events.size(); ++i) {
    const std::string part = part_left_to_client(c.events[i], expected[i], hello);
    if (!part.empty()) return Skip{"leaves " + part + " to its client", true};
  }
  Plan result = without_unsupported_events(c, *rule, expected, hello);
  const auto* planned = std::get_if<PlannedCase>(&result);
  if (planned != nullptr && checks_only_hidden_state(expected, planned->expected, hello))
    return Skip{"exposes no state that the case checks"};
  return result;
}

}  // namespace sidestep::conform
