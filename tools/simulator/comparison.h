// Clients compared over many scenarios, with the oracle and with the Java client.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "simulator/runner.h"

namespace sidestep::simulator {

/// The clients that each comparison needs.
inline constexpr const char* kOracle = "oracle";
/// Java with sendLatencyFaultEnable off, which is the default, and on.
inline constexpr std::array kJavaClients{"modern-off", "modern"};
/// A smaller difference of failed or duplicated messages is noise, in percentage points.
inline constexpr double kNoise = 0.3;

/// A scenario in which a client is worse than one of kJavaClients, by over kNoise.
struct Loss {
  const NamedScenario* scenario;
  const char* java;
  double points;  ///< the difference, in % of the messages
};

/// How one client did. Each scenario has the same weight.
struct ClientScore {
  std::string client;
  /// The client's mean time divided by the oracle's, as a geometric mean. With threads: the
  /// oracle's throughput divided by the client's.
  double time = 1;
  double failed_percent = 0, stored_twice_percent = 0;
  std::vector<Loss> more_failures{};  ///< the worst first
  /// The duplicates beyond those of Java, less the sends that only Java fails. The worst first.
  std::vector<Loss> needless_duplicates{};
  /// The median of Summary::queues_differ, over the scenarios without faults and with a load of up
  /// to 60 %. nullopt: there are none.
  std::optional<double> queues_differ{};
};

/// Adds kJavaClients and kOracle to the clients that lack them.
std::vector<ClientConfig> with_baselines(std::vector<ClientConfig> clients);

/// A score for each client; its losses point into `results`. `results` must not be empty, and
/// its clients must be with_baselines().
std::vector<ClientScore> compare(const std::vector<ScenarioRuns>& results);

}  // namespace sidestep::simulator
