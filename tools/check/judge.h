// Grades the record of one run. Spec: spec/check.md.
#pragma once

#include "tools/check/record.h"

namespace sidestep::check {

/// A requirement that a run has violated.
struct Violation {
  std::string requirement;
  Grade grade = Grade::weak;
  std::string figure;  ///< "3 of 24 sends fail, slowest 3.0 s"
  /// The sends that decide the grade, as indices of Record::sends. Empty if no single send is
  /// wrong.
  std::vector<std::size_t> sends{};
};

struct Judgement {
  Grade grade = Grade::good;
  std::string figures{};  ///< of the violations, or else all; or why the case is not judged
  std::vector<Violation> violations{};  ///< at most one for each requirement, the worst first
  bool was_too_busy = false;  ///< not judged, because the machine may have caused the failure
  /// The worst grade of the failures that do not count, because the machine may have caused them.
  Grade suspected = Grade::good;

  /// That of the worst violation; empty if there is none.
  std::string requirement() const { return violations.empty() ? "" : violations[0].requirement; }
};

inline Judgement too_busy(Grade suspected) {
  return {.grade = Grade::not_judged,
          .figures = "the machine was too busy to judge",
          .was_too_busy = true,
          .suspected = suspected};
}

Judgement judge(const Case& c, const Record& record);

/// Whether the program or the servers waited for a processor during a quarter of the send.
bool was_cpu_starved(const Record& record, const SendRecord& send);

/// "msg-17: a/2 (busy), b/0; ok after 0.1 s"
std::string describe(const Record& record, const SendRecord& send);

/// The lines that the program has logged within this time. Of many lines, the first and the last
/// ones.
std::string log_excerpt(const Record& record, const Span& time);

}  // namespace sidestep::check
