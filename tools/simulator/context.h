// What the producers of a simulation share.
#pragma once

#include <cstdint>

#include "simulator/client.h"
#include "simulator/cluster.h"
#include "simulator/scenario.h"
#include "simulator/statistics.h"
#include "simulator/task_queue.h"
#include "simulator/timeline.h"

namespace sidestep::simulator {

/// The context must outlive every object that gets it.
struct SimulationContext {
  /// with the timeout and the retries of the client, if the client has its own
  const Scenario& scenario;
  const ClientConfig& client;
  std::uint64_t seed;
  Timeline faults{scenario};  ///< of the producers
  TaskQueue tasks{};
  SimulatedCluster cluster{scenario, seed};
  Statistics statistics{scenario};
};

}  // namespace sidestep::simulator
