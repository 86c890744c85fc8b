// UTF-8 validation and integer parsing. Not installed.
#pragma once

#include <charconv>
#include <concepts>
#include <optional>
#include <string>
#include <string_view>

#include "sidestep/protocol/utf8.h"

namespace sidestep::protocol {

/// Fails with `not_utf8` if `text` is not valid UTF-8. The error names `part`, followed by
/// `member`.
void require_utf8(std::string_view text, std::string_view part, std::string_view member = {});

/// Reads a decimal integer. Apart from a leading minus sign, only digits are allowed.
template <std::integral Integer>
std::optional<Integer> to_integer(std::string_view text) {
  Integer value{};
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || stop != text.data() + text.size()) return std::nullopt;
  return value;
}

}  // namespace sidestep::protocol
