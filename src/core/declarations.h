// The part of event.h that users of the producer need. It compiles quickly, because it only
// declares the events and outcomes.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "common/terms.h"

namespace sidestep::core {

/// A message queue: the name of its broker, and its id.
struct QueueName {
  std::string broker;
  std::int32_t id = 0;
  auto operator<=>(const QueueName&) const = default;
};

/// A latency table that the user configured for a Java release [FT-4].
struct LatencyTable {
  std::vector<std::int64_t> latency;    ///< ms, not descending
  std::vector<std::int64_t> isolation;  ///< ms, as many as latencies
  bool operator==(const LatencyTable&) const = default;
};

struct Settings;

using Event =
    std::variant<struct SetClock, struct SupplyEntropy, struct SetCursor, struct TurnSwitch,
                 struct SetRoute, struct Validate, struct Begin, struct Select, struct Observe,
                 struct Timer, struct Detect, struct Remove, struct Pick, struct Inspect>;

using Outcome = std::variant<struct Done, struct Published, struct Chosen, struct None,
                             struct Picked, struct Detected, struct RouteQuery, struct Attempt,
                             struct Finished, struct Waiting, struct Snapshot, struct Fault>;

}  // namespace sidestep::core
