// The state of a Java counter, and the random numbers from which counters start. Spec:
// spec/releases/counter.md.
#pragma once

#include "../strict/types.h"

namespace sidestep::core {

/// The stored value of a counter. `strict` keeps its cursor in one, too.
struct Counter {
  std::int32_t value = 0;  ///< the position in the queue list follows from this number
  bool set = false;  ///< false: not used yet, so that the first selection starts at a random number
};

/// Random numbers, taken first to last. After the last one every random number is 0.
struct RandomNumbers {
  const std::int32_t* data = nullptr;
  std::uint32_t size = 0;
  constexpr std::int32_t at(std::uint32_t i) const { return i < size ? data[i] : 0; }
};

}  // namespace sidestep::core
