// The latency tables of the Java releases: how long a latency isolates a broker. Spec:
// spec/releases/fault-table.md (FT-1 .. FT-4).
#pragma once

#include "../strict/types.h"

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
constexpr Millis duration(JavaLatencyTable latency_table, Millis latency) {
  for (std::uint32_t k = latency_table.size; k > 0; --k) {
    if (latency >= latency_table.latency[k - 1]) return latency_table.isolation[k - 1];
  }
  return 0;
}

}  // namespace sidestep::core
