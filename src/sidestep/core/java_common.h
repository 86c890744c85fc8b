// What classic.h and modern.h have in common: Java's int and list, and the latency lookup.
// Spec: spec/classic.md (IX-1, FT-1).
#pragma once

#include <utility>
#include <vector>

#include "common/types.h"

namespace sidestep::core::java {

inline constexpr std::int32_t kIntMax = 2147483647;
inline constexpr std::int32_t kIntMin = -2147483648;

/// [IX-1] Java's a + b for b >= 0. It wraps around, where C++ would have undefined behaviour.
[[nodiscard]] inline std::int32_t java_add(std::int32_t a, std::int32_t b) {
  return a <= kIntMax - b ? a + b : (a + kIntMin) + (b + kIntMin);
}

/// Java's list.size() and list.get(pos), which count with an int.
[[nodiscard]] inline std::int32_t java_size(const std::vector<Queue>& list) {
  return static_cast<std::int32_t>(list.size());
}
[[nodiscard]] inline Queue java_get(const std::vector<Queue>& list, std::int32_t pos) {
  return list[static_cast<std::size_t>(pos)];
}

/// A round-robin counter of one thread. It starts at a random number, which may be any int.
struct ThreadLocalIndex {
  std::int32_t value = 0;
  bool operator==(const ThreadLocalIndex&) const = default;
};

/// [FT-1] The isolation in ms that a latency earns: the duration of the last level that the latency
/// reaches, or 0. Both tables have the same length.
[[nodiscard]] inline Millis duration_for(Millis latency, const std::vector<Millis>& latency_max,
                                         const std::vector<Millis>& not_available_duration) {
  for (std::size_t k = 0; k < latency_max.size(); ++k) {
    const std::size_t i = latency_max.size() - 1 - k;  // the translator's loops count up
    if (latency >= latency_max[i]) return not_available_duration[i];
  }
  return 0;
}

}  // namespace sidestep::core::java
