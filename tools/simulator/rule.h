// What decides for one producer: the core's executor, or a rival. Both take the core's events, and
// return its outcomes.
#pragma once

#include <cstdint>
#include <memory>

#include "core/event.h"
#include "simulator/context.h"

namespace sidestep::simulator {

class SimulatedRule {
 public:
  virtual ~SimulatedRule() = default;
  /// Executes an event at `now`.
  virtual core::Outcome step(Time now, const core::Event& event) = 0;
};

/// The rule of the context's client, for the producer with this number.
std::unique_ptr<SimulatedRule> make_rule(const SimulationContext& context, std::uint32_t producer);

}  // namespace sidestep::simulator
