// Parses a JSON document that people write: errors name line and column.
#pragma once

#include <boost/json/value.hpp>
#include <string>
#include <string_view>

namespace sidestep::common {

/// Throws InvalidInput for a text that is not JSON, and for a duplicate key.
boost::json::value parse_document(std::string_view text);

}  // namespace sidestep::common
