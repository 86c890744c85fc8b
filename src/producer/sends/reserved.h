// The names of properties that RocketMQ itself uses.
#pragma once

#include <string>

#include "producer/message.h"

namespace sidestep::producer {

/// [PR-44] Explains why a property with this name can't be a user's own. Empty if the name is free.
std::string why_reserved(std::string_view name);

}  // namespace sidestep::producer
