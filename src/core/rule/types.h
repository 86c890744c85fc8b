// The values that the rule works on: moments, brokers and queues. Spec: spec/vocabulary.md.
//
// The headers of this folder build on each other. Read them in this order: types, terms, ladder, observe, fault_table, cursor,
// selection, select, validation_choices, validate, retry, send_events, send_types, send. A struct with a pointer `data` does not own the
// memory.
#pragma once

#include <cstddef>
#include <cstdint>

namespace sidestep::core {

/// A moment or a span, in ms. A moment t is 0 <= t < 2^61. A latency is negative if the clock was set back meanwhile.
using Millis = std::int64_t;
/// The number of a broker, 0 .. brokers-1. The caller of the rule numbers the broker names.
using BrokerId = std::uint32_t;

/// The end of time: every moment is earlier.
inline constexpr Millis kTimeEnd = Millis{1} << 61;
/// Earlier than every moment.
inline constexpr Millis kNever = -1;
inline constexpr BrokerId kNoBroker = 0xFFFFFFFFU;
inline constexpr std::uint32_t kNoPosition = 0xFFFFFFFFU;

/// A message queue: queue `id` of a broker. The ids of a queue list start at 0.
struct Queue {
  BrokerId broker = kNoBroker;
  std::int32_t id = 0;
  constexpr bool operator==(const Queue& other) const { return broker == other.broker && id == other.id; }
};

/// A selection reports its steps to a trace. This trace records nothing.
struct NoTrace {
  constexpr void probe(std::int32_t, std::uint32_t, auto) {}
  constexpr void rule(auto) {}
};

}  // namespace sidestep::core
