// The rounds of Java's detector (spec/releases/detector.md).
#include <algorithm>

#include "model/names.h"
#include "model/producer_state.h"

namespace sidestep::model {

/// Checks every fault item that is due. A broker without an address loses its item; the others are
/// probed.
core::Detected detect(ProducerState& producer, const core::Detect& round) {
  constexpr std::int64_t kInterval = 2000;  // [DT-4]
  core::Detected detected;
  if (!producer.choices.detector || !producer.settings.detector) return detected;  // [DT-1]
  for (FaultItem& item : producer.items) {
    if (producer.now < item.next_check) continue;
    item.next_check = producer.now + kInterval;
    if (!contains(round.resolved, item.broker)) {
      detected.removed.push_back(item.broker);
    } else {
      detected.probed.push_back(item.broker);
      if (contains(round.alive, item.broker)) item.reachable = true;
    }
  }
  for (const std::string& broker : detected.removed) remove_item(producer, broker);
  std::sort(detected.probed.begin(), detected.probed.end());
  std::sort(detected.removed.begin(), detected.removed.end());
  return detected;
}

}  // namespace sidestep::model
