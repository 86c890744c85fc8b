// The fault items of the Java releases, and how they change.
// Spec: spec/classic.md, spec/modern.md, spec/releases/fault-table.md (FT),
// spec/releases/detector.md (DT).
#pragma once

#include "choices.h"

namespace sidestep::core {

/// A latency table of `size` steps. All numbers are in ms.
struct JavaLatencyTable {
  const Millis* latency = nullptr;    ///< does not descend. Java: latencyMax
  const Millis* isolation = nullptr;  ///< Java: notAvailableDuration
  std::uint32_t size = 0;
  Millis error_latency = 0;  ///< an error counts as this latency
};

inline constexpr std::uint32_t kJavaLatencySteps = 7;
inline constexpr Millis kJavaLongLatency[kJavaLatencySteps] = {50,   100,  550,  1000,
                                                               2000, 3000, 15000};
inline constexpr Millis kJavaLongIsolation[kJavaLatencySteps] = {0,      0,      30000, 60000,
                                                                 120000, 180000, 600000};
inline constexpr Millis kJavaShortLatency[kJavaLatencySteps] = {50,   100,  550,  1800,
                                                                3000, 5000, 15000};
inline constexpr Millis kJavaShortIsolation[kJavaLatencySteps] = {0,    0,     2000, 5000,
                                                                  6000, 10000, 30000};

/// [FT-2] The latency table up to 5.1.3.
inline constexpr JavaLatencyTable kJavaLongLatencyTable{kJavaLongLatency, kJavaLongIsolation,
                                                        kJavaLatencySteps, 30000};
/// [FT-3] The latency table from 5.1.4 on.
inline constexpr JavaLatencyTable kJavaShortLatencyTable{kJavaShortLatency, kJavaShortIsolation,
                                                         kJavaLatencySteps, 10000};

/// [FT-1] The isolation in ms that a latency earns: that of the highest step that is not above the
/// latency, or 0.
/// Java: MQFaultStrategy.computeNotAvailableDuration.
constexpr Millis isolation_for(JavaLatencyTable latency_table, Millis latency) {
  for (std::uint32_t k = latency_table.size; k > 0; --k) {
    if (latency >= latency_table.latency[k - 1]) return latency_table.isolation[k - 1];
  }
  return 0;
}

/// What a Java release knows about the health of one broker.
/// Java: LatencyFaultToleranceImpl.FaultItem.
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

/// [FT-9] [FT-10] Whether the broker of this fault item is available at `now`.
/// Java: LatencyFaultTolerance.isAvailable.
constexpr bool available(const JavaFaultItem& item, Millis now, Availability availability) {
  // [FT-10] Defect of 5.1.4: a broker that gets no message is never found reachable again.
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
  // [FT-4] An error counts as a fixed latency, however quickly it came.
  const Millis isolation =
      isolation_for(latency_table, update.isolation ? latency_table.error_latency : update.latency);
  item.present = true;
  item.latency = update.latency;
  if (kind == UpdateKind::overwrite) {  // [FT-6]: a quick success ends an isolation
    item.isolated_until = update.now + isolation;
    return item;
  }
  // [FT-7] An isolation only grows, so a late answer to an older attempt can't end it.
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
