// What one producer knows of the topic's route and of the brokers' addresses, and when it asks the name server.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "simulate/cluster.h"
#include "simulate/rule.h"
#include "simulate/task_queue.h"

namespace sidestep::simulate {

inline constexpr Time kPollInterval = 30 * kSecond;

class SimulatedRoutes {
 public:
  /// All arguments must outlive this object.
  SimulatedRoutes(TaskQueue& tasks, const SimulatedCluster& cluster, SimulatedRule& rule, std::uint32_t producer);

  /// The producer knows the route from the start, and asks again at `first_poll`.
  void start(Time first_poll);
  /// Asks the name server now, and again after kPollInterval. If no broker has the topic, the known addresses stay.
  std::optional<core::RouteData> look_up(Time now);
  /// Makes a look-up that was scheduled. Ignores it if another one was scheduled since then.
  void poll(Time now, std::uint32_t generation);
  /// Schedules an early look-up, at least a second after the previous one.
  void refresh(Time now);

  /// The address under which the producer knows the broker; nullopt: none.
  std::optional<std::int32_t> address(std::int32_t broker) const { return addresses_[static_cast<std::size_t>(broker)]; }
  /// The brokers with an address.
  std::vector<std::string> resolved() const;

 private:
  void schedule(Time at);

  TaskQueue* tasks_;
  const SimulatedCluster* cluster_;
  SimulatedRule* rule_;
  std::uint32_t producer_;
  std::vector<std::optional<std::int32_t>> addresses_;
  Time asked_at_ = 0;
  std::uint32_t generation_ = 0;
};

}  // namespace sidestep::simulate
