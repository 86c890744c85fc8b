// Three wrong rules. The invariants must find each of them without the model (formal/properties/strict.md).
#pragma once

#include <span>

#include "proptests/differential.h"

namespace sidestep::proptests {

struct WrongRule {
  const char* name;
  MakeSubject make;
};

/// One avoids no broker, one reports every failure as stored, and one prefers unreachable brokers.
std::span<const WrongRule> wrong_rules();

/// Runs a case on the subject alone and returns the first invariant that breaks. nullopt: none breaks.
std::optional<std::string> first_violation(const core::Revision& revision, const check::Case& c, const MakeSubject& make);

}  // namespace sidestep::proptests
