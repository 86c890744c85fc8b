// The words that stand for enumerators in files and reports.
#pragma once

#include <array>
#include <optional>
#include <string_view>
#include <utility>

#include "core/common/outcomes.h"

namespace sidestep {

/// One enumerator and its word.
template <class E>
using Word = std::pair<E, std::string_view>;

/// Every enumerator of E with its word.
template <class E>
inline constexpr auto kWords = nullptr;

template <>
inline constexpr auto kWords<core::Mode> = std::to_array<Word<core::Mode>>({
    {core::Mode::sync, "sync"},
    {core::Mode::async, "async"},
    {core::Mode::oneway, "oneway"},
});

/// The word of an enumerator.
template <class E>
constexpr std::string_view word(E value) {
  for (const auto& [candidate, text] : kWords<E>)
    if (candidate == value) return text;
  return "?";
}

/// The enumerator with this word. nullopt: there is none.
template <class E>
constexpr std::optional<E> from_word(std::string_view text) {
  for (const auto& [candidate, known] : kWords<E>)
    if (known == text) return candidate;
  return std::nullopt;
}

}  // namespace sidestep
