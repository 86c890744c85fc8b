// Compresses and decompresses message bodies; the bits of a send request's sys flag.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "error.h"

namespace sidestep::protocol {

namespace sys_flag {
inline constexpr std::int32_t kCompressed = 0x1;
inline constexpr std::int32_t kPrepared = 0x4;  ///< a transactional half message
inline constexpr std::int32_t kLz4 = 0x100, kZstd = 0x200, kZlib = 0x300, kCompressionMask = 0x700;
}  // namespace sys_flag

/// The sys flag of a body made by compress().
inline constexpr std::int32_t kZlibBody = sys_flag::kCompressed | sys_flag::kZlib;

/// Compresses with zlib. `level` is from 1 (fastest) to 9 (smallest); Java uses 5. Errors:
/// `out_of_range` for any other level.
Result<std::string> compress(std::string_view body, int level = 5);

/// Returns the original body. If the sys flag `flags` says that the body is compressed,
/// decompresses to at most `limit` bytes. A compressed body without a type is zlib data: clients
/// before 5.x set no type. Errors: `illegal` for another compression type or for invalid zlib data;
/// `cut`; `surplus`; `out_of_range` above the limit.
Result<std::string> decompress(std::string_view body, std::int32_t flags, std::size_t limit);

}  // namespace sidestep::protocol
