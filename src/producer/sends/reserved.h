// The names of properties that RocketMQ itself uses.
#pragma once

#include <string>

#include "net/message.h"

namespace sidestep::net {

/// [PR-44] Explains why a property with this name can't be a user's own. Empty if the name is free.
std::string why_reserved(std::string_view name);

}  // namespace sidestep::net
