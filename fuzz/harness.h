// What all harnesses share: how they report a broken property, the planted faults, and the events
// in a fuzzer's bytes.
#pragma once

#include <cstdlib>
#include <stdexcept>
#include <string>

#include "proptests/generators/input_reader.h"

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

using proptests::InputReader;
using proptests::InputRecord;

}  // namespace sidestep::fuzz
