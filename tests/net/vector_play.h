// Plays a case of the vectors on a real producer. The embedded servers and the simulated network follow the plan of the case.
#pragma once

#include <string>
#include <vector>

#include "tests/net/vector_plan.h"

namespace sidestep::test {

/// Describes all differences from the plan. Empty if there are none.
std::vector<std::string> play(const CasePlan& plan);

}  // namespace sidestep::test
