// Compresses message bodies. Only this header of the library needs zlib: a program that includes it
// links zlib itself.
#pragma once

#include <zlib.h>

#include <new>
#include <string>
#include <string_view>

#include "compression.h"
#include "error.h"

namespace sidestep::protocol {

/// Returns a body for the sys flag kZlibBody. `level` is from 1 (fastest) to 9 (smallest); Java
/// uses 5. Errors: `out_of_range` for any other level.
inline Result<std::string> compress(std::string_view body, int level = 5) {
  if (level < Z_BEST_SPEED || level > Z_BEST_COMPRESSION)
    return Error{ErrorKind::out_of_range, "level", std::to_string(level) + " is not from 1 to 9"};
  const auto length = static_cast<uLong>(body.size());
  if (length != body.size()) throw std::bad_alloc();  // on Windows, zlib counts in 32 bits
  uLongf size = compressBound(length);
  std::string out(size, '\0');
  if (compress2(reinterpret_cast<Bytef*>(out.data()), &size,
                reinterpret_cast<const Bytef*>(body.data()), length, level) != Z_OK)
    throw std::bad_alloc();
  out.resize(size);
  out.shrink_to_fit();  // a pending send holds the result
  return out;
}

}  // namespace sidestep::protocol
