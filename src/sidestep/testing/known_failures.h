// The failures that a user accepts for now. Spec: spec/guarantees.md, "Known failures".
//
// An entry names a guarantee and the conditions of the bug's shrunk scenario. Every scenario that
// shows the bug has these conditions, whatever the seed. Another bug that does not need them all
// shows in a scenario without them, and is reported.
#pragma once

#include "sidestep/testing/judge.h"

namespace sidestep::testing {

/// The narrowest entry that accepts the violation, such as "returns refresh".
std::string known_failure_of(const IsolationRule& rule, const Script& script,
                             const GuaranteeViolation& violation);

class KnownFailures {
 public:
  KnownFailures() = default;
  /// Throws InputError that names the invalid entry.
  explicit KnownFailures(const std::set<std::string>& entries);

  /// The entries that accept the violation, each with its guarantee. A bug that leaves a queue out
  /// in some series gives it too little in others, so an entry for `returns` also accepts `shares`.
  std::map<std::string, Guarantee> accepting(const IsolationRule& rule, const Script& script,
                                             const GuaranteeViolation& violation) const;
  /// The entries that are not among `occurred`.
  std::set<std::string> stale(const std::set<std::string>& occurred) const;

 private:
  struct Entry {
    std::string text;
    Guarantee guarantee;
    std::set<std::string> conditions;
  };

  static Entry entry_of(const std::string& text);

  std::vector<Entry> entries_;
};

}  // namespace sidestep::testing
