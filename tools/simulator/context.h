// What the producers of a simulation share.
#pragma once

#include <cstdint>

#include "simulate/client.h"
#include "simulate/cluster.h"
#include "simulate/scenario.h"
#include "simulate/statistics.h"
#include "simulate/task_queue.h"
#include "simulate/timeline.h"

namespace sidestep::simulate {

/// The context must outlive every object that gets it.
struct SimulationContext {
  const Scenario& scenario;  ///< with the timeout and the retries of the client, if the client has its own
  const ClientConfig& client;
  std::uint64_t seed;
  Timeline troubles{scenario};  ///< of the producers
  TaskQueue tasks{};
  SimulatedCluster cluster{scenario, seed};
  Statistics statistics{scenario};
};

}  // namespace sidestep::simulate
