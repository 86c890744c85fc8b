// Formats the messages of failing tests.
#pragma once

#include <sstream>

#include "sidestep/enum_names.h"

namespace sidestep::proptests {

/// Prints all parts into a string.
std::string text(const auto&... parts) {
  std::ostringstream out;
  ((out << std::boolalpha) << ... << parts);
  return out.str();
}

}  // namespace sidestep::proptests
