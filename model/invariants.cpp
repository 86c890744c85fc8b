// Invariants of selection, and of events that must not change the state (spec/selection.md, spec/route.md).
#include "model/invariants.h"

#include <algorithm>
#include <utility>

#include "model/invariants_step.h"

namespace sidestep::model {

using namespace core;

namespace {

/// Whether the snapshots are equal, apart from the fault items, the selected topic's list and the cursor of a slot.
bool only_slot_moved(const Snapshot& before, const Snapshot& after, const Select& select, std::int32_t slot) {
  Snapshot a = before;
  Snapshot b = after;
  for (Snapshot* state : {&a, &b}) {
    state->items.clear();
    state->pick_cursor.reset();
    state->topics[select.topic].cursors.erase(slot);
    state->topics[select.topic].queues.clear();
  }
  return a == b;
}

std::size_t differences(const std::vector<QueueName>& a, const std::vector<QueueName>& b) {
  if (a.size() != b.size()) return std::max(a.size(), b.size());
  std::size_t count = 0;
  for (std::size_t i = 0; i < a.size(); ++i) count += a[i] == b[i] ? 0 : 1;
  return count;
}

}  // namespace

Invariants::Invariants(const Revision& revision, Settings settings)
    : revision_(revision), choices_(revision.strict() ? SelectionChoices{} : revision.selection->choices), settings_(std::move(settings)) {}

bool Invariants::list_is_safe() const { return revision_.strict() || choices_.fallback == Fallback::tiers || !settings_.latency_switch; }

std::vector<std::string> Invariants::check(const Event& event, const Outcome& outcome, const Snapshot& before, const Snapshot& after) {
  CheckedStep step{event, outcome, before, after, {}};
  if (const auto* clock = std::get_if<SetClock>(&event); clock && std::holds_alternative<Done>(outcome)) now_ = clock->now;
  if (const auto* turned = std::get_if<TurnSwitch>(&event)) settings_.latency_switch = turned->on;
  if (const auto* select = std::get_if<Select>(&event)) check_selection(step, *select);
  if (!revision_.strict()) {
    if (const auto* observation = std::get_if<Observe>(&event); observation && observation->broker) check_observation(step, *observation);
    check_health(step);
    check_detector(step);
  }
  check_refusal(step);
  check_send(step);
  return step.violations;
}

void Invariants::check_selection(CheckedStep& step, const Select& select) const {
  if (select.slot < 0) return;
  const std::vector<QueueName> list = topic_in(step.before, select.topic).queues;
  const std::vector<QueueName> list_after = topic_in(step.after, select.topic).queues;
  step.expect(only_slot_moved(step.before, step.after, select, revision_.strict() ? 0 : select.slot),
              "a selection changes no other topic and no other caller slot");

  const auto* chosen = std::get_if<Chosen>(&step.outcome);
  if (chosen != nullptr && list_is_safe()) {
    step.expect(std::find(list.begin(), list.end(), chosen->queue) != list.end(), "the chosen queue is in the list");
  }
  if (list_is_safe() || choices_.fallback == Fallback::pick_copy) {
    step.expect(list == list_after, "a selection does not change the list");
  } else {
    step.expect(differences(list, list_after) <= 1, "a selection changes at most one entry of the list");
  }
  if (revision_.strict()) {
    std::vector<std::string> no_alternatives = select.tried;
    no_alternatives.insert(no_alternatives.end(), select.refused.begin(), select.refused.end());
    if (chosen != nullptr) check_choice(step, select.topic, chosen->queue, no_alternatives);
    return step.expect(chosen != nullptr || list.empty() || !select.refused.empty(),
                       "a selection with a candidate chooses a queue [ST-14]");
  }
  if (list_is_safe()) step.expect(step.before.items == step.after.items, "a selection does not change the fault table");
  if (!list.empty() && choices_.position == PositionKind::abs_clamped) {
    step.expect(chosen != nullptr, "a selection from a list with queues chooses a queue");
  }
}

void Invariants::check_refusal(CheckedStep& step) const {
  const bool looks_only = std::holds_alternative<Inspect>(step.event) || std::holds_alternative<Validate>(step.event) ||
                          std::holds_alternative<SupplyEntropy>(step.event) || std::holds_alternative<TurnSwitch>(step.event);
  step.expect(!looks_only || step.before == step.after, "inspect, validate, entropy and switch events do not change the snapshot");
  const auto* fault = std::get_if<Fault>(&step.outcome);
  if (fault == nullptr) return;
  const bool refused =
      fault->kind == FaultKind::bad_event || fault->kind == FaultKind::bad_route || fault->kind == FaultKind::too_many_queues;
  step.expect(!refused || step.before == step.after, "a refused event or route changes nothing");
  const auto* route = std::get_if<SetRoute>(&step.event);
  step.expect(route == nullptr || choices_.installs_first || step.before == step.after, "bad route data change nothing");
}

}  // namespace sidestep::model
