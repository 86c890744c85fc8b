#include "core/executor/choose.h"

#include <algorithm>

#include "core/executor/java_steps.h"
#include "core/executor/steps.h"
#include "core/executor/strict_steps.h"
#include "core/routes/java_routes.h"
#include "core/routes/strict_routes.h"

namespace sidestep::core {

Outcome select_queue(ProducerState& producer, const Select& event, std::vector<ProbeNote>& notes) {
  if (event.slot < 0) return bad_event("slot");
  return producer.rule->strict() ? select_queue_strict(producer, event, notes)
                                 : select_queue_java(producer, event, notes);
}

Outcome observe_broker(ProducerState& producer, const Observe& event) {
  if (!is_valid_time(event.sent)) return bad_event("sent");
  return producer.rule->strict() ? observe_broker_strict(producer, event)
                                 : observe_broker_java(producer, event);
}

Outcome detect_round(ProducerState& producer, const Detect& event) {
  return producer.rule->strict() ? Outcome{Detected{}} : detect_round_java(producer, event);
}

Outcome pick_broker(ProducerState& producer) {
  if (producer.rule->strict()) return None{};
  return pick_broker_java(producer);
}

void show_fault_items(ProducerState& producer, Snapshot& snapshot) {
  return producer.rule->strict() ? show_fault_items_strict(producer, snapshot)
                                 : show_fault_items_java(producer, snapshot);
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
