// Runs a case of the exact vectors on the model, from each start of its counters.
#pragma once

#include "members.h"
#include "model/fault_strategy.h"

namespace sidestep::testing::vectors {

enum class QueueOrder : std::uint8_t { sorted, shuffled };

/// Replaces each expectation of the case with the model's results. Throws std::runtime_error if an
/// `expectedSet` depends on the start.
void fill_expectations(model::Behaviour rule, json::value& test);

/// Whether the model meets each expectation of the case.
bool model_passes(model::Behaviour rule, QueueOrder order, const json::value& test);

}  // namespace sidestep::testing::vectors
