// How `strict` executes the events about the fault table and selections. Not part of the public interface.
#pragma once

#include <vector>

#include "world.h"

namespace sidestep::core {

/// Whether the item says anything about its broker.
constexpr bool is_present(const FaultItem& item) { return item.last != AttemptResult::none || item.silent_since != kNever; }

/// Returns the place of the chosen queue in the topic's turn, or kNoPosition. Reads `world.marks`.
std::uint32_t select_in_strict(World& world, ActivePublishInfo& from, bool is_retry, std::vector<ProbeNote>& notes);
/// [ST-15] Moves the cursor past this place in the turn, and returns its queue.
QueueName take_place(const World& world, ActivePublishInfo& from, std::uint32_t place);

Outcome select_queue_strict(World& world, const Select& event, std::vector<ProbeNote>& notes);
Outcome observe_broker_strict(World& world, const Observe& event);
void show_fault_items_strict(World& world, Snapshot& snapshot);

}  // namespace sidestep::core
