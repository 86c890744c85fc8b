// Tells a port's own findings from those that it inherits from a Java release.
//
// Java's result in one scenario depends on its counters, and a port may have the same defect on
// slightly different occasions. So the origin depends only on the guarantee and on the kind of
// situation, and not on the scenario that happened to show the violation.
#pragma once

#include "sidestep/testing/judge.h"

namespace sidestep::testing {

/// Whether the model of this behaviour breaks the same guarantee in the same kind of situation.
/// `rule`: the tables by which the violation was judged.
bool is_inherited(model::Behaviour behaviour, const IsolationRule& rule, const Script& script,
                  const GuaranteeViolation& violation);

}  // namespace sidestep::testing
