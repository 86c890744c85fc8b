// What all harnesses share: how they report a broken property, where they print their scenario, and
// how they read a fuzzer's bytes.
#pragma once

#include <initializer_list>
#include <ostream>
#include <source_location>
#include <sstream>
#include <stdexcept>
#include <string>

#include "sidestep/support/input_reader.h"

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

/// Reports a broken property in words.
[[noreturn]] void fail(const auto&... parts) {
  std::ostringstream words;
  (words << ... << parts);
  throw PropertyViolation(words.str());
}

/// Gets the scenario of an input while it runs. Null while nobody reads it, as in a fuzzer.
inline std::ostream* scenario_out = nullptr;

/// Adds a line to the scenario. It is flushed, so that a crash cannot lose it.
void trace(const auto&... parts) {
  if (scenario_out != nullptr) (*scenario_out << ... << parts) << std::endl;
}

/// The value that a byte stands for. List the simplest first, because the shrinker lowers bytes.
template <class T>
T choose(std::uint8_t byte, std::initializer_list<T> values) {
  return values.begin()[byte % values.size()];
}

using support::InputReader;
using support::InputRecord;

}  // namespace sidestep::fuzz
