#include "core/choose.h"

#include <algorithm>

#include "core/java/routes.h"
#include "core/world/java_steps.h"
#include "core/world/steps.h"
#include "core/world/strict_routes.h"
#include "core/world/strict_steps.h"

namespace sidestep::core {

Outcome select_queue(World& world, const Select& event, std::vector<ProbeNote>& notes) {
  if (event.slot < 0) return bad_event("slot");
  return world.revision->strict() ? select_queue_strict(world, event, notes) : select_queue_java(world, event, notes);
}

Outcome observe_broker(World& world, const Observe& event) {
  if (!is_valid_time(event.sent)) return bad_event("sent");
  return world.revision->strict() ? observe_broker_strict(world, event) : observe_broker_java(world, event);
}

Outcome detect_round(World& world, const Detect& event) {
  return world.revision->strict() ? detect_round_strict(world, event) : detect_round_java(world, event);
}

Outcome pick_broker(World& world) {
  if (world.revision->strict()) return None{};  // [FT-26]
  return pick_broker_java(world);
}

void show_fault_items(World& world, Snapshot& snapshot) {
  return world.revision->strict() ? show_fault_items_strict(world, snapshot) : show_fault_items_java(world, snapshot);
}

bool well_formed(const Settings& settings) {
  if (!settings.ladder) return true;
  const Ladder& configured = *settings.ladder;
  const auto in_range = [](const std::vector<std::int64_t>& ms) {
    return std::all_of(ms.begin(), ms.end(), [](std::int64_t t) { return t >= 0 && t < kTimeEnd; });
  };
  return configured.latency.size() == configured.isolation.size() && std::is_sorted(configured.latency.begin(), configured.latency.end()) &&
         in_range(configured.latency) && in_range(configured.isolation) && in_range({configured.error});
}

Refresh refresh(const KnownRoute& known, const RouteData& route, bool from_template, const Revision& revision) {
  return revision.strict() ? refresh_strict(known, route) : refresh_java(known, route, from_template, revision.selection->choices);
}

AnySendState new_send(const Revision& revision, const Settings& settings) {
  if (revision.strict()) return SendState{};
  JavaSendState state;
  state.detector = settings.detector;
  return state;
}

}  // namespace sidestep::core
