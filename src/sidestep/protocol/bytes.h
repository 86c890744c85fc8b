// Reads and writes big-endian integers in byte strings. Not installed.
#pragma once

#include <boost/endian/conversion.hpp>
#include <cstdint>
#include <string>
#include <string_view>

#include "sidestep/protocol/failure.h"

namespace sidestep::protocol {

template <class Integer>
Integer load_big_endian(const char* at) {
  return boost::endian::endian_load<Integer, sizeof(Integer), boost::endian::order::big>(
      reinterpret_cast<const unsigned char*>(at));
}

template <class Integer>
void store_big_endian(char* at, Integer value) {
  boost::endian::endian_store<Integer, sizeof(Integer), boost::endian::order::big>(
      reinterpret_cast<unsigned char*>(at), value);
}

template <class Integer>
void append_big_endian(std::string& out, Integer value) {
  char bytes[sizeof(Integer)];
  store_big_endian(bytes, value);
  out.append(bytes, sizeof(Integer));
}

/// Takes values from the front of a byte string. If too few bytes are left, it fails with `cut` and
/// names the part.
class ByteReader {
 public:
  explicit ByteReader(std::string_view bytes) : remaining_(bytes) {}

  template <class Integer>
  Integer integer(std::string_view part) {
    return load_big_endian<Integer>(take(sizeof(Integer), part).data());
  }
  /// Takes a length of type Integer, then that many bytes.
  template <class Integer>
  std::string_view length_prefixed(std::string_view part) {
    const auto size = integer<Integer>(part);
    if (size < 0)
      fail(ErrorKind::out_of_range, std::string(part),
           "length " + std::to_string(size) + " is negative");
    return take(static_cast<std::size_t>(size), part);
  }
  std::string_view take(std::size_t size, std::string_view part) {
    if (size > remaining_.size())
      fail(ErrorKind::cut, std::string(part),
           "needs " + std::to_string(size) + " bytes, but only " +
               std::to_string(remaining_.size()) + " are left");
    const std::string_view taken = remaining_.substr(0, size);
    remaining_.remove_prefix(size);
    return taken;
  }
  bool empty() const { return remaining_.empty(); }
  /// Fails with `surplus` if bytes are left.
  void require_end(std::string_view part) const {
    if (!remaining_.empty())
      fail(ErrorKind::surplus, std::string(part),
           "has " + std::to_string(remaining_.size()) + " unexpected bytes after its last value");
  }

 private:
  std::string_view remaining_;
};

}  // namespace sidestep::protocol
