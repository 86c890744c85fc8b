// Groups failing cases by the requirement that they break.
#pragma once

#include <string>
#include <vector>

#include "conform/runner.h"

namespace sidestep::conform {

/// Failing cases that break one requirement.
struct FailureGroup {
  std::string requirement;  ///< empty: the cases name none
  Impact impact = Impact::wrong_state;
  /// the best example first: not a known failure, short, with a public report
  std::vector<const CaseReport*> cases;

  /// "ST-35, 17 cases: sends fail that could succeed"
  std::string title() const;
  /// "like Java 4.9.4 to 5.1.3: apache/rocketmq#6568", "public report: …", or empty.
  std::string known_bug() const;
};

/// The worst for users first. Each case is in one group. Cases without outcomes are left out.
std::vector<FailureGroup> group_failures(const Report& report);

/// The cases in which the adapter gave no outcomes, the best example first.
std::vector<const CaseReport*> failures_of_adapter(const Report& report);

}  // namespace sidestep::conform
