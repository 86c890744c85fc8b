// What classic.h and modern.h have in common: Java's int, and the lookup in the latency table.
// Spec: spec/classic.md (IX-1, FT-1).
#pragma once

#include "common/types.h"

namespace sidestep::core::java {

inline constexpr std::int32_t kIntMax = 2147483647;
inline constexpr std::int32_t kIntMin = -2147483648;

/// [IX-1] Java's a + b for b >= 0. It wraps around, where C++ would have undefined behaviour.
constexpr std::int32_t java_add(std::int32_t a, std::int32_t b) {
  return a <= kIntMax - b ? a + b : (a + kIntMin) + (b + kIntMin);
}

/// The number of levels in Java's default latency tables.
inline constexpr std::int32_t kLevels = 7;

/// [FT-1] The isolation in ms that a latency earns: the duration of the last level that the latency
/// reaches, or 0. Both arrays have `levels` elements.
constexpr Millis duration_for(Millis latency, const Millis* latency_max,
                              const Millis* not_available_duration, std::int32_t levels) {
  for (std::int32_t k = 0; k < levels; ++k) {
    const std::int32_t i = levels - 1 - k;  // the translator knows only loops that count up
    if (latency >= latency_max[i]) return not_available_duration[i];
  }
  return 0;
}

}  // namespace sidestep::core::java
