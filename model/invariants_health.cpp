// Invariants of Java's fault table and detector (spec/fault-table.md, spec/detector.md).
#include "model/invariants_step.h"

namespace sidestep::model {

using namespace core;

namespace {

ItemState item_in(const Snapshot& snapshot, const std::string& broker) {
  const auto found = snapshot.items.find(broker);
  return found == snapshot.items.end() ? ItemState{} : found->second;
}

Snapshot without(Snapshot snapshot, const std::string& broker) {
  snapshot.items.erase(broker);
  return snapshot;
}

}  // namespace

void Invariants::check_health(CheckedStep& step) const {
  for (const auto& [broker, item] : step.after.items) {
    const bool over = !item.until || *item.until <= now_;
    if (choices_.availability == Availability::time) {
      step.expect(item.available == over, broker + " is available if and only if its isolation is over");
    } else {
      step.expect(item.available == (over && item.reachable),
                  broker + " is available if and only if its isolation is over and it is reachable");
    }
    const ItemState old = item_in(step.before, broker);
    if (choices_.update == UpdateKind::extend && step.before.items.contains(broker)) {
      step.expect(old.until <= item.until, "an update never makes an isolation end earlier");
    }
  }
  const bool may_remove = std::holds_alternative<Remove>(step.event) || std::holds_alternative<Detect>(step.event) ||
                          (!list_is_safe() && !std::holds_alternative<SetClock>(step.event));
  for (const auto& [broker, item] : step.before.items) {
    step.expect(may_remove || step.after.items.contains(broker), "the event removes no fault item");
  }
}

void Invariants::check_observation(CheckedStep& step, const Observe& observation) const {
  const std::string& broker = *observation.broker;
  step.expect(without(step.before, broker) == without(step.after, broker), "an observation changes only the fault item of its broker");
  step.expect(settings_.latency_switch || step.before == step.after, "an update changes nothing while the latency switch is off");
}

void Invariants::check_detector(CheckedStep& step) const {
  const auto* detected = std::get_if<Detected>(&step.outcome);
  if (detected == nullptr) return;
  const auto& round = std::get<Detect>(step.event);
  for (const std::string& broker : detected->probed) {
    const ItemState before = item_in(step.before, broker);
    step.expect(step.before.items.contains(broker) && contains(round.resolved, broker),
                "the detector probes only brokers with a fault item and an address");
    step.expect(now_ >= before.next_check, "no probe starts before the broker's next check is due");
  }
  for (const std::string& broker : detected->removed) {
    step.expect(!contains(round.resolved, broker) && !step.after.items.contains(broker),
                "the detector removes only the fault items of brokers without an address");
  }
  for (const auto& [broker, item] : step.after.items) {
    step.expect(item.reachable || !item_in(step.before, broker).reachable, "a round of the detector makes no broker unreachable");
    step.expect(item.until == item_in(step.before, broker).until, "a round of the detector changes no isolation");
  }
}

}  // namespace sidestep::model
