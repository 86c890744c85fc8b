// Java sorts and hashes strings by their UTF-16 units, but names are UTF-8 here.
// Not part of the public interface.
#pragma once

#include <string>
#include <string_view>

namespace sidestep::detail {

/// The number of bytes in the UTF-8 sequence that begins with this one.
constexpr std::size_t sequence_length(unsigned char lead) {
  if (lead < 0x80U) return 1;
  if (lead < 0xE0U) return 2;
  return lead < 0xF0U ? 3 : 4;
}

/// Ill-formed UTF-8 gives some units, never an error.
inline std::u16string to_utf16(std::string_view utf8) {
  std::u16string units;
  for (std::size_t i = 0; i < utf8.size();) {
    const auto lead = static_cast<unsigned char>(utf8[i]);
    const std::size_t length = sequence_length(lead);
    char32_t code = length == 1 ? lead : lead & (0x7FU >> length);
    for (const char c : utf8.substr(i + 1, length - 1))
      code = (code << 6U) | (static_cast<unsigned char>(c) & 0x3FU);
    i += length;
    if (code < 0x10000U) {
      units.push_back(static_cast<char16_t>(code));
    } else {  // a surrogate pair, with ten bits in each unit
      const char32_t rest = code - 0x10000U;
      units.push_back(static_cast<char16_t>(0xD800U + (rest >> 10U)));
      units.push_back(static_cast<char16_t>(0xDC00U + (rest & 0x3FFU)));
    }
  }
  return units;
}

}  // namespace sidestep::detail
