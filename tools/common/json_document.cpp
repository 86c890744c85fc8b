#include "tools/common/json_document.h"

#include <algorithm>

#include "sidestep/support/json/codec.h"
#include "sidestep/support/json/parse.h"

namespace sidestep::common {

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

}  // namespace sidestep::common
