// The counter of a caller slot in the Java releases, and the positions that its index means.
// Spec: spec/classic.md, spec/modern.md, spec/releases/counter.md (IX).
#pragma once

#include "choices.h"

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

inline constexpr std::int32_t kIntMax = 0x7FFFFFFF;

/// [IX-1] int32 addition that wraps around.
constexpr std::int32_t wrap_add(std::int32_t a, std::int32_t b) {
  return static_cast<std::int32_t>(static_cast<std::uint32_t>(a) + static_cast<std::uint32_t>(b));
}
/// [IX-1] The absolute value. That of the least int32 is the least int32 itself.
constexpr std::int32_t wrap_abs(std::int32_t value) {
  return value < 0 ? static_cast<std::int32_t>(0U - static_cast<std::uint32_t>(value)) : value;
}

/// The value at which a counter starts.
constexpr std::int32_t first_value(CounterKind kind, std::int32_t random_number) {
  if (kind == CounterKind::masked_any_start) return random_number;  // [IX-6]
  const std::int32_t value = wrap_abs(random_number);
  return kind == CounterKind::abs_or_zero && value < 0 ? 0 : value;  // [IX-2] [IX-3]
}

struct CounterStep {
  Counter counter;          ///< after the step
  std::int32_t index = 0;   ///< the index that the step returns
  std::uint32_t drawn = 0;  ///< the number of random numbers used: 0 or 1
};

/// Steps a counter. `random_number` is used only if the counter was never used.
constexpr CounterStep next_index(Counter counter, CounterKind kind, std::int32_t random_number) {
  CounterStep step;
  step.drawn = counter.set ? 0 : 1;
  std::int32_t value = wrap_add(counter.set ? counter.value : first_value(kind, random_number), 1);
  switch (kind) {
    case CounterKind::abs_or_zero:  // [IX-2]: only the least int32 stays negative, and becomes 0
      value = wrap_abs(value);
      value = value < 0 ? 0 : value;
      step.index = value;
      break;
    case CounterKind::abs_stored:  // [IX-3]
      value = wrap_abs(value);
      step.index = value;
      break;
    case CounterKind::abs_returned:  // [IX-4]
      step.index = wrap_abs(value);
      break;
    case CounterKind::masked:            // [IX-5]
    case CounterKind::masked_any_start:  // [IX-6]
    default: step.index = value & kIntMax; break;
  }
  step.counter = Counter{value, true};
  return step;
}

/// [IX-8] A counter after a reset: its value is 0 .. 2^31-2.
constexpr Counter reset_counter(std::int32_t random_number) {
  return Counter{(random_number & kIntMax) % kIntMax, true};
}

/// [IX-7] The position that an index means in a list of n >= 1 queues. A negative result is an
/// index fault.
constexpr std::int32_t position_of(std::int32_t index, std::int32_t n, PositionKind kind) {
  if (kind == PositionKind::remainder) return index % n;
  const std::int32_t position = wrap_abs(index) % n;
  return position < 0 ? 0 : position;
}

}  // namespace sidestep::core
