// Single random events. Unlike scenarios, they have static topics, lists in any order, extreme
// numbers, and responses in any order.
#pragma once

#include "model/strict/model.h"
#include "sidestep/support/random.h"

namespace sidestep::proptests {

events::Settings random_settings(support::Random& random);

/// Mostly an event that one of the model's sends waits for.
events::Event random_event(support::Random& random, const model::strict::Producer& model);

}  // namespace sidestep::proptests
