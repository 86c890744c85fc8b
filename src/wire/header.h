// Reads and writes both forms of a header. Errors are thrown as ErrorException. Private to this library.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "wire/command.h"

namespace sidestep::wire {

/// Reads a header into a command without a body. Fails if a text is not valid UTF-8.
Command read_json_header(std::string_view bytes);
Command read_binary_header(std::string_view bytes);

/// Writes a header. The caller has checked that all texts are valid UTF-8.
std::string write_json_header(const Command& command);
std::string write_binary_header(const Command& command);

/// Writes a JSON header step by step. Add the extension fields in the order of their names.
class JsonHeader {
 public:
  explicit JsonHeader(std::int32_t code);
  void field(std::string_view name, std::string_view value);
  /// Completes the header with the other fields of `rest`.
  std::string end(const Command& rest) &&;

 private:
  std::string out_;
};

/// Returns everything before the body of a frame with this header. Fails with `frame_too_long`.
std::string frame_head(HeaderForm form, std::string_view header, std::size_t body_size, std::size_t limit);

}  // namespace sidestep::wire
