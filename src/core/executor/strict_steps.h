// How `strict` executes the events about the fault table and selections. Not part of the public
// interface.
#pragma once

#include <vector>

#include "producer_state.h"

namespace sidestep::core {

/// Whether the item says anything about its broker.
constexpr bool is_present(const FaultItem& item) {
  return item.last != AttemptResult::none || item.silent_since != kNever;
}

/// Selects from the topic's turn. Reads `producer.marks`.
Choice select_in_strict(ProducerState& producer, ActivePublishInfo& from, bool is_retry,
                        std::vector<ProbeNote>& notes);
/// [ST-15] Moves the cursor, and returns the chosen queue.
QueueName take_place(const ProducerState& producer, ActivePublishInfo& from, Choice choice);

Outcome select_queue_strict(ProducerState& producer, const Select& event,
                            std::vector<ProbeNote>& notes);
Outcome observe_broker_strict(ProducerState& producer, const Observe& event);
void show_fault_items_strict(ProducerState& producer, Snapshot& snapshot);

}  // namespace sidestep::core
