// Several messages of one topic as the body of one request.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace sidestep::protocol {

struct BatchMessage {
  std::int32_t flag = 0;  ///< application-defined
  std::string body;
  std::string properties{};  ///< written by write_properties(); at most 32767 bytes
  bool operator==(const BatchMessage&) const = default;
};

/// The bytes that a message takes in a batch, apart from its body and its properties.
inline constexpr std::size_t kBatchOverhead = 22;
/// Where a message's body begins, in bytes from the start of that message in a batch.
inline constexpr std::size_t kBatchBodyOffset = 20;
/// Appends one message to a batch, without checks: the properties must have at most 32767 bytes,
/// and the message less than 2 GiB.
void append_to_batch(std::string& batch, std::int32_t flag, std::string_view body,
                     std::string_view properties);

}  // namespace sidestep::protocol
