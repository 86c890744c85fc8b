// What all harnesses share: how they report a broken property, the planted faults, and the events
// in a fuzzer's bytes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <stdexcept>
#include <string>

namespace sidestep::fuzz {

/// A property does not hold. The fuzzer reports an exception that nobody catches, and keeps the
/// input.
struct PropertyViolation : std::logic_error {
  explicit PropertyViolation(const std::string& what) : std::logic_error("found: " + what) {}
};

inline void require(bool holds, const char* property) {
  if (!holds) throw PropertyViolation(property);
}

/// The fault that the harness plants between itself and the code: 1, 2 and so on, from
/// SIDESTEP_PLANTED. 0: none. fuzz/fuzz.py checks that the fuzzer finds each.
inline const int planted = [] {
  const char* const number = std::getenv("SIDESTEP_PLANTED");
  return number == nullptr ? 0 : std::atoi(number);
}();

/// Four bytes of the input are one event, so that a change of one byte changes one event.
struct InputRecord {
  std::uint8_t kind = 0, target = 0, x = 0, y = 0;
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

}  // namespace sidestep::fuzz
