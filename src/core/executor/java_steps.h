// How the Java releases execute the events about the fault table and selections. Not part of the
// public interface.
#pragma once

#include <vector>

#include "../releases/selection.h"
#include "../releases/send_types.h"
#include "producer_state.h"

namespace sidestep::core {

/// [FT-2] [FT-3] [FT-4] The latency table of the release, or the configured one. The result may
/// point into `settings`.
/// Java: MQFaultStrategy.getLatencyMax and getNotAvailableDuration.
JavaLatencyTable latency_table_java(const SelectionChoices& choices, const Settings& settings);

/// Updates the fault table, unless the latency switch is off [FT-5].
void apply_update(ProducerState& producer, const Update& update);

/// Selects a queue from a publish info with the counters of a caller slot, and applies the effects
/// of the selection.
JavaSelectionResult select_in_java(ProducerState& producer, ActivePublishInfo& from,
                                   std::int32_t slot, BrokerId last, bool reset,
                                   std::vector<ProbeNote>& notes);

Outcome select_queue_java(ProducerState& producer, const Select& event,
                          std::vector<ProbeNote>& notes);
Outcome observe_broker_java(ProducerState& producer, const Observe& event);
Outcome detect_round_java(ProducerState& producer, const Detect& event);
Outcome pick_broker_java(ProducerState& producer);
/// Also shows the counter of pick.
void show_fault_items_java(ProducerState& producer, Snapshot& snapshot);

}  // namespace sidestep::core
