// A producer under load: messages come at random moments, or from threads that wait for each send.
// Its rule, routes and sends do the rest.
#pragma once

#include <cstdint>
#include <memory>

#include "simulator/context.h"
#include "simulator/routes.h"
#include "simulator/rule.h"
#include "simulator/sends.h"
#include "support/random.h"

namespace sidestep::simulator {

class SimulatedProducer {
 public:
  SimulatedProducer(SimulationContext& context, std::uint32_t number);
  SimulatedProducer(const SimulatedProducer&) = delete;
  SimulatedProducer& operator=(const SimulatedProducer&) = delete;

  void run_task(Micros now, const Task& task);
  std::size_t in_flight() const { return sends_.in_flight(); }

 private:
  void send_message(Micros now);
  void add_message(Micros now);
  void add_refused_message(Micros at, std::int32_t fault);

  SimulationContext* context_;
  std::uint32_t number_;
  support::SeededRandom random_;
  std::int64_t peak_load_;  ///< %: the highest load, with surges
  double pause_;            ///< µs from one message to the next at this load, on average
  std::unique_ptr<SimulatedRule> rule_;
  SimulatedRoutes routes_;
  SimulatedSends sends_;
};

}  // namespace sidestep::simulator
