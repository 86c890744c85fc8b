// Recognises clients and servers of another protocol on a RocketMQ port. Private to this library.
#pragma once

#include <string>
#include <string_view>

namespace sidestep::protocol {

/// Returns a suffix for an error message: "; the bytes look like TLS: wrong port or protocol".
/// Returns an empty text if `first_bytes` match no known protocol.
std::string other_protocol_hint(std::string_view first_bytes);

}  // namespace sidestep::protocol
