// Servers write a map with integer keys as `{0:"a"}`, which is not valid JSON. Private to this
// library.
#pragma once

#include <string>
#include <string_view>

namespace sidestep::protocol {

/// Puts quotes around every member name that is a bare integer. Strings in the text stay unchanged,
/// and invalid JSON stays invalid.
std::string quote_integer_keys(std::string_view text);

}  // namespace sidestep::protocol
