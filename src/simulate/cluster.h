// The brokers of a simulation, and what the name server says about them.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/event.h"
#include "simulate/broker.h"

namespace sidestep::simulate {

class SimulatedCluster {
 public:
  /// `scenario` must outlive this object.
  SimulatedCluster(const Scenario& scenario, std::uint64_t seed);

  SimulatedBroker& broker(std::int32_t number) { return brokers_[static_cast<std::size_t>(number)]; }
  const SimulatedBroker& broker(std::int32_t number) const { return brokers_[static_cast<std::size_t>(number)]; }
  std::int32_t size() const { return static_cast<std::int32_t>(brokers_.size()); }
  /// The topic's route; nullopt: no broker has the topic, so the name server does not know it.
  std::optional<core::RouteData> route(Time now) const;

 private:
  std::vector<SimulatedBroker> brokers_;
};

}  // namespace sidestep::simulate
