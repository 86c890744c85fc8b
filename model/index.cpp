// Counters and positions (the requirements IX). Sums are int64, and `wrap` cuts them to the 32
// bits of Java's int.
#include "model/producer_state.h"

namespace sidestep::model {
namespace {

using core::CounterKind;
using core::FaultKind;
using core::PositionKind;

std::int32_t wrap(std::int64_t value) {
  return static_cast<std::int32_t>(static_cast<std::uint32_t>(static_cast<std::uint64_t>(value)));
}

/// Java's Math.abs. The smallest int stays as it is.
std::int32_t java_abs(std::int32_t value) {
  return wrap(value < 0 ? -static_cast<std::int64_t>(value) : value);
}

std::int32_t plus_one(std::int32_t value) { return wrap(static_cast<std::int64_t>(value) + 1); }

std::int32_t not_negative(std::int32_t value) { return value < 0 ? 0 : value; }

/// The last 31 bits.
std::int32_t masked(std::int32_t value) { return value & 0x7FFFFFFF; }

/// The value at which a counter starts.
std::int32_t first_value(CounterKind kind, std::int32_t random_number) {
  switch (kind) {
    case CounterKind::abs_or_zero: return not_negative(java_abs(random_number));
    case CounterKind::abs_stored:
    case CounterKind::abs_returned:
    case CounterKind::masked: return java_abs(random_number);
    case CounterKind::masked_any_start: return random_number;
  }
  return random_number;
}

/// Steps the value of a counter and returns the index.
std::int32_t step(CounterKind kind, std::int32_t& value) {
  switch (kind) {
    case CounterKind::abs_or_zero: return value = not_negative(java_abs(plus_one(value)));
    case CounterKind::abs_stored: return value = java_abs(plus_one(value));
    case CounterKind::abs_returned: value = plus_one(value); return java_abs(value);
    case CounterKind::masked:
    case CounterKind::masked_any_start: value = plus_one(value); return masked(value);
  }
  return value;
}

}  // namespace

std::int32_t ProducerState::random_number() {
  if (random_numbers.empty()) return 0;
  const std::int32_t first = random_numbers.front();
  random_numbers.pop_front();
  return first;
}

std::int32_t next_index(ProducerState& producer, std::map<std::int32_t, std::int32_t>& counters,
                        std::int32_t slot) {
  if (!counters.contains(slot))
    counters[slot] = first_value(producer.choices.counter, producer.random_number());
  return step(producer.choices.counter, counters[slot]);
}

void reset_index(ProducerState& producer, PublishInfo& info, std::int32_t slot) {
  const std::int64_t all_but_the_largest = 2147483647;
  info.cursors[slot] =
      static_cast<std::int32_t>(masked(producer.random_number()) % all_but_the_largest);
}

std::size_t position_of(ProducerState& producer, std::int32_t index, std::size_t size) {
  if (size == 0) throw JavaError{FaultKind::arithmetic};
  const auto n = static_cast<std::int32_t>(size);
  std::int32_t position = 0;
  switch (producer.choices.position) {
    case PositionKind::abs_clamped:
      position = java_abs(index) % n;
      position = not_negative(position);
      break;
    case PositionKind::remainder: position = index % n; break;
  }
  if (position < 0) throw JavaError{FaultKind::index};
  return static_cast<std::size_t>(position);
}

std::int64_t mod(std::int64_t value, std::int64_t size) {
  const std::int64_t remainder = value % size;
  return remainder < 0 ? remainder + size : remainder;
}

}  // namespace sidestep::model
