// Clients compared over many scenarios, with the oracle and with the default of the Java client.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "simulator/play.h"

namespace sidestep::simulator {

/// The clients that each comparison needs.
inline constexpr const char* kOracle = "oracle";
inline constexpr const char* kJavaDefault = "modern-off";
/// A smaller difference of failed messages is noise, in percentage points.
inline constexpr double kNoise = 0.3;

/// A scenario in which a client fails more messages than kJavaDefault, by over kNoise.
struct Loss {
  const NamedScenario* scenario;
  double failed_percent, java_failed_percent;
};

/// How one client did. Each scenario has the same weight.
struct Standing {
  std::string client;
  /// The client's mean time divided by the oracle's, as a geometric mean. With threads: the
  /// oracle's throughput divided by the client's.
  double time = 1;
  double failed_percent = 0, stored_twice_percent = 0;
  std::vector<Loss> losses{};  ///< the worst first
  /// The median of Summary::queues_differ, over the scenarios without trouble and with a load of up
  /// to 60 %. nullopt: there are none.
  std::optional<double> queues_differ{};
};

/// Adds kJavaDefault and kOracle to the clients that lack them.
std::vector<ClientConfig> with_baselines(std::vector<ClientConfig> clients);

/// A standing for each client; its losses point into `played`. `played` must not be empty, and its
/// clients must be with_baselines().
std::vector<Standing> compare(const std::vector<PlayedScenario>& played);

}  // namespace sidestep::simulator
