// Random scenarios, so that a rule is judged on cases that nobody has tuned it for.
#pragma once

#include <cstdint>

#include "simulator/scenario.h"

namespace sidestep::simulator {

/// Generates scenario `number` of the series for `seed`. It has 2 to 16 brokers, up to three
/// faults, and perhaps a distant zone. Results are measured over 35 s.
Scenario random_scenario(std::uint64_t seed, std::uint64_t number);

}  // namespace sidestep::simulator
