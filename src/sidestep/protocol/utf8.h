// Validates strings for the wire: servers require UTF-8.
#pragma once

#include <string_view>

namespace sidestep::protocol {

bool is_utf8(std::string_view text);

}  // namespace sidestep::protocol
