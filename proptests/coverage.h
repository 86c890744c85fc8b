// Counts what the random cases reach: branches of the rule for each row of choices, kinds of events
// and outcomes. The property tests check nothing about a branch that no case takes, so each listed
// branch must be reached.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <map>
#include <set>
#include <string>

#include "core/event.h"
#include "core/rule.h"
#include "proptests/differential.h"

namespace sidestep::proptests {

class Coverage {
 public:
  /// Counts one event.
  void count(const core::Rule& rule, const core::Settings& settings, const core::Event& event,
             const Differential& differential);
  void add(const std::string& branch) { ++counts_[branch]; }

  /// Prints what was reached, by group, and every missing branch.
  void print(std::ostream& out) const;
  /// The branches that were not reached.
  std::set<std::string> missing() const;

 private:
  void count_phase(const core::Rule& rule, const core::Event& event, const core::Outcome& outcome);

  void count_strict(const core::Event& event, const core::Outcome& outcome);

  std::map<std::string, std::uint64_t> counts_;
};

/// Every branch that must be reached, as `group: branch`.
std::set<std::string> must_be_reached();

}  // namespace sidestep::proptests
