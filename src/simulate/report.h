// Results as a table for people, and as CSV for other tools.
#pragma once

#include <ostream>
#include <string>
#include <vector>

#include "simulate/client.h"
#include "simulate/scenario.h"
#include "simulate/statistics.h"

namespace sidestep::simulate {

/// A scenario played by one client.
struct SimulationRun {
  std::string scenario;  ///< the name of the scenario
  Scenario played;
  ClientConfig client;
  std::vector<SecondStats> seconds;
};

/// The clients of one scenario side by side.
std::string table(const std::vector<SimulationRun>& runs);

/// A line for each run.
void write_summaries(std::ostream& out, const std::vector<SimulationRun>& runs);
/// A line for each second of each run. All runs have columns for as many brokers as the largest scenario.
void write_seconds(std::ostream& out, const std::vector<SimulationRun>& runs);

}  // namespace sidestep::simulate
