// Chooses for each operation between `strict` (core/strict) and the Java releases (core/releases).
// No other file of the core checks whether a rule is `strict`.
// Java: MQFaultStrategy. Its methods are select_queue() and observe_broker() here.
#pragma once

#include <variant>
#include <vector>

#include "../event.h"
#include "../releases/send_types.h"
#include "../rule.h"
#include "../strict/send.h"
#include "producer_state.h"

namespace sidestep::core {

/// Java: MQFaultStrategy.selectOneMessageQueue. `notes` receives each probe and each step.
Outcome select_queue(ProducerState& producer, const Select& event, std::vector<ProbeNote>& notes);
/// Updates the fault table after an observation that belongs to no send.
/// Java: MQFaultStrategy.updateFaultItem.
Outcome observe_broker(ProducerState& producer, const Observe& event);
Outcome detect_round(ProducerState& producer, const Detect& event);
Outcome pick_broker(ProducerState& producer);
/// Adds the fault items to a snapshot.
void show_fault_items(ProducerState& producer, Snapshot& snapshot);

/// [ST-13] The caller slot whose cursor counts. In `strict` all sends of a topic share one.
constexpr std::int32_t cursor_slot(std::int32_t slot, const Rule& rule) {
  return rule.strict() ? 0 : slot;
}

/// [ST-6] Whether the names of brokers without a route are released. Sends of Java releases may
/// still use an old publish info [SL-19].
constexpr bool releases_unused_names(const Rule& rule) { return rule.strict(); }
/// [RT-6] Whether a route that equals the topic's latest one never changes anything.
constexpr bool ignores_equal_routes(const Rule& rule) { return rule.strict(); }

/// [FT-18] [ST-8] The name of the setting that is invalid for this rule; nullptr if all are valid.
const char* invalid_setting(const Settings& settings, const Rule& rule);

/// [RT-6] Compares new route data with the known route of a topic and decides whether they replace
/// the publish info.
Refresh refresh(const KnownRoute& known, const RouteData& route, bool from_template,
                const Rule& rule);

using AnySendState = std::variant<SendState, JavaSendState>;
/// The state of a send before it begins.
AnySendState new_send(const Rule& rule, const Settings& settings);

}  // namespace sidestep::core
