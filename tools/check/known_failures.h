// The failures that a user accepts for now. Spec: spec/check.md, "Known failures".
#pragma once

#include "tools/check/judge.h"

namespace sidestep::check {

/// How bad a case is, or how bad it may be.
struct Severity {
  Grade grade = Grade::good;
  std::set<DataLoss> data_loss{};
  Requirements requirements{};                 ///< an entry that names none accepts any
  std::optional<std::size_t> failed_sends{};   ///< absent: their number is not compared
  std::optional<std::size_t> counted_sends{};  ///< of a run; an entry has no such number
  bool is_unsupported = false;                 ///< with the grade `good`

  /// Whether it is no worse than the limit. A few more failed sends are not worse.
  bool is_within(const Severity& limit) const;
};

/// Without the requirements and the failed sends, so that runs of different cases can be compared.
inline Severity severity_of(const Judgement& judgement) {
  if (judgement.is_unsupported) return {.is_unsupported = true};
  return {judgement.grade, judgement.data_loss};
}

/// By the id of the case.
using KnownFailures = std::map<std::string, Severity>;

/// What a list of known failures says.
struct FailureList {
  KnownFailures cases;
  std::set<Label> labels;  ///< the program must go on sending them
};

/// An entry has the form `CASE GRADE [false-ok] [damaged] [relabelled] [DL-N…] [failed=N]`,
/// `CASE unsupported` or `labels: [tag] [key] [property]`. Throws InvalidInput.
void add_entry(FailureList& list, const std::string& entry);
std::set<std::string> entries_of(const FailureList& list);
/// "one-killed broken false-ok DL-4 DL-11 failed=3"
std::string entry_of(const std::string& id, const Severity& severity);

/// Says that the failed sends of several results have risen too much together, although each may be
/// within its entry. Empty if they have not.
std::string joint_rise(const KnownFailures& results, const KnownFailures& entries);

/// The labels that are not among those `sent`, as in "tag or key". Empty if there is none.
std::string missing_labels(const std::set<Label>& wanted, const std::set<Label>& sent);
inline const std::set<Label> kAllLabels{Label::tag, Label::key, Label::property};

}  // namespace sidestep::check
