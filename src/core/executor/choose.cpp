#include "core/executor/choose.h"

#include <algorithm>

#include "core/executor/java_steps.h"
#include "core/executor/steps.h"
#include "core/executor/strict_steps.h"
#include "core/routes/java_routes.h"
#include "core/routes/strict_routes.h"

namespace sidestep::core {

Outcome select_queue(World& world, const Select& event, std::vector<ProbeNote>& notes) {
  if (event.slot < 0) return bad_event("slot");
  return world.rule->strict() ? select_queue_strict(world, event, notes)
                              : select_queue_java(world, event, notes);
}

Outcome observe_broker(World& world, const Observe& event) {
  if (!is_valid_time(event.sent)) return bad_event("sent");
  return world.rule->strict() ? observe_broker_strict(world, event)
                              : observe_broker_java(world, event);
}

Outcome detect_round(World& world, const Detect& event) {
  return world.rule->strict() ? Outcome{Detected{}} : detect_round_java(world, event);
}

Outcome pick_broker(World& world) {
  if (world.rule->strict()) return None{};
  return pick_broker_java(world);
}

void show_fault_items(World& world, Snapshot& snapshot) {
  return world.rule->strict() ? show_fault_items_strict(world, snapshot)
                              : show_fault_items_java(world, snapshot);
}

const char* invalid_setting(const Settings& settings, const Rule& rule) {
  if (rule.strict())
    return settings.tolerance < 1 || settings.tolerance > kMaxCost ? "tolerance" : nullptr;
  if (!settings.latency_table) return nullptr;
  const LatencyTable& latency_table = *settings.latency_table;
  const bool has_steps = latency_table.latency.size() == latency_table.isolation.size() &&
                         std::ranges::is_sorted(latency_table.latency);
  const bool is_in_range = std::ranges::all_of(latency_table.latency, is_valid_time) &&
                           std::ranges::all_of(latency_table.isolation, is_valid_time);
  return has_steps && is_in_range ? nullptr : "latency_table";
}

Refresh refresh(const KnownRoute& known, const RouteData& route, bool from_template,
                const Rule& rule) {
  return rule.strict() ? refresh_strict(known, route)
                       : refresh_java(known, route, from_template, rule.selection->choices);
}

AnySendState new_send(const Rule& rule, const Settings& settings) {
  if (rule.strict()) return SendState{};
  JavaSendState state;
  state.detector = settings.detector;
  return state;
}

}  // namespace sidestep::core
