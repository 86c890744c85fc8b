// Wrong rules. The invariants must find each of them without the model (docs/properties.md).
#pragma once

#include <span>

#include "proptests/differential.h"

namespace sidestep::proptests {

struct WrongRule {
  const char* name;
  MakeSubject make;
  const char* promise;  ///< words of the invariant that this rule breaks
};

std::span<const WrongRule> wrong_rules();

/// Runs a case on the subject alone and returns the first invariant that breaks. nullopt: none breaks.
std::optional<std::string> first_violation(const core::Revision& revision, const check::Case& c, const MakeSubject& make);

}  // namespace sidestep::proptests
