// The rounds of the detector (spec/detector.md).
#include <algorithm>

#include "model/names.h"
#include "model/world.h"

namespace sidestep::model {
namespace {

constexpr std::int64_t kJavaInterval = 2000;
constexpr std::int64_t kStrictInterval = 3000;  // [DT-8]

core::Detected sorted(core::Detected detected) {
  std::sort(detected.probed.begin(), detected.probed.end());
  std::sort(detected.removed.begin(), detected.removed.end());
  return detected;
}

/// Checks every fault item that is due. A broker without an address loses its item; the others are probed.
core::Detected java_round(World& world, const core::Detect& round) {
  core::Detected detected;
  if (!world.choices.detector || !world.settings.detector) return detected;
  for (FaultItem& item : world.items) {
    if (world.now < item.next_check) continue;
    item.next_check = world.now + kJavaInterval;
    if (!contains(round.resolved, item.broker)) {
      detected.removed.push_back(item.broker);
    } else {
      detected.probed.push_back(item.broker);
      if (contains(round.alive, item.broker)) item.reachable = true;
    }
  }
  for (const std::string& broker : detected.removed) remove_item(world, broker);
  return sorted(detected);
}

/// Probes every broker that is isolated, unreachable and has an address, unless it is too early or a probe is in flight.
core::Detected strict_round(World& world, const core::Detect& round) {
  core::Detected detected;
  for (FaultItem& item : world.items) {
    if (is_available(world, item) || item.reachable) continue;
    world.record_branch(item.probing ? "detect.in_flight" : world.now < item.next_check ? "detect.too_early" : "detect.due");
    if (item.probing || world.now < item.next_check) continue;
    if (!contains(round.resolved, item.broker)) continue;
    item.probing = true;
    detected.probed.push_back(item.broker);
  }
  return sorted(detected);
}

}  // namespace

core::Detected detect(World& world, const core::Detect& round) {
  return world.revision->strict() ? strict_round(world, round) : java_round(world, round);
}

void end_probe(World& world, const std::string& broker) {
  FaultItem* item = find_item(world, broker);
  world.record_branch(item == nullptr ? "probe.unknown" : item->probing ? "probe.ends" : "probe.not_in_flight");
  if (item == nullptr || !item->probing) return;
  item->probing = false;
  item->next_check = world.now + kStrictInterval;
}

}  // namespace sidestep::model
