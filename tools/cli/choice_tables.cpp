#include "cli/choice_tables.h"

#include <functional>
#include <string_view>
#include <type_traits>

#include "cli/choice_words.h"
#include "core/rule.h"

namespace sidestep::cli {

using namespace core;

namespace {

template <class T>
std::string cell(const T& choice) {
  if constexpr (std::is_same_v<T, bool>)
    return choice ? "yes" : "no";
  else if constexpr (std::is_enum_v<T>)
    return std::string(word(choice));
  else
    return std::to_string(choice);
}

/// A column of a table: one member of Choices.
template <class Choices>
struct Column {
  std::string_view head;
  std::function<std::string(const Choices&)> show;
};
template <class Choices, class T>
Column<Choices> column(std::string_view head, T Choices::*member) {
  return {head, [member](const Choices& choices) { return cell(choices.*member); }};
}

/// One line for each row of choices, oldest first. strict has no choices, so its line shows `-`.
template <class Choices, class RowOf>
TextTable rows_of(const std::vector<Column<Choices>>& columns, RowOf row_of) {
  TextTable text{{"row"}};
  for (const auto& c : columns) text.front().emplace_back(c.head);
  for (const Rule& rule : rules()) {
    const auto* row = row_of(rule);
    const std::string name(row == nullptr ? rule.name : row->name);
    if (text.back().front() == name) continue;
    text.push_back({name});
    for (const auto& c : columns)
      text.back().push_back(row == nullptr ? "-" : c.show(row->choices));
  }
  return text;
}

}  // namespace

TextTable release_table() {
  TextTable text{{"rule", "selection", "send loop", "validation"}};
  const auto name = [](std::string_view row, bool confirmed) {
    return std::string(row) + (confirmed ? "" : " (read, not run)");
  };
  for (const Rule& rule : rules())
    text.push_back({std::string(rule.name), std::string(rule.selection_name()),
                    name(rule.send_name(), rule.strict() || rule.send->confirmed),
                    name(rule.validation->name, rule.validation->confirmed)});
  return text;
}

TextTable selection_table() {
  using C = SelectionChoices;
  return rows_of<C>(
      {column("counter", &C::counter), column("position", &C::position),
       column("off_probe", &C::off_probe), column("last", &C::last),
       column("fallback", &C::fallback), column("pick_shuffles", &C::pick_shuffles),
       column("pick_reachable", &C::pick_reachable), column("writable_only", &C::writable_only),
       column("static_topics", &C::static_topics), column("installs_first", &C::installs_first),
       column("update", &C::update), column("availability", &C::availability),
       column("short_latency_table", &C::short_latency_table), column("detector", &C::detector)},
      [](const Rule& r) { return r.selection; });
}

TextTable send_table() {
  using C = SendChoices;
  return rows_of<C>(
      {column("budget", &C::budget), column("route_query_error", &C::route_query_error),
       column("auto_create_key", &C::auto_create_key),
       column("async_on_executor", &C::async_on_executor),
       column("retry_without_info", &C::retry_without_info), column("dispatch", &C::dispatch),
       column("own_limit", &C::own_limit), column("retry_time", &C::retry_time),
       column("retry_busy", &C::retry_busy), column("retry_go_away", &C::retry_go_away),
       column("go_away", &C::go_away), column("per_request_cap", &C::per_request_cap),
       column("zero_limit_fails", &C::zero_limit_fails), column("closed_fails", &C::closed_fails),
       column("client_error_isolates", &C::client_error_isolates),
       column("reachable_flag", &C::reachable_flag), column("detector_flag", &C::detector_flag),
       column("late_latency", &C::late_latency), column("double_callback", &C::double_callback)},
      [](const Rule& r) { return r.send; });
}

TextTable validation_table() {
  using C = ValidationChoices;
  return rows_of<C>(
      {column("topic_length", &C::topic_length), column("length_first", &C::length_first),
       column("conflict", &C::conflict), column("forbidden", &C::forbidden)},
      [](const Rule& r) { return r.validation; });
}

}  // namespace sidestep::cli
