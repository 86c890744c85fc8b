// A producer under load: messages come at random moments; its rule, routes, detector and sends do the rest.
#pragma once

#include <cstdint>

#include "check/random/random.h"
#include "simulate/detector.h"
#include "simulate/routes.h"
#include "simulate/rule.h"
#include "simulate/scenario.h"
#include "simulate/sends.h"

namespace sidestep::simulate {

/// What the producers of a simulation share.
struct SimulationContext {
  const Scenario& scenario;
  const ClientConfig& client;
  std::uint64_t seed;
  TaskQueue& tasks;
  SimulatedCluster& cluster;
  Statistics& statistics;
};

class SimulatedProducer {
 public:
  /// Everything that `context` refers to must outlive this object.
  SimulatedProducer(const SimulationContext& context, std::uint32_t number);
  SimulatedProducer(const SimulatedProducer&) = delete;
  SimulatedProducer& operator=(const SimulatedProducer&) = delete;

  void run_task(Time now, const Task& task);
  std::size_t in_flight() const { return sends_.in_flight(); }

 private:
  void add_message(Time now);
  void add_refused_message(Time at, std::int32_t trouble);

  const Scenario* scenario_;
  TaskQueue* tasks_;
  std::uint32_t number_;
  check::SeededRandom random_;
  double pause_;  ///< µs from one message to the next, on average
  SimulatedRule rule_;
  SimulatedRoutes routes_;
  SimulatedDetector detector_;
  SimulatedSends sends_;
};

}  // namespace sidestep::simulate
