// What one producer knows of the topics' routes and of the brokers' addresses, and when it asks the
// name server.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "simulator/context.h"
#include "simulator/rule.h"

namespace sidestep::simulator {

inline constexpr Micros kPollInterval = 30 * kSecond;

/// A `topic` is a position in the scenario's topics.
class SimulatedRoutes {
 public:
  /// All arguments must outlive this object.
  SimulatedRoutes(SimulationContext& context, SimulatedRule& rule, std::uint32_t producer);

  /// The producer knows the routes from the start, and asks again at `first_poll`.
  void start(Micros first_poll);
  /// Asks the name server now, and again after kPollInterval. False: no broker has the topic,
  /// and the known route and addresses stay.
  bool query_route(Micros now, std::int32_t topic);
  /// Makes a route query that was scheduled. Ignores it if another one was scheduled since then.
  void poll(Micros now, std::int32_t topic, std::uint32_t generation);
  /// Schedules an early route query, at least a second after the previous one.
  void refresh(Micros now, std::int32_t topic);

  /// The address under which the producer knows the broker; nullopt: none.
  std::optional<std::int32_t> address(std::int32_t broker) const {
    return addresses_[static_cast<std::size_t>(broker)];
  }

 private:
  struct RouteQueries {
    Micros asked_at = 0;
    std::uint32_t generation = 0;  ///< of the route query that was scheduled last
  };

  RouteQueries& route_queries(std::int32_t topic) {
    return route_queries_[static_cast<std::size_t>(topic)];
  }
  void schedule(Micros at, std::int32_t topic);

  TaskQueue* tasks_;
  const SimulatedCluster* cluster_;
  SimulatedRule* rule_;
  std::uint32_t producer_;
  std::vector<std::optional<std::int32_t>> addresses_;
  std::vector<RouteQueries> route_queries_;  ///< by topic
};

}  // namespace sidestep::simulator
