// The reports of a check: terminal, JUnit XML, JSON, Markdown and HTML.
#pragma once

#include "tools/check/check.h"

namespace sidestep::check {

/// A violation, and the case that has it.
struct Occurrence {
  const Verdict* verdict;
  const Violation* violation;
};
/// All occurrences for one requirement. The first one is the example, and has the worst grade.
using Problem = std::vector<Occurrence>;

struct Report {
  std::string command;
  bool is_grpc = false;
  std::vector<Verdict> verdicts;
  std::vector<Limitation> limitations;
  SentLabels labels{};
  FailureList known_failures;
  bool has_list = false;      ///< of known failures, even an empty one
  std::string specification;  ///< the pages of spec/, from which the reports quote
  Grade fail_on = Grade::broken;
  bool allows_skips = false;  ///< accepts a skipped case whose failure would not fail the check

  /// All cases, the worst first. Of equal ones, known failures come last.
  std::vector<const Verdict*> sorted() const;
  /// The violations of the cases that are not known failures, by requirement, the worst first.
  std::vector<Problem> problems() const;
  /// What the known failures accept for the case: its entry, or else only `good`.
  Severity accepted(const Verdict& verdict) const;
  /// Whether the case has failed or is unsupported, but is no worse than its entry.
  bool is_known(const Verdict& verdict) const;
  /// Whether the case is not known, and has at least the grade `fail_on` or needs an entry because
  /// it is unsupported.
  bool is_unexpected(const Verdict& verdict) const;
  /// The labels of the list that the program has not sent, and the remedy. Empty if it sent all.
  std::string lost_labels() const;
  /// Says that the failed sends of several cases have risen together. Empty if they have not.
  std::string rise_of_sum() const;
  /// Whether the check fails.
  bool has_unexpected_result() const;
  /// How a case differs from its entry, or that it needs one. Empty if neither is so.
  std::string difference_from_entry(const Verdict& verdict) const;
  /// The same, or else a known result beside its entry.
  std::string comparison_with_entry(const Verdict& verdict) const;
  /// The list that accepts each run of this check. A case that was not judged keeps its entry in
  /// `list`, or else that in the known failures.
  FailureList updated(FailureList list) const;
  /// Why the check has judged too little to pass, and the remedy. Empty if it passes or fails.
  std::string why_inconclusive() const;
  /// "weak (known)"
  std::string grade_of(const Verdict& verdict) const;
  /// "30 good, 2 weak, 1 broken"
  std::string summary() const;
  /// The paragraph of a requirement, without its id; empty if there is no such requirement.
  std::string requirement(const std::string& id) const;
  /// What a requirement of spec/check.md demands, and what a client should do instead of violating
  /// it.
  std::string demand(const std::string& id) const;
  std::string advice(const std::string& id) const;
};

/// What has happened in a case: a line for each step, with the number of its failed sends.
std::string steps_of(const Verdict& verdict);

/// The measurement behind a violation, a send that shows it if there is one, and what the program
/// logged during that send.
std::string evidence_of(const Violation& violation, const Record& record);

/// "a run was weak: 1 of 24 sends fail", for an element of Verdict::forgiven.
std::string describe_forgiven(const Verdict& run);

std::string report_text(const Report& report);

/// All throw std::runtime_error if a file cannot be written.
void write_junit(const Report& report, const std::string& file);
void write_json(const Report& report, const std::string& file);
void write_markdown(const Report& report, const std::string& file);
void write_html(const Report& report, const std::string& file);
/// Writes the case and the whole log of each failure that is not known, and of each forgiven run.
/// Returns the names of the files.
std::vector<std::string> save_failures(const Report& report, const std::string& folder);

}  // namespace sidestep::check
