// The exact vectors for the states of sidestep/testing/selection_states.h.
#pragma once

#include "members.h"
#include "model/fault_strategy.h"

namespace sidestep::testing::vectors {

/// The name of each of these cases begins with this, and that of no handwritten one.
inline constexpr const char* kStateCasePrefix = "state: ";

/// The cases with the model's expectations, and with all flags except QueueOrder. `rule` is
/// model::classic or model::modern.
json::array state_cases(model::Behaviour rule);

}  // namespace sidestep::testing::vectors
