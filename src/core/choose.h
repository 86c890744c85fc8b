// Chooses for each operation between the rule (core/rule) and the code for the Java releases (core/java).
// No other file of the core checks whether a revision is `strict`.
// Java: MQFaultStrategy. Its methods are select(), update() and ladder() here, and World holds its state.
#pragma once

#include <variant>

#include "event.h"
#include "java/select.h"
#include "java/send.h"
#include "revision.h"
#include "rule/select.h"
#include "rule/send.h"
#include "world/route.h"

namespace sidestep::core {

/// [SE-1] Selects a message queue. `trace` receives each probe and each step; pass a NoTrace if you don't need them.
/// Java: MQFaultStrategy.selectOneMessageQueue.
template <class Trace>
constexpr Selection select(const SelectionView& view, const SelectionRequest& request, const Revision& revision, Trace& trace) {
  if (revision.strict()) return select_strict(view, request, trace);
  return select_java(view, request, revision.selection->choices, trace);
}

/// [IX-9] The caller slot whose cursor counts. In `strict` all sends of a topic share one.
constexpr std::int32_t cursor_slot(std::int32_t slot, const Revision& revision) { return revision.strict() ? 0 : slot; }

/// [FT-27] Whether the names of brokers without a route are released. Sends of Java revisions may still use an old publish info [SL-19].
constexpr bool releases_unused_names(const Revision& revision) { return revision.strict(); }
/// [RT-6] Whether a route that equals the topic's latest one never changes anything.
constexpr bool ignores_equal_routes(const Revision& revision) { return revision.strict(); }

/// [FT-9] [FT-10] Whether a broker is available at `now`. Java: LatencyFaultTolerance.isAvailable.
constexpr bool available(const FaultItem& item, Millis now, const Revision& revision) {
  return revision.strict() ? available(item, now) : available(item, now, revision.selection->choices.availability);
}

/// [FT-2] [FT-3] [FT-12] The ladder of the revision, or the configured one. The result may point into `settings`.
/// Java: MQFaultStrategy.getLatencyMax and getNotAvailableDuration.
LadderView ladder(const Revision& revision, const Settings& settings);

/// [FT-18] Whether the configured ladder is well-formed.
bool well_formed(const Settings& settings);

/// Returns the fault item of a broker after an observation that belongs to no send. Java: MQFaultStrategy.updateFaultItem.
FaultItem update(const FaultItem& item, const Observe& event, Millis now, const Revision& revision, const Settings& settings);

/// What a round of the detector does with one broker. `resolved`: the broker has an address; `alive`: it answers a probe.
Detection detect(const FaultItem& item, Millis now, bool resolved, bool alive, const Revision& revision, const Settings& settings);

/// [FT-26] Whether the revision has pick, and whether a selection may use it.
bool has_pick(const Revision& revision);
bool selection_picks(const Revision& revision, const Settings& settings);

/// [RT-6] Compares new route data with the known route of a topic and decides whether they replace the publish info.
Refresh refresh(const KnownRoute& known, const RouteData& route, bool from_template, const Revision& revision);

using AnySendState = std::variant<SendState, JavaSendState>;
/// The state of a send before it begins.
AnySendState new_send(const Revision& revision, const Settings& settings);

}  // namespace sidestep::core
