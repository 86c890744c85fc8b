// Errors for bytes and values that this library rejects. docs/wire-format.md describes the wire
// format behind them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace sidestep::protocol {

enum class ErrorKind : std::uint8_t {
  frame_too_short,  ///< the frame's length leaves no room for a header
  frame_too_long,   ///< the frame is larger than the limit; found when reading or writing
  header_too_long,  ///< the header is longer than its frame
  serialize_type,   ///< the header's type is neither JSON nor binary
  cut,              ///< truncated input: it ends in the middle of a value
  surplus,          ///< there are unexpected bytes after the last value
  not_json,
  not_utf8,
  missing,       ///< a required field is missing
  wrong_type,    ///< a field has a value of another type
  out_of_range,  ///< a number or a length is outside the field's range
  illegal,       ///< a value is not allowed in this place
  refused,       ///< the server responded with an error: see `code`
};

/// The kind's name, as in messages and tests: `frame_too_short`.
std::string_view name_of(ErrorKind kind);

struct Error {
  ErrorKind kind = ErrorKind::not_json;
  std::string part;  ///< path of the invalid part: `header.opaque`, `brokerDatas[1].brokerAddrs.0`
  std::string text;  ///< what is wrong with the part; for `refused` the server's remark
  std::optional<std::int32_t> code{};  ///< for `refused` the server's response code
  bool operator==(const Error&) const = default;
};

/// One line for the user: part and text; for `refused` the code, its name and the server's remark.
std::string describe(const Error& error);

/// A value, or the reason why there is none. Works like std::expected of C++23: read the value only
/// if there is one.
template <class T>
class [[nodiscard]] Result {
 public:
  Result(T value) : value_(std::in_place_index<0>, std::move(value)) {}
  Result(Error error) : value_(std::in_place_index<1>, std::move(error)) {}

  bool has_value() const { return value_.index() == 0; }
  explicit operator bool() const { return has_value(); }
  T& operator*() & { return *std::get_if<0>(&value_); }
  const T& operator*() const& { return *std::get_if<0>(&value_); }
  T&& operator*() && { return std::move(**this); }
  T* operator->() { return std::get_if<0>(&value_); }
  const T* operator->() const { return std::get_if<0>(&value_); }
  const Error& error() const { return *std::get_if<1>(&value_); }

 private:
  std::variant<T, Error> value_;
};

}  // namespace sidestep::protocol
