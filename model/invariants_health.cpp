// Invariants of the fault table and the detector (spec/fault-table.md, spec/detector.md).
#include <set>

#include "model/codes.h"
#include "model/invariants_step.h"
#include "model/ladders.h"
#include "model/retry_strict.h"

namespace sidestep::model {

using namespace core;

namespace {

/// `strict`: whether the observation never changes a fault item [ST-4].
bool is_ignored(const Observe& seen) {
  switch (seen.what) {
    case What::broker_error: return seen.code == kFlowControl;
    case What::closed_reused:
    case What::no_address:
    case What::no_time:
    case What::bad_argument:
    case What::flow_control:
    case What::interrupted:
    case What::cancelled:
    case What::handed_off: return true;
    default: return false;
  }
}

ItemState item_in(const Snapshot& snapshot, const std::string& broker) {
  const auto found = snapshot.items.find(broker);
  return found == snapshot.items.end() ? ItemState{} : found->second;
}

Snapshot without(Snapshot snapshot, const std::string& broker) {
  snapshot.items.erase(broker);
  return snapshot;
}

}  // namespace

std::optional<Snapshot> before_trial(const Outcome& outcome, const Snapshot& before, const Snapshot& after) {
  const auto* attempt = std::get_if<Attempt>(&outcome);
  if (attempt == nullptr) return std::nullopt;
  for (const auto& [broker, item] : after.items) {
    const ItemState old = item_in(before, broker);
    const bool is_trial = old.until < item.until && old.blamed_at == item.blamed_at && !old.reachable && item.reachable;
    if (!is_trial || (broker != attempt->queue.broker && !is_mock(attempt->queue.broker))) continue;
    Snapshot found = after;
    found.items[broker].until = old.until;
    found.items[broker].available = old.available;
    found.items[broker].reachable = false;
    return found;
  }
  return std::nullopt;
}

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
    if (!revision_.strict() && choices_.update == UpdateKind::extend && step.before.items.contains(broker)) {
      step.expect(old.until <= item.until, "an update never makes an isolation end earlier");
    }
    if (!revision_.strict()) continue;
    step.expect(old.blamed_at <= item.blamed_at, "the moment of the last blame never moves back");
    step.expect(!(old.until && !item.until), "the end of an isolation is never forgotten");
    if (item.blamed_at != old.blamed_at) step.expect(old.until <= item.until, "a blame never makes an isolation end earlier");
    step.expect(!item.blamed_at || item.until.has_value(), "a broker that was blamed has an end of its isolation");
  }
  // In `strict`, a route can lose a broker [ST-6].
  const bool may_remove = std::holds_alternative<Remove>(step.event) || std::holds_alternative<Detect>(step.event) ||
                          (revision_.strict() && std::holds_alternative<SetRoute>(step.event)) ||
                          (!list_is_safe() && !std::holds_alternative<SetClock>(step.event));
  for (const auto& [broker, item] : step.before.items) {
    step.expect(may_remove || step.after.items.contains(broker), "the event removes no fault item");
  }
}

void Invariants::check_observation(CheckedStep& step, const Observe& observation) const {
  const std::string& broker = *observation.broker;
  step.expect(without(step.before, broker) == without(step.after, broker), "an observation changes only the fault item of its broker");
  if (!revision_.strict()) {
    step.expect(settings_.latency_switch || step.before == step.after, "an update changes nothing while the latency switch is off");
    return;
  }
  if (observation.probe && std::holds_alternative<Done>(step.outcome))
    step.expect(!item_in(step.after, broker).probing, "a probe that has ended is not in flight");
}

void Invariants::record_busy(const std::string& broker, const Snapshot& after) {
  busy_[broker] = now_;
  if (!is_mock(broker)) return;
  for (const auto& [name, item] : after.items) busy_[name] = now_;  // it was one of these
}

/// The promises S6 and S7 of `strict`.
void Invariants::check_blames(CheckedStep& step, const std::optional<Observe>& observation) const {
  const Ladder ladder = settings_.ladder.value_or(kShortLadder);
  std::set<std::int64_t> isolations(ladder.isolation.begin(), ladder.isolation.end());
  isolations.insert(ladder.error);
  const bool answers = observation && is_answer(observation->what);
  for (const auto& [broker, after] : step.booked.items) {
    const ItemState before = item_in(step.before, broker);
    const bool changed = before.until != after.until || before.blamed_at != after.blamed_at || before.reachable != after.reachable;
    if (!changed) continue;
    const bool concerned = observation && !is_ignored(*observation) && (observation->broker == broker || is_mock(*observation->broker));
    step.expect(concerned, "an event that says nothing about a broker does not change its health [S7]");
    if (!concerned) continue;
    step.expect(!answers || observation->sent > before.blamed_at || (before.reachable && after.reachable && after.until >= before.until),
                "an answer that is older than the last blame can only blame a reachable broker again [S6]");
    if (after.until > before.until) {
      step.expect(isolations.contains(*after.until - now_), "a blame isolates a broker for as long as the ladder says [S6]");
      step.expect(after.blamed_at >= now_, "an isolation begins with a blame [S6]");
    }
    if (after.until >= before.until) continue;
    const bool good = observation->probe ? answers && !before.reachable : observation->what == What::answer;
    step.expect(good, "only a store status, or the answer to a probe after failed connects, ends an isolation [S6]");
    step.expect(after.until == now_, "an answer ends the isolation at the moment of the observation [S6]");
  }
}

/// The promise S6 of `strict`, for attempts.
void Invariants::check_trial(CheckedStep& step) const {
  const auto* attempt = std::get_if<Attempt>(&step.outcome);
  const auto* begin = std::get_if<Begin>(&step.event);
  const auto send = sends_.find(slot_of(step.event).value_or(-1));
  if (attempt == nullptr || (begin == nullptr && send == sends_.end()) || is_mock(attempt->queue.broker)) return;
  const bool oneway = (begin == nullptr ? send->second.begin : *begin).mode == Mode::oneway;
  const ItemState before = item_in(step.booked, attempt->queue.broker), after = item_in(step.after, attempt->queue.broker);
  const std::int64_t longest = settings_.ladder.value_or(kShortLadder).error;
  const bool is_trial = !oneway && !before.reachable && before.until <= now_ && longest > 0;
  const std::optional<std::int64_t> wanted = is_trial ? now_ + std::min(attempt->limit, longest) : before.until;
  step.expect(after.until == wanted && after.reachable == (is_trial || before.reachable),
              "the first message after the isolation of an unreachable broker is a trial [S6]");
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
    if (!revision_.strict()) continue;
    step.expect(!before.probing, "a broker has at most one probe in flight");
    step.expect(!before.available && !before.reachable, "the detector probes only brokers that are isolated and unreachable");
    step.expect(item_in(step.after, broker).probing, "a probe that has started is in flight");
  }
  for (const std::string& broker : detected->removed) {
    step.expect(!revision_.strict(), "the detector removes no fault item");
    step.expect(!contains(round.resolved, broker) && !step.after.items.contains(broker),
                "the detector removes only the fault items of brokers without an address");
  }
  for (const auto& [broker, item] : step.after.items) {
    step.expect(item.reachable || !item_in(step.before, broker).reachable, "a round of the detector makes no broker unreachable");
    step.expect(item.until == item_in(step.before, broker).until, "a round of the detector changes no isolation");
  }
}

}  // namespace sidestep::model
