// The rounds of Java's detector (spec/releases/detector.md).
#include <algorithm>

#include "model/names.h"
#include "model/world.h"

namespace sidestep::model {

/// Checks every fault item that is due. A broker without an address loses its item; the others are
/// probed.
core::Detected detect(World& world, const core::Detect& round) {
  constexpr std::int64_t kInterval = 2000;  // [DT-4]
  core::Detected detected;
  if (!world.choices.detector || !world.settings.detector) return detected;  // [DT-1]
  for (FaultItem& item : world.items) {
    if (world.now < item.next_check) continue;
    item.next_check = world.now + kInterval;
    if (!contains(round.resolved, item.broker)) {
      detected.removed.push_back(item.broker);
    } else {
      detected.probed.push_back(item.broker);
      if (contains(round.alive, item.broker)) item.reachable = true;
    }
  }
  for (const std::string& broker : detected.removed) remove_item(world, broker);
  std::sort(detected.probed.begin(), detected.probed.end());
  std::sort(detected.removed.begin(), detected.removed.end());
  return detected;
}

}  // namespace sidestep::model
