// The detector of one producer: probes the brokers that the rule names.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "simulate/context.h"
#include "simulate/routes.h"
#include "simulate/rule.h"

namespace sidestep::simulate {

class SimulatedDetector {
 public:
  /// All arguments must outlive this object.
  SimulatedDetector(SimulationContext& context, const SimulatedRoutes& routes, SimulatedRule& rule, std::uint32_t producer);

  /// Makes a round, and schedules the next one.
  void run_round(Time now);
  void end_probe(Time now, std::int32_t broker, core::What what);

 private:
  void probe(Time now, const std::string& name);
  /// The brokers that answer a Java release's probe.
  std::vector<std::string> alive(Time now) const;

  bool strict_;
  Time cap_;  ///< how long a probe waits
  TaskQueue* tasks_;
  const SimulatedCluster* cluster_;
  const SimulatedRoutes* routes_;
  SimulatedRule* rule_;
  std::uint32_t producer_;
  std::vector<Time> probed_at_;  ///< by broker: when its latest probe started
};

}  // namespace sidestep::simulate
