// Builds streams, and checks what a decoded command contains.
#pragma once

#include <string>
#include <string_view>

#include "fuzz/support/harness.h"
#include "sidestep/protocol/command.h"

namespace sidestep::fuzz {

/// The bytes as a stream, or one frame around them, so that the fuzzer need not find correct
/// lengths. The last `body` bytes are the body.
std::string stream_of(std::string_view bytes, std::uint8_t form, std::uint8_t body);

/// Reads the command and its body with each reader of the library. Whatever a reader accepts must
/// not change when it is written and read again.
void check_parts(const protocol::Command& command);

}  // namespace sidestep::fuzz
