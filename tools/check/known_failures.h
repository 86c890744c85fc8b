// The failures that a user accepts for now. Spec: spec/check.md, "Known failures".
//
// An entry has no counts and no requirement, because these vary between runs of the same client.
#pragma once

#include "tools/check/judge.h"

namespace sidestep::check {

/// How bad a case is, or how bad it may be.
struct Severity {
  Grade grade = Grade::good;
  std::set<DataLoss> data_loss{};

  bool is_within(const Severity& limit) const {
    return grade <= limit.grade && std::ranges::includes(limit.data_loss, data_loss);
  }
};

inline Severity severity_of(const Judgement& judgement) {
  return {judgement.grade, judgement.data_loss};
}

/// By the id of the case.
using KnownFailures = std::map<std::string, Severity>;

/// Each entry has the form `CASE GRADE [false-ok] [damaged]`. Throws InvalidInput that quotes an
/// invalid one.
KnownFailures read_known_failures(const std::set<std::string>& entries);
/// "one-killed broken false-ok"
std::string entry_of(const std::string& id, const Severity& severity);

}  // namespace sidestep::check
