// The rules. A Java release is one row of each of three tables. Spec: spec/releases/rows.md.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/validation_choices.h"
#include "releases/choices.h"
#include "releases/send_choices.h"

namespace sidestep::core {

/// A row of the table for selection and fault table, named after the first release that behaves
/// like this.
struct SelectionRow {
  std::string_view name;
  SelectionChoices choices;
};

/// A release of the Java client, or `strict`, the rule as it should be.
struct Rule {
  std::string_view name;
  /// nullptr for `strict`: the rule itself has no choices
  const SelectionRow* selection = nullptr;
  const SendRow* send = nullptr;  ///< nullptr for `strict`
  const ValidationRow* validation = nullptr;

  constexpr bool strict() const { return selection == nullptr; }
  /// The names of the rows; for `strict` both are "strict".
  constexpr std::string_view selection_name() const { return strict() ? name : selection->name; }
  constexpr std::string_view send_name() const {
    return strict() ? name : std::string_view(send->name);
  }
};

/// The edition of `strict`. CHANGELOG.md says what changed between editions.
inline constexpr std::int64_t kStrictEdition = 6;

/// Every rule, oldest first; `strict` last.
std::span<const Rule> rules();
/// The rows of selection and fault table, oldest first.
std::span<const SelectionRow> selection_rows();
/// The rows of the send loop, oldest first.
std::span<const SendRow> send_rows();

/// The rule for `strict`, `classic`, `modern` or a published release; otherwise nullptr. Several
/// names may mean one rule: `classic` gives 4.2.0, and both `modern` and 5.5.1 give 5.5.0.
const Rule* find_rule(std::string_view name);
/// Every published release of the Java client, oldest first.
std::vector<std::string_view> published_releases();
/// Says that find_rule() does not know this name, and names the nearest releases.
std::string unknown_rule_message(std::string_view name);

}  // namespace sidestep::core
