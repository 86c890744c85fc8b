// The answers of adapters, for the harness `conform`.
#pragma once

#include <algorithm>
#include <string>

#include "conform/adapter/adapter.h"
#include "core/rule.h"
#include "fuzz/harness.h"
#include "support/json/parse.h"

namespace sidestep::fuzz {

/// Reads a line as the answer to cases of 0 to 3 events. Calls `on_outcome` with each outcome.
/// Throws FormError.
template <class Callback>
void check_batch(const std::string& line, Callback on_outcome) {
  for (std::size_t n = 0; n <= 3; ++n) {
    const conform::CaseResult result = conform::read_answer(line, n);
    if (result.kind == conform::CaseResult::Kind::outcomes)
      require(result.outcomes.size() == n,
              "an answer is accepted without one outcome for each event");
    else
      require(!result.detail.empty(), "an answer is rejected without a reason");
    for (const core::Outcome& outcome : result.outcomes) on_outcome(outcome);
  }
}

/// A report names the rows of an adapter's rule, so the tables must have them. Throws FormError and
/// JsonError.
inline void check_hello(std::string_view line) {
  const core::Rule* const rule =
      core::find_rule(conform::hello_from_json(parse_json(line, DuplicateKeys::refused)).rule);
  if (rule == nullptr) return;
  const auto is_listed = [rule](const auto& rows, std::string_view name) {
    return rule->strict()
               ? name == "strict"
               : std::ranges::any_of(rows, [name](const auto& row) { return row.name == name; });
  };
  require(is_listed(core::selection_rows(), rule->selection_name()) &&
              is_listed(core::send_rows(), rule->send_name()),
          "a rule has a row that the tables lack");
}

}  // namespace sidestep::fuzz
