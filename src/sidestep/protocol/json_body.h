// Reads the JSON bodies of commands with src/sidestep/support/json/codec.h. Private to this
// library.
#pragma once

#include <string_view>

#include "protocol/error.h"
#include "support/json/codec.h"

namespace sidestep::protocol {

/// Throws JsonError and ValueError.
template <class T>
T read_json_body(std::string_view body, std::size_t name_limit = ReadOptions{}.name_limit) {
  return JsonCodec<T>::read(parse_json(body, DuplicateKeys::last_wins), "",
                            {.lenient = true, .name_limit = name_limit});
}

constexpr ErrorKind error_kind_of(ValueError::Kind kind) {
  switch (kind) {
    case ValueError::Kind::missing: return ErrorKind::missing;
    case ValueError::Kind::wrong_type: return ErrorKind::wrong_type;
    case ValueError::Kind::out_of_range: return ErrorKind::out_of_range;
    case ValueError::Kind::illegal: break;
  }
  return ErrorKind::illegal;
}

/// Returns the value of read(), or the error for the JsonError or ValueError that read() threw.
template <class Read>
auto catch_json_errors(Read read) -> Result<decltype(read())> {
  try {
    return read();
  } catch (const JsonError& error) {
    return Error{.kind = ErrorKind::not_json, .part = error.place(), .text = error.text};
  } catch (const ValueError& error) {
    return Error{.kind = error_kind_of(error.kind), .part = error.path, .text = error.text};
  }
}

}  // namespace sidestep::protocol
