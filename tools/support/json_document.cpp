#include "support/json_document.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

#include "protocol/json/form.h"
#include "protocol/json/parse.h"

namespace sidestep::support {

std::string read_file(const std::string& file) {
  constexpr std::size_t kMaxBytes = std::size_t{1} << 30U;
  std::error_code ignored;
  const auto status = std::filesystem::status(file, ignored);
  if (std::filesystem::exists(status) && !std::filesystem::is_regular_file(status))
    throw FormError(file + ": not a regular file");
  std::ifstream in(file, std::ios::binary);
  std::string text;
  for (std::array<char, 65536> chunk{}; in;
       text.append(chunk.data(), static_cast<std::size_t>(in.gcount()))) {
    in.read(chunk.data(), chunk.size());
    if (text.size() > kMaxBytes)
      throw FormError(file + ": has more than " + std::to_string(kMaxBytes >> 20U) + " MiB");
  }
  if (!in.eof() || in.bad()) throw FormError(file + ": can't be read");
  return text;
}

json::value parse_document(std::string_view text) {
  try {
    return parse_json(text, DuplicateKeys::refused);
  } catch (const JsonError& error) {
    const std::string_view before = text.substr(0, error.byte);
    const auto line = std::ranges::count(before, '\n') + 1;
    const std::size_t column = before.size() - (before.rfind('\n') + 1) + 1;  // npos + 1 is 0
    reject("line " + std::to_string(line) + ", column " + std::to_string(column),
           error.path + ": " + error.text);
  }
}

}  // namespace sidestep::support
