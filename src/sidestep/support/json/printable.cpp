#include "sidestep/support/json/printable.h"

#include <algorithm>
#include <boost/locale/utf.hpp>

namespace sidestep {
namespace {

struct CodePoint {
  char32_t point = 0;
  std::size_t length = 0;  ///< in bytes; 0: not UTF-8
};

/// Decodes the first character of a non-empty text. Overlong forms, surrogates and values above
/// U+10FFFF are not UTF-8.
CodePoint decode(std::string_view text) {
  namespace utf = boost::locale::utf;
  const char* end = text.data();
  const utf::code_point point = utf::utf_traits<char>::decode(end, text.data() + text.size());
  if (!utf::is_valid_codepoint(point)) return {};
  return {point, static_cast<std::size_t>(end - text.data())};
}

bool is_control(char32_t point) {
  return (point < 0x20 && point != '\n' && point != '\t') || (point >= 0x7F && point < 0xA0);
}

/// Whether the character changes the direction of the text after it. A terminal would show other
/// words than those that are there.
bool is_bidi_control(char32_t point) {
  return point == 0x61C || point == 0x200E || point == 0x200F ||
         (point >= 0x202A && point <= 0x202E) || (point >= 0x2066 && point <= 0x2069);
}

std::string hex(char32_t point, std::size_t digits) {
  std::string text(digits, '0');
  for (std::size_t i = digits; i-- > 0; point >>= 4U) text[i] = "0123456789abcdef"[point & 0xFU];
  return text;
}

}  // namespace

std::string printable(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const CodePoint next = decode(text);
    if (next.length == 0)
      out += "\xEF\xBF\xBD";
    else if (is_control(next.point))
      out += "\\x" + hex(next.point, 2);
    else if (next.point == 0xFFFE || next.point == 0xFFFF || next.point == 0x2028 ||
             next.point == 0x2029 || is_bidi_control(next.point))
      out += "\\u" + hex(next.point, 4);
    else
      out += text.substr(0, next.length);
    text.remove_prefix(next.length == 0 ? 1 : next.length);
  }
  return out;
}

std::string printable_line(std::string_view text, std::size_t max_bytes) {
  std::string line;
  while (!text.empty()) {
    // most characters need no escape
    if (line.size() < max_bytes && text.front() >= ' ' && text.front() <= '~') {
      line += text.front();
      text.remove_prefix(1);
      continue;
    }
    const std::string_view character =
        text.substr(0, std::max<std::size_t>(decode(text).length, 1));
    const std::string shown = character == "\n" ? "\\x0a" : printable(character);
    if (line.size() + shown.size() > max_bytes) return line + "…";
    line += shown;
    text.remove_prefix(character.size());
  }
  return line;
}

}  // namespace sidestep
