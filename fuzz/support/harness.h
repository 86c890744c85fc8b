// What all harnesses share: how they report a broken property, where they print their scenario, the
// injected bugs, and the events in a fuzzer's bytes.
#pragma once

#include <cstdlib>
#include <iosfwd>
#include <source_location>
#include <stdexcept>
#include <string>

#include "support/input_reader.h"

/// Each harness defines this function. It runs one input.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size);

namespace sidestep::fuzz {

/// A property does not hold. The fuzzer reports an exception that nobody catches, and keeps the
/// input.
struct PropertyViolation : std::logic_error {
  using std::logic_error::logic_error;
};

inline void require(bool holds, const char* property,
                    std::source_location place = std::source_location::current()) {
  if (!holds)
    throw PropertyViolation(std::string(property) + " (" + place.file_name() + ":" +
                            std::to_string(place.line()) + ")");
}

/// Gets the scenario of an input while it runs. Null while nobody reads it, as in a fuzzer.
inline std::ostream* scenario_out = nullptr;

/// The bug that the harness injects between itself and the code: 1, 2 and so on, from
/// SIDESTEP_INJECTED. 0: none. The tests check that the corpus reveals each.
inline const int injected = [] {
  const char* const number = std::getenv("SIDESTEP_INJECTED");
  return number == nullptr ? 0 : std::atoi(number);
}();

using support::InputReader;
using support::InputRecord;

}  // namespace sidestep::fuzz
