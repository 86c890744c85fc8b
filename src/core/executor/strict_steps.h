// How `strict` executes the events about the fault table and selections. Not part of the public
// interface.
#pragma once

#include <vector>

#include "world.h"

namespace sidestep::core {

/// Whether the item says anything about its broker.
constexpr bool is_present(const FaultItem& item) {
  return item.last != AttemptResult::none || item.silent_since != kNever;
}

/// Selects from the topic's turn. Reads `world.marks`.
Choice select_in_strict(World& world, ActivePublishInfo& from, bool is_retry,
                        std::vector<ProbeNote>& notes);
/// [ST-15] Moves the cursor, and returns the chosen queue.
QueueName take_place(const World& world, ActivePublishInfo& from, Choice choice);

Outcome select_queue_strict(World& world, const Select& event, std::vector<ProbeNote>& notes);
Outcome observe_broker_strict(World& world, const Observe& event);
void show_fault_items_strict(World& world, Snapshot& snapshot);

}  // namespace sidestep::core
