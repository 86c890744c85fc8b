// The brokers of a simulation, and what the name server says about them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "simulator/broker.h"
#include "strategy_types.h"

namespace sidestep::simulator {

class SimulatedCluster {
 public:
  /// `scenario` must outlive this object.
  SimulatedCluster(const Scenario& scenario, std::uint64_t seed);

  SimulatedBroker& broker(std::int32_t number) {
    return brokers_[static_cast<std::size_t>(number)];
  }
  const SimulatedBroker& broker(std::int32_t number) const {
    return brokers_[static_cast<std::size_t>(number)];
  }
  std::int32_t size() const { return static_cast<std::int32_t>(brokers_.size()); }
  /// A topic's route; nullopt: no broker has the topic, so the name server does not know it.
  std::optional<Route> route(Micros now, std::int32_t topic) const;
  /// The topic of a new message. A topic is drawn in proportion to the number of its brokers.
  std::int32_t draw_topic(support::Random& random) const {
    return topics_.back() == 0 ? 0 : random.of(topics_);
  }

 private:
  std::vector<SimulatedBroker> brokers_;
  std::vector<std::int32_t> topics_;  ///< each topic once for each of its brokers, ascending
};

}  // namespace sidestep::simulator
