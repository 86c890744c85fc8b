// One function for each event that all rules execute alike. The events of sends are in sends.h, and
// those about the fault table and selections in choose.h. Not part of the public interface.
#pragma once

#include <vector>

#include "../common/validate.h"
#include "../event.h"
#include "producer_state.h"

namespace sidestep::core {

Outcome set_clock(ProducerState& producer, const SetClock& event);
Outcome supply_entropy(ProducerState& producer, const SupplyEntropy& event);
Outcome set_cursor(ProducerState& producer, const SetCursor& event);
Outcome turn_switch(ProducerState& producer, const TurnSwitch& event);
Outcome set_route(ProducerState& producer, const SetRoute& event);
Outcome validate_message(const ProducerState& producer, const Validate& event);
Outcome remove_item(ProducerState& producer, const Remove& event);
Outcome snapshot(ProducerState& producer);

/// Whether set_route() can be left out for these route data. Thousands of sends may bring the same
/// route of a large topic [PR-49].
bool route_is_unchanged(const ProducerState& producer, const SetRoute& event);

/// The input of validate(). It points into `message`.
MessageFacts facts_of(const Validate& message);

/// A queue as users see it. `position`: where it is in the list; not used unless the topic is
/// static.
QueueName queue_name_of(const ProducerState& producer, const ActivePublishInfo& from, Queue queue,
                        std::size_t position);
std::vector<QueueName> queue_names_of(const ProducerState& producer, const ActivePublishInfo& from);

/// The outcome of an ill-formed event. `part` names the member that is wrong.
Fault bad_event(std::string part);

constexpr bool is_valid_time(std::int64_t t) { return t >= 0 && t < kTimeEnd; }

/// The counter of a caller slot. It is not set if the slot has none yet.
Counter counter_of(const std::map<std::int32_t, Counter>& counters, std::int32_t slot);

}  // namespace sidestep::core
