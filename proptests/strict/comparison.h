// <sidestep/strict.h> against its model. The property tests and the fuzzer share these checks,
// which throw Mismatch.
#pragma once

#include "proptests/strict/checked_driver.h"
#include "proptests/strict/random_events.h"

namespace sidestep::proptests {

/// Gives the event to both. They must take the same action, which must break no property.
Action compare_step(model::strict::Producer& model, CheckedDriver& classes, const Event& event);

/// Both must have the same cursors, costs and isolations.
void compare_states(const model::strict::Producer& model, strict::Driver& driver);

/// The call must throw. Later comparisons show that it has changed nothing.
void call_with_bad_argument(const model::strict::Producer& model, strict::Driver& driver,
                            support::Random& random);

}  // namespace sidestep::proptests
