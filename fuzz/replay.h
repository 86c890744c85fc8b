// Runs the harness of this program without a fuzzer.
#pragma once

#include <string>

namespace sidestep::fuzz {

/// Runs one input. If it breaks a property, prints "found: " and what happened, and returns false.
bool passes(const std::string& input);

/// An input with a story as short as possible that still breaks a property, or still crashes.
/// Searches for 20 s at most. An input that passes stays as it is.
std::string shrink(std::string input);

}  // namespace sidestep::fuzz
