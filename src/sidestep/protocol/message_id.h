// The message id that a client generates (property UNIQ_KEY). Servers and tools read from this id
// who sent the message, and when.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "error.h"

namespace sidestep::protocol {

/// Distinguishes one producing process from all others.
struct ClientOrigin {
  std::vector<std::uint8_t> address;  ///< the host's address: 4 bytes, or 16 for IPv6
  std::int64_t pid = 0;               ///< process id; the message id has its low 16 bits
  /// a random number for each producer, also after a restart with the same pid
  std::uint32_t instance = 0;
};

/// An origin made of two numbers from `random()`. They tell producers apart better than the
/// addresses and process ids of containers.
ClientOrigin random_origin(auto&& random) {
  return {
      .address = {127, 0, 0, 1}, .pid = random(), .instance = static_cast<std::uint32_t>(random())};
}

/// Builds a message id in upper-case hex: address, pid, instance, milliseconds since the month
/// began (UTC), counter. The id has 32 digits, or 56 with an IPv6 address. `now` is Unix time in
/// ms. `counter` counts messages and may wrap around: an id repeats only after 65536 messages
/// within one millisecond. Errors: `out_of_range` for an address of another length or a negative
/// `now`.
Result<std::string> message_id(const ClientOrigin& origin, std::int64_t now, std::uint16_t counter);

/// Whether the text has the form of such an id.
bool is_message_id(std::string_view text);

}  // namespace sidestep::protocol
