// Reads the input of a fuzzer in records of four bytes.
#pragma once

#include <cstddef>
#include <cstdint>

namespace sidestep::support {

/// Four bytes of the input are one event, so that a change of one byte changes one event.
struct InputRecord {
  std::uint8_t kind = 0;
  std::uint8_t target = 0;
  std::uint8_t x = 0;
  std::uint8_t y = 0;
};

class InputReader {
 public:
  InputReader(const std::uint8_t* data, std::size_t size) : next_(data), left_(size / 4) {}
  bool ended() const { return left_ == 0; }
  /// The next event; after the end an event of zeros.
  InputRecord next() {
    if (ended()) return {};
    const std::uint8_t* const e = next_;
    next_ += 4;
    --left_;
    return {e[0], e[1], e[2], e[3]};
  }

 private:
  const std::uint8_t* next_;
  std::size_t left_;
};

}  // namespace sidestep::support
