// Encodes commands as frames. docs/wire-format.md describes the layout.
#pragma once

#include <cstddef>
#include <string>

#include "command.h"
#include "error.h"

namespace sidestep::protocol {

/// The largest frame that servers accept, in bytes, including its length field.
inline constexpr std::size_t kFrameLimit = 16777216;

/// Encodes the part of a frame before a body of `body_size` bytes. Send the body itself after it,
/// so that several attempts can share one body; `command.body` is ignored. `limit` is the largest
/// frame, in bytes. Errors: `frame_too_long`; `not_utf8`, naming the text; in the binary form
/// `out_of_range` if code or version exceed 16 bits, or a field's name has more than 32767 bytes.
Result<std::string> encode_head(const Command& command, std::size_t body_size,
                                std::size_t limit = kFrameLimit);

/// Encodes the whole frame with its body. Errors: as encode_head().
Result<std::string> encode(const Command& command, std::size_t limit = kFrameLimit);

}  // namespace sidestep::protocol
