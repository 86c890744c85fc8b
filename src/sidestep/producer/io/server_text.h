// [PR-54] Limits for text from servers. A frame may have 16 MiB, and each attempt and each member
// of a batch keeps a copy of what it quotes.
#pragma once

#include <string>

namespace sidestep::producer {

/// In bytes, for a remark, a region or a recall handle. A handle encodes a topic, a broker's name,
/// a time and an id, which together stay below 1 KiB.
inline constexpr std::size_t kMaxServerText = 4096;
/// In bytes, for the id of one message. Brokers send 32 or 56 digits.
inline constexpr std::size_t kMaxServerId = 256;

/// For text that people read.
inline std::string truncated(const std::string& text) { return text.substr(0, kMaxServerText); }

/// For ids and handles, of which a part would be misleading: a longer `value` clears `to`.
inline void assign_unless_longer(std::string& to, std::string&& value, std::size_t limit) {
  if (value.size() <= limit)
    to = std::move(value);
  else
    to.clear();
}

}  // namespace sidestep::producer
