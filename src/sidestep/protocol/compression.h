// The bits of a send request's sys flag. Compression itself needs zlib, so it has a header of its
// own: deflate.h.
#pragma once

#include <cstdint>

namespace sidestep::protocol {

namespace sys_flag {
inline constexpr std::int32_t kCompressed = 0x1;
inline constexpr std::int32_t kPrepared = 0x4;  ///< a transactional half message
inline constexpr std::int32_t kLz4 = 0x100, kZlib = 0x300, kCompressionMask = 0x700;
}  // namespace sys_flag

/// The sys flag of a body made by compress().
inline constexpr std::int32_t kZlibBody = sys_flag::kCompressed | sys_flag::kZlib;

}  // namespace sidestep::protocol
