#include "core/executor/choose.h"

#include <algorithm>

#include "core/routes/java_routes.h"
#include "core/executor/java_steps.h"
#include "core/executor/steps.h"
#include "core/routes/strict_routes.h"
#include "core/executor/strict_steps.h"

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
  return world.revision->strict() ? Outcome{Detected{}} : detect_round_java(world, event);
}

Outcome pick_broker(World& world) {
  if (world.revision->strict()) return None{};
  return pick_broker_java(world);
}

void show_fault_items(World& world, Snapshot& snapshot) {
  return world.revision->strict() ? show_fault_items_strict(world, snapshot) : show_fault_items_java(world, snapshot);
}

const char* invalid_setting(const Settings& settings, const Revision& revision) {
  if (revision.strict()) return settings.tolerance < 1 || settings.tolerance > kMaxCost ? "tolerance" : nullptr;
  if (!settings.ladder) return nullptr;
  const Ladder& ladder = *settings.ladder;
  const bool valid = ladder.latency.size() == ladder.isolation.size() && std::ranges::is_sorted(ladder.latency) &&
                     std::ranges::all_of(ladder.latency, is_valid_time) && std::ranges::all_of(ladder.isolation, is_valid_time);
  return valid ? nullptr : "ladder";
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
