// Runs one scenario, in which all producers are the same client.
#pragma once

#include <cstdint>

#include "simulator/client.h"
#include "simulator/scenario.h"
#include "simulator/statistics.h"

namespace sidestep::simulator {

/// The same arguments give the same result. Throws InvalidInput if the scenario is out of
/// range.
Statistics simulate(Scenario scenario, const ClientConfig& client, std::uint64_t seed);

}  // namespace sidestep::simulator
