// Leaves out of a case what an adapter does not have: events, parts of them, or a setting. The core
// executes what remains. Every outcome must be as in the whole case, because only then the missing
// part did not matter. Otherwise the case is skipped.
#include <algorithm>
#include <map>
#include <utility>

#include "conform/json/words.h"
#include "conform/plan.h"
#include "core/executor.h"

namespace sidestep::conform {
namespace {

/// Events that only set where a cursor starts. plan_random.cpp deals with them.
bool sets_cursor_start(const core::Event& event) {
  return std::holds_alternative<core::SetCursor>(event) ||
         std::holds_alternative<core::SupplyEntropy>(event);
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
  if (sets_cursor_start(event)) return "";
  if (!hello.events.contains(word(event))) return "does not execute " + std::string(word(event));
  if (std::holds_alternative<core::SetClock>(event) && hello.lacks.contains("clock"))
    return "can't set the clock";
  if (std::holds_alternative<core::TurnSwitch>(event) && fixed_switch(hello))
    return "has no latency switch";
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

/// Leaves out a part of an event that the adapter does not have. Returns the reason, or an empty
/// text if nothing was left out.
std::string remove_unsupported_part(core::Event& event, const Hello& hello) {
  if (auto* route = std::get_if<core::SetRoute>(&event);
      route != nullptr && hello.lacks.contains("static_topics") && route->route &&
      route->route->topic_queue_mapping) {
    route->route->topic_queue_mapping.reset();
    return "has no static topics";
  }
  if (auto* entropy = std::get_if<core::SupplyEntropy>(&event);
      entropy != nullptr && entropy->shuffle && !hello.events.contains("entropy")) {
    entropy->shuffle.reset();
    return "does not execute entropy";
  }
  return "";
}

/// Sets the latency switch to the only position that the client has. If this changes the case,
/// returns the reason.
std::string apply_fixed_switch(core::Settings& settings, const Hello& hello) {
  const bool wanted = fixed_switch(hello).value_or(settings.latency_switch);
  if (settings.latency_switch == wanted) return "";
  settings.latency_switch = wanted;
  return "has no latency switch";
}

/// The slot of the send that an event belongs to.
std::optional<std::int32_t> slot_of_send(const core::Event& event) {
  if (const auto* begin = std::get_if<core::Begin>(&event)) return begin->slot;
  if (const auto* timer = std::get_if<core::Timer>(&event)) return timer->slot;
  if (const auto* route = std::get_if<core::SetRoute>(&event); route != nullptr && route->for_send)
    return route->slot;
  if (const auto* observe = std::get_if<core::Observe>(&event);
      observe != nullptr && !observe->broker)
    return observe->slot;
  return std::nullopt;
}

/// Follows one send up to the first event that depends on the limit of an attempt. Until then at
/// most one attempt is open.
struct LimitWatch {
  std::int64_t end = 0, end_of_limit = 0;
  bool open = false;

  /// In `strict` the attempt stays open after its limit, but every later event may depend on the
  /// limit [ST-23, ST-26, ST-30].
  bool reached_in_strict(std::int64_t now, const core::Event& event, const core::Outcome& outcome) {
    if (open && end_of_limit <= now && end_of_limit < end) return true;
    if (std::holds_alternative<core::Observe>(event) &&
        !observes(event, core::ObservationKind::handed_off))
      open = false;
    if (const auto* waiting = std::get_if<core::Waiting>(&outcome))
      end_of_limit = now + waiting->limit;
    if (const auto* attempt = std::get_if<core::Attempt>(&outcome)) {
      open = true;
      end_of_limit = now + attempt->limit;
    }
    return false;
  }

  /// In a Java release a timer ends the attempt.
  bool reached_in_java(std::int64_t now, const core::Event& event, const core::Outcome& outcome) {
    if (std::holds_alternative<core::Waiting>(outcome)) return false;
    const bool was_open = std::exchange(open, std::holds_alternative<core::Attempt>(outcome));
    return was_open && std::holds_alternative<core::Timer>(event) && now < end;
  }
};

/// Whether an attempt reaches its own limit before the timeout of its send.
bool needs_attempt_limits(const core::Rule& rule, const Case& c) {
  std::map<std::int32_t, LimitWatch> sends;
  std::int64_t now = 0;
  core::Executor executor(rule, c.settings);
  for (const core::Event& event : c.events) {
    const core::Outcome outcome = executor.step(event);
    if (ill_formed(outcome)) continue;
    if (const auto* clock = std::get_if<core::SetClock>(&event)) now = clock->now;
    const std::optional<std::int32_t> slot = slot_of_send(event);
    if (!slot) continue;
    LimitWatch& send = sends[*slot];
    if (const auto* begin = std::get_if<core::Begin>(&event))
      send = LimitWatch{now + begin->timeout};
    if (rule.strict() ? send.reached_in_strict(now, event, outcome)
                      : send.reached_in_java(now, event, outcome))
      return true;
  }
  return false;
}

/// Whether several threads use cursors of one topic.
bool needs_thread_cursors(const core::Rule& rule, const Case& c) {
  core::Executor executor(rule, c.settings);
  return std::ranges::any_of(c.events, [&](const core::Event& event) {
    executor.step(event);
    const core::Outcome state = executor.step(core::Inspect{});
    const auto* snapshot = std::get_if<core::Snapshot>(&state);
    return snapshot != nullptr && std::ranges::any_of(snapshot->topics, [](const auto& topic) {
             return topic.second.cursors.size() > 1;
           });
  });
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

}  // namespace

std::optional<bool> fixed_switch(const Hello& hello) {
  if (hello.rule == "strict") return std::nullopt;
  if (hello.lacks.contains("isolation")) return false;
  return hello.lacks.contains("switch") ? std::optional(true) : std::nullopt;
}

std::variant<ReducedCase, Skip, NotApplicable> reduce_case(
    const Case& c, const core::Rule& rule, const std::vector<core::Outcome>& expected,
    const Hello& hello) {
  if (std::ranges::any_of(
          c.events, [&](const core::Event& event) { return needs_the_send_loop(event, hello); }))
    return Skip{"does not execute begin, which decides how an observation counts"};
  for (std::size_t i = 0; i < c.events.size(); ++i)
    if (const std::string part = part_left_to_client(c.events[i], expected[i], hello);
        !part.empty())
      return Skip{"leaves " + part + " to its client", true};
  ReducedCase reduced{c, {}};
  std::string reason = apply_fixed_switch(reduced.sent.settings, hello);
  reduced.sent.events.clear();
  const auto note = [&reason](std::string why) {
    reason = reason.empty() ? std::move(why) : reason;
  };
  for (std::size_t i = 0; i < c.events.size(); ++i) {
    if (std::string why = why_unsupported(c.events[i], expected[i], hello); !why.empty()) {
      const bool optional = is_optional(c.events[i], hello),
                 needed = !can_be_omitted(c.events[i], expected[i]);
      if (needed && optional) return NotApplicable{};
      if (needed) return Skip{std::move(why)};
      if (!optional) note(std::move(why));
      continue;
    }
    reduced.sent.events.push_back(c.events[i]);
    note(remove_unsupported_part(reduced.sent.events.back(), hello));
    reduced.expected.push_back(expected[i]);
  }
  if (hello.lacks.contains("limit") && needs_attempt_limits(rule, c))
    return Skip{"has no limit for each attempt"};
  if (hello.lacks.contains("thread_cursor") && needs_thread_cursors(rule, c))
    return Skip{"has no cursor for each thread"};
  if (reason.empty() && reduced.sent.events.size() == c.events.size()) return reduced;
  const std::vector<core::Outcome> remaining =
      core::run(rule, reduced.sent.settings, reduced.sent.events);
  if (!first_difference(reduced.expected, remaining, hello)) return reduced;
  if (reason.empty() || (hello.lacks.contains("isolation") && c.settings.latency_switch))
    return NotApplicable{};
  return Skip{std::move(reason)};
}

}  // namespace sidestep::conform
