// Compresses message bodies; the bits of a send request's sys flag.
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
inline constexpr std::int32_t kLz4 = 0x100, kZlib = 0x300, kCompressionMask = 0x700;
}  // namespace sys_flag

/// The sys flag of a body made by compress().
inline constexpr std::int32_t kZlibBody = sys_flag::kCompressed | sys_flag::kZlib;

/// Compresses with zlib. `level` is from 1 (fastest) to 9 (smallest); Java uses 5. Errors:
/// `out_of_range` for any other level.
Result<std::string> compress(std::string_view body, int level = 5);

}  // namespace sidestep::protocol
