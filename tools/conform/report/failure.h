// Describes failing cases, and groups them by the requirement that they break.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "conform/runner.h"

namespace sidestep::conform {

struct FailedCase {
  const spec::Case& original;
  const std::string& rule;
  const std::vector<core::Event>& sent;
  const CaseResult& result;
  const std::optional<Difference>& difference;  ///< nullopt: the adapter gave no outcomes
  const std::optional<BrokenProperty>& broken;
};

/// Describes a failing case line by line: its purpose, the events, and the first wrong outcome or
/// how the adapter failed. Long lines are cut, because an adapter can answer anything.
std::vector<std::string> describe_failure(const FailedCase& failure);

/// The same for a random case, or one of the corpus.
std::vector<std::string> describe_failure(const ShrunkFailure& found);

/// The expected and the wrong outcome, each in words and as JSON.
std::vector<std::string> difference_lines(const Difference& difference);

/// Failing cases that break one requirement.
struct FailureGroup {
  std::string requirement;  ///< empty: the cases name none
  /// the best example first: not a known failure, harmful, short, with a public report
  std::vector<const CaseReport*> cases;
};

/// The largest group first. Each case is in one group. Cases without outcomes are left out.
std::vector<FailureGroup> group_failures(const Report& report);

/// The cases in which the adapter gave no outcomes, the best example first.
std::vector<const CaseReport*> failures_of_adapter(const Report& report);

}  // namespace sidestep::conform
