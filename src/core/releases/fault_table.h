// The fault items of the Java releases, and how they change. Spec: spec/releases/fault-table.md
// (FT), spec/releases/detector.md (DT).
#pragma once

#include "choices.h"
#include "latency_table.h"

namespace sidestep::core {

/// What a Java release knows about the health of one broker. Java:
/// LatencyFaultToleranceImpl.FaultItem.
struct JavaFaultItem {
  Millis isolated_until = 0;  ///< the end of the isolation. Java: startTimestamp
  Millis latency = 0;         ///< the latency of the last update
  Millis next_check = 0;      ///< the detector does not probe the broker before this moment
  /// false: the broker has no fault item, and the other members have their defaults
  bool present = false;
  bool reachable = true;
};

/// The fault table: the element `data[b]` is the fault item of broker b.
struct JavaFaultTable {
  const JavaFaultItem* data = nullptr;
  std::uint32_t size = 0;
};

/// [FT-9] [FT-10] Whether the broker of this fault item is available at `now`. Java:
/// LatencyFaultTolerance.isAvailable.
constexpr bool available(const JavaFaultItem& item, Millis now, Availability availability) {
  // [FT-10]
  if (availability == Availability::time_and_reachable && !item.reachable) return false;
  return now >= item.isolated_until;
}

/// An update of a fault item. Times are in ms.
struct JavaUpdate {
  Millis now = 0;
  Millis latency = 0;
  bool isolation = false;  ///< the latency table is used with the latency of an error
  bool reachable = true;
};

/// Returns the fault item after an update. The caller must not call this while the latency switch
/// is off [FT-5].
/// Java: MQFaultStrategy.updateFaultItem and LatencyFaultTolerance.updateFaultItem.
constexpr JavaFaultItem update_java(JavaFaultItem item, JavaUpdate update,
                                    JavaLatencyTable latency_table, UpdateKind kind) {
  // [FT-4]
  const Millis isolation =
      duration(latency_table, update.isolation ? latency_table.error_latency : update.latency);
  item.present = true;
  item.latency = update.latency;
  if (kind == UpdateKind::overwrite) {  // [FT-6]: a quick success ends an isolation
    item.isolated_until = update.now + isolation;
    return item;
  }
  // [FT-7]
  if (isolation > 0 && update.now + isolation > item.isolated_until)
    item.isolated_until = update.now + isolation;
  item.reachable = update.reachable;  // [FT-8]
  return item;
}

/// What a round of the detector does with one broker.
struct JavaDetection {
  JavaFaultItem item;  ///< the fault item after the round
  bool probed = false;
  bool removed = false;  ///< the fault item was removed
};

/// [DT-4] The time from one check of a broker to the next, in ms.
inline constexpr Millis kDetectInterval = 2000;
/// What a round of the detector does with one fault item. `resolved`: the broker has a master
/// address; `alive`: it answers the probe.
constexpr JavaDetection detect_java(JavaFaultItem item, Millis now, bool resolved, bool alive) {
  JavaDetection result{item};
  if (now < item.next_check) return result;  // [DT-2]
  if (!resolved) {                           // [DT-3]
    result.item = JavaFaultItem{};
    result.removed = true;
    return result;
  }
  result.item.next_check = now + kDetectInterval;
  result.probed = true;
  if (alive) result.item.reachable = true;  // [DT-4]: a failed probe changes nothing
  return result;
}

}  // namespace sidestep::core
