// Results as tables for people, and as CSV for other tools.
#pragma once

#include <ostream>
#include <string>
#include <vector>

#include "simulator/comparison.h"
#include "simulator/runner.h"

namespace sidestep::simulator {

/// What happens in a scenario, and its clients side by side.
std::string scenario_report(const ScenarioRuns& results);
/// A line for each client, and then the losses of the first client. `scores` must not be empty.
std::string comparison_report(const std::vector<ClientScore>& scores);

/// A line for each run.
void write_summaries(std::ostream& out, const std::vector<ScenarioRuns>& all);
/// A line for each second of each run. All runs have columns for as many brokers as the largest
/// scenario.
void write_seconds(std::ostream& out, const std::vector<ScenarioRuns>& all);

}  // namespace sidestep::simulator
