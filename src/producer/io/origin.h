// Identifies this process in message ids.
#pragma once

#include "wire/message_id.h"

namespace sidestep::net {

/// Returns the machine's first IPv4 address outside of 127.0.0.0/8 (or else 127.0.0.1), the process id, and `instance`.
wire::ClientOrigin local_origin(std::uint32_t instance);

}  // namespace sidestep::net
