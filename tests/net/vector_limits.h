// Checks whether a real producer can play a plan. Private to vector_plan.h.
#pragma once

#include "tests/net/vector_plan.h"

namespace sidestep::test {

/// Completes a plan with timeouts, and with the connections that must exist beforehand. Throws Unplayable.
void fit_to_producer(CasePlan& plan);

}  // namespace sidestep::test
