// Formats events and actions.
#pragma once

#include "model/strict/events.h"
#include "proptests/describe.h"

namespace sidestep::proptests {

std::string describe(const events::Event& event);
std::string describe(const events::Action& action);

}  // namespace sidestep::proptests
