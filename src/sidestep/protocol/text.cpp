#include "sidestep/protocol/text.h"

#include <boost/locale/utf.hpp>

#include "sidestep/protocol/failure.h"

namespace sidestep::protocol {

bool is_utf8(std::string_view text) {
  unsigned char bits = 0;
  // without a branch, the compiler checks many bytes at once
  for (const char c : text) bits |= static_cast<unsigned char>(c);
  if (bits < 0x80) return true;
  namespace utf = boost::locale::utf;
  for (const char *at = text.data(), *end = at + text.size(); at != end;) {
    if (!utf::is_valid_codepoint(utf::utf_traits<char>::decode(at, end))) return false;
  }
  return true;
}

void require_utf8(std::string_view text, std::string_view part, std::string_view member) {
  if (!is_utf8(text)) fail(ErrorKind::not_utf8, std::string(part).append(member), "is not UTF-8");
}

}  // namespace sidestep::protocol
