// The client of a simulation: a rule or a rival, and its settings.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/event.h"
#include "core/rule.h"

namespace sidestep::simulator {

struct ClientConfig {
  std::string name;
  std::string rule;  ///< a rule of the core, or a rival
  core::Settings settings;
  std::optional<std::int64_t> timeout;  ///< ms; absent: as in the scenario
  std::optional<std::int32_t> retries;  ///< absent: as in the scenario
  std::int64_t cap = -1;  ///< the longest time of an attempt in ms; -1: the rule's default
  std::optional<bool> close_on_timeout;  ///< absent: as in the rule
  bool operator==(const ClientConfig&) const = default;

  /// nullptr for a rival.
  const core::Rule* rules() const { return core::find_rule(rule); }
  bool java() const { return rules() != nullptr && !rules()->strict(); }
  /// Whether the timeout of a sync attempt closes the connection to its broker. Java:
  /// clientCloseSocketIfTimeout.
  bool closes_on_timeout() const;
};

/// `name`: a rival such as `kafka`, or what support::parse_rule() takes. Throws FormError.
ClientConfig client_named(const std::string& name);

/// Reads a JSON array of clients. Throws FormError naming the offending part.
std::vector<ClientConfig> read_clients(std::string_view text);
/// The same from a file. An error starts with the file's name.
std::vector<ClientConfig> load_clients(const std::string& file);

}  // namespace sidestep::simulator
