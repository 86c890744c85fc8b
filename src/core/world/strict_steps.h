// How `strict` executes the events about the fault table and selections. Not part of the public interface.
#pragma once

#include <vector>

#include "../rule/selection.h"
#include "world.h"

namespace sidestep::core {

/// [FT-3] [FT-12] The default ladder, or the configured one. The result may point into `settings`.
LadderView ladder_strict(const Settings& settings);

/// The mark of a broker that a send has tried, or that refused the message.
struct MarkedBroker {
  BrokerId broker = kNoBroker;
  Mark mark;
};
/// Returns the mark of a broker, which is added if it is not there.
Mark& mark_of(std::vector<MarkedBroker>& marks, BrokerId broker);

/// Selects a queue from a publish info and applies the effects of the selection.
Selection select_in_strict(World& world, ActivePublishInfo& from, const std::vector<MarkedBroker>& marks, std::vector<ProbeNote>& notes);

Outcome select_queue_strict(World& world, const Select& event, std::vector<ProbeNote>& notes);
Outcome observe_broker_strict(World& world, const Observe& event);
Outcome detect_round_strict(World& world, const Detect& event);
void show_fault_items_strict(const World& world, Snapshot& snapshot);

}  // namespace sidestep::core
