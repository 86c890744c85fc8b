// Reads and writes JSON and binary headers. Errors are thrown as ErrorException. Not installed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "sidestep/protocol/command.h"

namespace sidestep::protocol {

/// Reads a header into a command without a body. Fails if a text is not valid UTF-8. `fields`: see
/// Decoder::next().
Command read_json_header(std::string_view bytes, ResponseFields* fields);
Command read_binary_header(std::string_view bytes);

/// Writes a header. The caller has checked that all texts are valid UTF-8.
std::string write_json_header(const Command& command);
std::string write_binary_header(const Command& command);

/// Appends a text as a JSON string.
void put_text(std::string& out, std::string_view text);

/// The bytes of a frame before its header: its length, and the header's form and length.
inline constexpr std::size_t kFramePrefix = 8;
/// Fills in the frame prefix at the start of `head`; the header must already follow it. Fails with
/// `frame_too_long`.
void write_frame_prefix(std::string& head, HeaderForm form, std::size_t body_size,
                        std::size_t limit);

}  // namespace sidestep::protocol
