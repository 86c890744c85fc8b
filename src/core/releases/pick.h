// Pick: the Java releases choose a broker from the fault table (pickOneAtLeast).
// Spec: spec/classic.md, spec/modern.md, spec/releases/fault-table.md (FT-20 .. FT-25).
#pragma once

#include "selection.h"

namespace sidestep::core {

struct PickResult {
  BrokerId broker = kNoBroker;  ///< kNoBroker: pick chose none
  JavaFault fault = JavaFault::none;
  Counter counter;          ///< the new counter of pick
  std::uint32_t drawn = 0;  ///< the number of random numbers used
};

/// [FT-21] Whether item `a` sorts before item `b`.
constexpr bool sorts_before(const JavaFaultItem& a, const JavaFaultItem& b, Millis now) {
  const bool a_available = available(a, now, Availability::time);
  const bool b_available = available(b, now, Availability::time);
  if (a_available != b_available) return a_available;
  if (a.latency != b.latency) return a.latency < b.latency;
  return a.isolated_until < b.isolated_until;
}

/// The broker at index `rank` (0 .. size-1) of the sorted items. Equal items keep the order of the
/// table [FT-22]. Instead of sorting, which needs memory, this counts for each item how many come
/// before it.
constexpr BrokerId broker_at_rank(JavaFaultTable table, TableOrder order, std::uint32_t rank,
                                  Millis now) {
  BrokerId found = kNoBroker;
  for (std::uint32_t i = 0; i < order.size; ++i) {
    std::uint32_t before = 0;
    for (std::uint32_t j = 0; j < order.size; ++j) {
      const JavaFaultItem& item = table.data[order.data[i]];
      const JavaFaultItem& other = table.data[order.data[j]];
      const bool wins_a_tie = j < i && !sorts_before(item, other, now);
      if (sorts_before(other, item, now) || wins_a_tie) ++before;
    }
    if (before == rank) found = order.data[i];
  }
  return found;
}

/// Picks a broker. `counter` is the counter of pick that belongs to the caller slot.
/// Java: LatencyFaultTolerance.pickOneAtLeast.
constexpr PickResult pick(JavaFaultTable table, TableOrder order, Counter counter,
                          RandomNumbers random_numbers, Millis now,
                          const SelectionChoices& choices) {
  PickResult result;
  result.counter = counter;
  if (choices.pick_reachable) {  // [FT-25]
    for (std::uint32_t i = 0; i < order.size; ++i) {
      if (table.data[order.data[i]].reachable) {
        result.broker = order.data[i];
        return result;
      }
    }
    return result;
  }
  if (order.size == 0) return result;  // [FT-20]
  const std::int32_t half = static_cast<std::int32_t>(order.size / 2);
  std::int32_t rank = 0;
  if (half > 0) {  // [FT-23]
    const CounterStep step = next_index(counter, choices.counter, random_numbers.at(0));
    result.counter = step.counter;
    result.drawn = step.drawn;
    rank = step.index % half;
  }
  if (rank < 0) {  // [FT-24]: some counters give a negative index when they overflow
    result.fault = JavaFault::index;
    return result;
  }
  result.broker = broker_at_rank(table, order, static_cast<std::uint32_t>(rank), now);
  return result;
}

}  // namespace sidestep::core
