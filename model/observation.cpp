// What an observation says about a broker, and how it changes the fault item: `strict` (spec/strict.md, ST-2 to FT-19 and FT-28).
#include <algorithm>

#include "model/codes.h"
#include "model/retry_strict.h"
#include "model/world.h"

namespace sidestep::model {
namespace {

using core::Ladder;
using core::Observe;
using core::What;

/// One row of the table [ST-2].
struct HealthEffect {
  std::optional<bool> reachable;  ///< nullopt: no change
  std::int64_t isolation = 0;     ///< in ms; 0: none
};

/// The shortest isolation of the ladder. An isolation of 0 ms is none.
std::int64_t shortest(const Ladder& ladder) {
  std::vector<std::int64_t> isolations = ladder.isolation;
  std::erase(isolations, 0);
  return isolations.empty() ? 0 : *std::min_element(isolations.begin(), isolations.end());
}

HealthEffect effect_of_error(const Ladder& ladder, std::int32_t code) {
  if (code == kSystemBusy) return {true, shortest(ladder)};
  if (code == kServiceNotAvailable) return {true, ladder.error};
  if (code == kFlowControl) return {};
  return {true, 0};
}

HealthEffect effect_of_silence(const Ladder& ladder, std::int64_t waited, std::int64_t cap) {
  const std::int64_t isolation = waited >= cap ? ladder.error : duration_for(ladder, waited);
  if (isolation > 0) return {false, isolation};
  return {};
}

/// `waited` is the time in ms from the request to the observation.
HealthEffect effect_of(const Ladder& ladder, const Observe& seen, std::int64_t waited) {
  switch (seen.what) {
    case What::answer: return {true, duration_for(ladder, waited)};
    case What::broker_error: return effect_of_error(ladder, seen.code);
    case What::connect_refused:
    case What::connect_timed_out:
    case What::name_not_resolved:
    case What::send_failed:
    case What::undecodable:
    case What::closed_fresh: return {false, ladder.error};
    case What::silent: return effect_of_silence(ladder, waited, seen.cap);
    case What::closed_reused:
    case What::no_address:
    case What::no_time:
    case What::bad_argument:
    case What::flow_control:
    case What::interrupted:
    case What::cancelled:
    case What::handed_off: return {};
  }
  return {};
}

bool is_busy(const Observe& seen) { return seen.what == What::broker_error && seen.code == kSystemBusy; }

/// Whether the broker may have got the message, but gave no valid answer.
bool lacks_answer(const Observe& seen) {
  return seen.what == What::silent || seen.what == What::undecodable || seen.what == What::closed_fresh;
}

/// Whether the request was sent at or before the last blame, so that its answer is stale [FT-15].
bool is_stale_answer(const FaultItem& item, const Observe& seen) {
  return is_answer(seen.what) && item.blamed_at && seen.sent <= *item.blamed_at;
}

/// [ST-4]
void blame(const World& world, FaultItem& item, std::int64_t isolation) {
  item.until = std::max(item.until.value_or(0), world.now + isolation);
  item.blamed_at = std::max(item.blamed_at.value_or(0), world.now);
}

void record_busy(const World& world, FaultItem& item) { item.busy_at = std::max(item.busy_at.value_or(0), world.now); }

/// [ST-4] An isolation that is already over stays as it was.
void end_isolation(World& world, FaultItem& item) {
  const bool isolated = item.until && world.now < *item.until;
  world.record_branch(isolated ? "observe.clears" : "observe.reached");
  if (isolated) item.until = world.now;
}

/// [FT-19] An answer to a probe helps only a broker that could not be connected to.
void probe_answered(World& world, const Observe& seen) {
  FaultItem* item = find_item(world, *seen.broker);
  if (item == nullptr || item->reachable || item->unanswered) {
    world.record_branch(item != nullptr && item->unanswered && !item->reachable ? "probe.no_help" : "probe.no_need");
    return;
  }
  if (is_stale_answer(*item, seen)) return world.record_branch("probe.late");
  if (is_busy(seen)) record_busy(world, *item);
  world.record_branch("probe.helps");
  item->reachable = true;
  end_isolation(world, *item);
}

}  // namespace

void note_attempt(World& world, const std::string& broker, core::Mode mode, std::int64_t limit) {
  FaultItem* item = find_item(world, broker);
  const std::int64_t longest = ladder_of(world).error;
  if (mode == core::Mode::oneway || item == nullptr || item->reachable || !is_available(world, *item) || longest == 0) return;
  world.record_branch("attempt.trial");
  item->until = world.now + std::min(limit, longest);
  item->reachable = true;
}

void observe(World& world, const Observe& seen) {
  const std::int64_t waited = std::max<std::int64_t>(0, world.now - seen.sent);  // [ST-1]
  const HealthEffect effect = effect_of(ladder_of(world), seen, waited);
  if (!effect.reachable) return world.record_branch("observe.nothing");  // [ST-4]
  if (seen.probe && is_answer(seen.what)) return probe_answered(world, seen);

  FaultItem& item = item_of(world, *seen.broker);
  const bool stale = is_stale_answer(item, seen);
  if (stale && (effect.isolation == 0 || !item.reachable))
    return world.record_branch(effect.isolation > 0 ? "observe.late_and_bad" : "observe.late");
  if (is_busy(seen)) record_busy(world, item);
  if (effect.isolation > 0) {
    world.record_branch(stale ? "observe.blames_late" : "observe.blames");
    blame(world, item, effect.isolation);
  }
  item.reachable = *effect.reachable;
  if (!seen.probe) item.unanswered = lacks_answer(seen);
  if (seen.what == What::answer && effect.isolation == 0) end_isolation(world, item);
}

}  // namespace sidestep::model
