// Encodes the heads of send requests without a protocol::Command for each.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "sidestep/protocol/command.h"
#include "sidestep/protocol/error.h"

namespace sidestep::client {

/// The fields of a protocol::SendRequest that differ between the messages to one queue.
struct SendFields {
  std::int32_t sys_flag = 0;
  std::int64_t born = 0;
  std::int32_t flag = 0;
  std::string properties{};
};

/// What the JSON frames of all send requests to one queue have in common. Much faster than
/// protocol::encode_head(), with the same result.
class SendHead {
 public:
  /// `request` must come from to_command(SendRequest), and have the JSON form. Errors: as
  /// encode_head().
  static protocol::Result<SendHead> prepare(const protocol::Command& request);
  /// Encodes the part of a frame before a body of `body_size` bytes. If the request was signed,
  /// `signature` replaces its signature. Errors: as encode_head().
  protocol::Result<std::string> encode(const SendFields& own, std::int32_t opaque,
                                       std::size_t body_size,
                                       std::string_view signature = {}) const;
  /// The same as protocol::signed_bytes(), for the request with these fields.
  std::string signed_bytes(const SendFields& own, std::string_view body) const;

 private:
  // The constant parts of the frame.
  std::string start_;             ///< before the SendFields
  std::string middle_;            ///< between them and the request id
  std::string end_;               ///< after the request id
  std::size_t signature_at_ = 0;  ///< in `start_`
  std::size_t signature_size_ = 0;
  std::string signed_start_;  ///< the signed bytes before the SendFields
  std::string signed_end_;    ///< and those after them
};

}  // namespace sidestep::client
