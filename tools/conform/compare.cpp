#include "conform/compare.h"

namespace sidestep::conform {

namespace json = boost::json;

namespace {

core::Snapshot exposed_state(core::Snapshot state, const Hello& hello) {
  const bool queues = hello.exposes.contains("queues"), cursors = hello.exposes.contains("cursor");
  for (auto& [name, topic] : state.topics) {
    if (!queues) topic.queues.clear();
    if (!cursors) topic.cursors.clear();
  }
  // An adapter may list or omit a topic of which it exposes nothing.
  std::erase_if(state.topics, [](const auto& entry) { return entry.second == core::TopicState{}; });
  if (!hello.exposes.contains("items")) state.items.clear();
  if (!hello.exposes.contains("pick")) state.pick_cursor.reset();
  return state;
}

std::string differing_member(const json::value& expected, const json::value& got);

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

/// The path of the first member that differs, as `a.b[2]`. Empty: the values differ as a whole, or
/// not at all.
std::string differing_member(const json::value& expected, const json::value& got) {
  if (expected.is_object() && got.is_object())
    return differing_in(expected.get_object(), got.get_object());
  if (expected.is_array() && got.is_array())
    return differing_in(expected.get_array(), got.get_array());
  return "";
}

/// Reduces an outcome to what the adapter exposes.
core::Outcome visible(core::Outcome outcome, const Hello& hello) {
  if (std::holds_alternative<core::Published>(outcome) && !hello.exposes.contains("queues"))
    return core::Done{};
  if (auto* state = std::get_if<core::Snapshot>(&outcome))
    return exposed_state(std::move(*state), hello);
  return outcome;
}

}  // namespace

bool observable(const core::Outcome& outcome, const Hello& hello) {
  if (std::holds_alternative<core::Snapshot>(outcome)) return !hello.exposes.empty();
  return !std::holds_alternative<core::Done>(outcome);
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
    std::string member = wanted.index() == actual.index()
                             ? differing_member(spec::to_json(wanted), spec::to_json(actual))
                             : "";
    return Difference{i, std::move(member), std::move(wanted), std::move(actual)};
  }
  return std::nullopt;
}

}  // namespace sidestep::conform
