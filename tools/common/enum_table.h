// The names of enumerators in files and reports.
#pragma once

#include <array>
#include <optional>
#include <string_view>
#include <utility>

namespace sidestep {

/// One enumerator and its name.
template <class E>
using EnumName = std::pair<E, std::string_view>;

/// Every enumerator of E with its name.
template <class E>
inline constexpr auto kEnumNames = nullptr;

/// The name of an enumerator.
template <class E>
constexpr std::string_view enum_name(E value) {
  for (const auto& [candidate, text] : kEnumNames<E>)
    if (candidate == value) return text;
  return "?";
}

/// The enumerator with this name. nullopt: there is none.
template <class E>
constexpr std::optional<E> parse_enum(std::string_view text) {
  for (const auto& [candidate, known] : kEnumNames<E>)
    if (known == text) return candidate;
  return std::nullopt;
}

}  // namespace sidestep
