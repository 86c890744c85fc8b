// Describes what happened in a failing case.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "conform/adapter/adapter.h"
#include "conform/compare.h"

namespace sidestep::conform {

struct FailedCase {
  const Case& original;
  const std::string& rule;
  const std::vector<core::Event>& sent;
  const CaseResult& result;
  const std::optional<Difference>& difference;  ///< nullopt: the adapter gave no outcomes
};

/// Describes a failing case line by line: its purpose, the events, and the first wrong outcome or
/// how the adapter failed. Long lines are cut, because an adapter can answer anything.
std::vector<std::string> describe_failure(const FailedCase& failure);

/// The expected and the wrong outcome, each in words and as JSON.
std::vector<std::string> difference_lines(const Difference& difference);

}  // namespace sidestep::conform
