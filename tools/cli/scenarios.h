// Finds the simulator's scenarios by their names. simulate_command.cpp has the definitions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "simulator/runner.h"

namespace sidestep::cli {

/// The scenarios that are compiled into the program.
std::vector<simulator::NamedScenario> all_scenarios();
/// Returns a built-in scenario, or `random-N` for the seed; nullopt if the name is unknown.
std::optional<simulator::NamedScenario> find_scenario(const std::string& name, std::uint64_t seed);

}  // namespace sidestep::cli
