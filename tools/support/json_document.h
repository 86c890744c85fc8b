// Reads and parses a JSON document that people write: errors name line and column.
#pragma once

#include <boost/json/value.hpp>
#include <string>
#include <string_view>

namespace sidestep::support {

/// The text of a regular file of at most 1 GiB. Throws FormError that starts with the name of the
/// file.
std::string read_file(const std::string& file);

/// Throws FormError for a text that is not JSON, and for a duplicate key.
boost::json::value parse_document(std::string_view text);

}  // namespace sidestep::support
