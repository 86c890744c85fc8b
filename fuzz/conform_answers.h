// The answers of adapters, for the harness `kit`.
#pragma once

#include <algorithm>
#include <string>

#include "conform/adapter/adapter.h"
#include "core/rule.h"
#include "fuzz/harness.h"
#include "protocol/json/parse.h"

namespace sidestep::fuzz {

/// Reads a line as the answer to cases of 0 to 3 events. Calls `on_outcome` with each outcome. Throws FormError.
template <class Callback>
void check_batch(const std::string& line, Callback on_outcome) {
  for (std::size_t n = 0; n <= 3; ++n) {
    const conform::CaseResult result = conform::read_answer(line, n);
    if (result.kind == conform::CaseResult::Kind::outcomes)
      require(result.outcomes.size() == n, "an answer is accepted without one outcome for each event");
    else
      require(!result.detail.empty(), "an answer is rejected without a reason");
    for (const core::Outcome& outcome : result.outcomes) on_outcome(outcome);
  }
}

/// A report names the rows of an adapter's profile, so the tables must have them. Throws FormError and JsonError.
inline void check_hello(std::string_view line) {
  const core::Revision* const revision = core::find_revision(conform::hello_from_json(parse_json(line, DuplicateKeys::refused)).profile);
  if (revision == nullptr) return;
  const auto is_listed = [revision](const auto& rows, std::string_view name) {
    return revision->strict() ? name == "strict" : std::ranges::any_of(rows, [name](const auto& row) { return row.name == name; });
  };
  require(is_listed(core::selection_rows(), revision->selection_name()) && is_listed(core::send_rows(), revision->send_name()),
          "a profile has a row that the tables lack");
}

}  // namespace sidestep::fuzz
