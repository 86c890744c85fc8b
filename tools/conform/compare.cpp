#include "conform/compare.h"

namespace sidestep::conform {

namespace json = boost::json;

namespace {

core::Snapshot exposed_state(core::Snapshot state, const Hello& hello) {
  const bool queues = exposes_part(hello, "queues"), cursors = exposes_part(hello, "cursor");
  for (auto& [name, topic] : state.topics) {
    if (!queues) topic.queues.clear();
    if (!cursors) topic.cursors.clear();
  }
  // An adapter may list or omit a topic of which it exposes nothing.
  std::erase_if(state.topics, [](const auto& entry) { return entry.second == core::TopicState{}; });
  if (!exposes_part(hello, "items")) state.items.clear();
  if (!exposes_part(hello, "pick")) state.pick_cursor.reset();
  return state;
}

void hide_limit(core::Outcome& outcome) {
  if (auto* attempt = std::get_if<core::Attempt>(&outcome)) attempt->limit = 0;
  if (auto* route_query = std::get_if<core::RouteQuery>(&outcome)) route_query->limit = 0;
  if (auto* waiting = std::get_if<core::Waiting>(&outcome)) waiting->limit = 0;
}

std::string join_path(const std::string& path, const std::string& rest) {
  return rest.empty() || rest.front() == '[' ? path + rest : path + "." + rest;
}

std::string differing_in(const json::object& expected, const json::object& got) {
  for (const auto& [name, value] : expected) {
    const json::value* other = got.if_contains(name);
    if (other == nullptr) return std::string(name);
    if (*other != value) return join_path(std::string(name), differing_member(value, *other));
  }
  for (const auto& [name, value] : got)
    if (!expected.contains(name)) return std::string(name);
  return "";
}

std::string differing_in(const json::array& expected, const json::array& got) {
  for (std::size_t i = 0; i < expected.size() && i < got.size(); ++i)
    if (expected[i] != got[i])
      return join_path("[" + std::to_string(i) + "]", differing_member(expected[i], got[i]));
  return "";
}

}  // namespace

bool has_unknown_cursor_start(const Hello& hello) {
  return hello.cursor != Hello::Cursor::set || !hello.events.contains("cursor") ||
         !hello.events.contains("entropy");
}

bool exposes_part(const Hello& hello, std::string_view part) {
  const bool counter = part == "cursor" || part == "pick";
  return hello.exposes.contains(part) && (!counter || !has_unknown_cursor_start(hello));
}

core::Outcome visible(core::Outcome outcome, const Hello& hello) {
  if (std::holds_alternative<core::Published>(outcome) && !exposes_part(hello, "queues"))
    return core::Done{};
  if (auto* state = std::get_if<core::Snapshot>(&outcome))
    outcome = exposed_state(std::move(*state), hello);
  if (hello.lacks.contains("limit")) hide_limit(outcome);
  if (!hello.broker_only) return outcome;
  if (auto* chosen = std::get_if<core::Chosen>(&outcome)) chosen->queue.id = 0;
  if (auto* attempt = std::get_if<core::Attempt>(&outcome)) attempt->queue.id = 0;
  return outcome;
}

bool observable(const core::Outcome& outcome, const Hello& hello) {
  const auto* state = std::get_if<core::Snapshot>(&outcome);
  if (state == nullptr) return !std::holds_alternative<core::Done>(outcome);
  return exposes_part(hello, "queues") || exposes_part(hello, "cursor") ||
         exposes_part(hello, "items") || exposes_part(hello, "pick");
}

std::string differing_member(const json::value& expected, const json::value& got) {
  if (expected.is_object() && got.is_object())
    return differing_in(expected.get_object(), got.get_object());
  if (expected.is_array() && got.is_array())
    return differing_in(expected.get_array(), got.get_array());
  return "";
}

std::optional<Difference> first_difference(std::span<const core::Outcome> expected,
                                           std::span<const core::Outcome> got, const Hello& hello) {
  for (std::size_t i = 0; i < expected.size() && i < got.size(); ++i) {
    core::Outcome wanted = visible(expected[i], hello);
    // An adapter that exposes nothing answers a state with {}.
    const bool empty_state = std::holds_alternative<core::Snapshot>(wanted) &&
                             std::holds_alternative<core::Done>(got[i]);
    core::Outcome actual = visible(empty_state ? core::Outcome(core::Snapshot{}) : got[i], hello);
    if (wanted == actual) continue;
    std::string member =
        wanted.index() == actual.index() ? differing_member(to_json(wanted), to_json(actual)) : "";
    return Difference{i, std::move(member), std::move(wanted), std::move(actual)};
  }
  return std::nullopt;
}

}  // namespace sidestep::conform
