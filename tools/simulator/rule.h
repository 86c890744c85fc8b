// What decides for one producer: the public classes of a rule, or a balancer.
#pragma once

#include <cstdint>
#include <memory>

#include "send_types.h"
#include "simulator/context.h"

namespace sidestep::simulator {

/// The calls of a Send, in the simulator's time. A `slot` stands for a thread of the application,
/// and has one send at a time. A `topic` is a position in the scenario's topics.
class SimulatedRule {
 public:
  virtual ~SimulatedRule() = default;
  virtual void set_route(std::int32_t topic, const Route& route) = 0;
  virtual Step start(Micros now, std::int32_t slot, std::int32_t topic,
                     const SendOptions& options) = 0;
  virtual Step report(Micros now, std::int32_t slot, std::int32_t attempt, AttemptOutcome what,
                      std::int32_t code) = 0;
  virtual Step timer(Micros now, std::int32_t slot) = 0;
  virtual Step on_route(Micros now, std::int32_t slot,
                        std::optional<RouteQueryFailure> failure) = 0;
};

/// A time point as the rules see it, in whole ms.
inline Time rule_time(Micros now) { return detail::time_of(now / kMillisecond); }

/// Throws FaultStrategyError if the client's rule refuses its settings.
void check_rule_settings(const ClientConfig& client);
/// The rule of the context's client, for the producer with this number.
std::unique_ptr<SimulatedRule> make_rule(const SimulationContext& context, std::uint32_t producer);

}  // namespace sidestep::simulator
