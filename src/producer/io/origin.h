// Identifies this process in message ids.
#pragma once

#include "protocol/message_id.h"

namespace sidestep::producer {

/// Returns the machine's first IPv4 address outside of 127.0.0.0/8 (or else 127.0.0.1), the process
/// id, and `instance`.
protocol::ClientOrigin local_origin(std::uint32_t instance);

}  // namespace sidestep::producer
