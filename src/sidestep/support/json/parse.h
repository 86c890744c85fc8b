// Parses JSON documents, and reports the position of an error.
#pragma once

#include <boost/json/value.hpp>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <stdexcept>
#include <string>
#include <string_view>

namespace sidestep {

/// Why a text is not a JSON document.
struct JsonError : std::exception {
  JsonError(std::string where, std::size_t at, std::string why);
  const char* what() const noexcept override { return text.c_str(); }
  /// `brokerDatas[1].brokerAddrs, byte 57`
  std::string place() const { return path + ", byte " + std::to_string(byte); }

  std::string path;  ///< the innermost value reached: `brokerDatas[1].brokerAddrs`, or `document`
  std::size_t byte = 0;  ///< the first byte that is wrong or missing
  std::string text;      ///< what is wrong
};

/// An invalid document or option, or a file that cannot be read or written. what() begins with the
/// offending part, such as `events[3].what` or the path of the file.
struct InvalidInput : std::runtime_error {
  using std::runtime_error::runtime_error;
};

enum class DuplicateKeys : std::uint8_t {
  refused,
  last_wins,
};

/// A text of Boost.JSON. Its string_view has no conversion to std::string_view in older releases of
/// Boost.
template <class Text>
std::string_view view(const Text& text) {
  return {text.data(), text.size()};
}

/// Throws JsonError, also for values nested more than 32 levels deep.
boost::json::value parse_json(std::string_view text, DuplicateKeys duplicates);

}  // namespace sidestep
