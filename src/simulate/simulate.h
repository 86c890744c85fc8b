// Plays a scenario with producers that are all the same client.
#pragma once

#include <cstdint>
#include <vector>

#include "simulate/client.h"
#include "simulate/scenario.h"
#include "simulate/statistics.h"

namespace sidestep::simulate {

/// The same arguments give the same result. Throws check::FormError if the scenario is out of range.
std::vector<SecondStats> simulate(const Scenario& scenario, const ClientConfig& client, std::uint64_t seed);

}  // namespace sidestep::simulate
