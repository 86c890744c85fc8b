// The client of a simulation: a rule or a balancer, and its settings.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/common/outcomes.h"

namespace sidestep::simulator {

/// The settings of the public classes, in ms. Unlike there, isolation is on by default.
struct RuleSettings {
  bool send_latency_fault_enable = true;
  std::optional<std::vector<std::int64_t>> latency_max{}, not_available_duration{};
  std::int32_t tolerance = core::kDefaultTolerance;
  bool operator==(const RuleSettings&) const = default;
};

struct ClientConfig {
  std::string name;
  std::string rule;  ///< classic, modern, strict, or a balancer
  RuleSettings settings;
  std::optional<std::int64_t> timeout;   ///< ms; absent: as in the scenario
  std::optional<std::int32_t> retries;   ///< absent: as in the scenario
  std::int64_t attempt_timeout = 0;      ///< ms; 0: the rule's default
  std::optional<bool> close_on_timeout;  ///< absent: as in the rule
  bool operator==(const ClientConfig&) const = default;

  bool java() const { return rule == "classic" || rule == "modern"; }
  bool balancer() const;
  /// Whether the timeout of a sync attempt closes the connection to its broker. Java:
  /// clientCloseSocketIfTimeout.
  bool closes_on_timeout() const { return close_on_timeout.value_or(rule == "modern"); }
};

/// `name`: a rule or a balancer. `classic-off` and `modern-off` disable isolation. Throws
/// InvalidInput.
ClientConfig client_named(const std::string& name);

/// A line that says so if the client has sendLatencyFaultEnable on. Otherwise empty.
std::string isolation_note(const ClientConfig& client);

/// Reads a JSON array of clients. Throws InvalidInput naming the offending part.
std::vector<ClientConfig> read_clients(std::string_view text);
/// The same from a file. An error starts with the file's name.
std::vector<ClientConfig> load_clients(const std::string& file);

}  // namespace sidestep::simulator
