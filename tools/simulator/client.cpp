#include "simulator/client.h"

#include <algorithm>

#include "simulator/balancers.h"
#include "simulator/rule.h"
#include "simulator/scenario_json.h"
#include "support/text.h"
#include "util/json_document.h"

namespace sidestep::simulator {

namespace {

/// `java_names`: how Java's rules can be named here. A file has a setting instead of "-off".
void check_rule_name(const ClientConfig& client, const std::string& path,
                     const std::string& java_names) {
  if (client.java() || client.balancer() || client.rule == "strict") return;
  reject(path,
         "no such rule; use " + java_names + ", strict, " + support::join(balancer_names(), ", "));
}

void check_settings(const ClientConfig& client, const std::string& path) {
  const RuleSettings& settings = client.settings;
  if (settings == RuleSettings{}) return;
  if (client.balancer()) reject(path, "a balancer has no settings");
  if (!client.java() && settings != RuleSettings{.tolerance = settings.tolerance})
    reject(path, "strict has only the setting tolerance");
  if (client.java() && settings.tolerance != core::kDefaultTolerance)
    reject(path + ".tolerance", "is a setting of strict only");
  try {
    check_rule_settings(client);
  } catch (const FaultStrategyError& error) {
    throw InvalidInput(path + "." + error.what());
  }
}

void check_client(const ClientConfig& client, const std::string& path) {
  check_rule_name(client, path + ".rule", "classic, modern");
  check_settings(client, path + ".settings");
  if (client.attempt_timeout < 0 || client.attempt_timeout > 3'600'000)
    reject(path + ".attempt_timeout", "must be from 0 to 3600000 ms");
  if (client.attempt_timeout != 0 && client.rule == "classic")
    reject(path + ".attempt_timeout", "is not supported by classic; remove it");
  if (client.timeout && (*client.timeout < 1 || *client.timeout > 3'600'000))
    reject(path + ".timeout", "must be from 1 to 3600000 ms");
  if (client.retries && (*client.retries < 0 || *client.retries > 100))
    reject(path + ".retries", "must be from 0 to 100");
}

}  // namespace

bool ClientConfig::balancer() const { return std::ranges::count(balancer_names(), rule) > 0; }

ClientConfig client_named(const std::string& name) {
  ClientConfig client;
  client.name = name;
  client.rule = name;
  if (name == "classic-off" || name == "modern-off") {
    client.rule = name.substr(0, name.find('-'));
    client.settings.send_latency_fault_enable = false;
  }
  check_rule_name(client, name, "classic, classic-off, modern, modern-off");
  return client;
}

std::string isolation_note(const ClientConfig& client) {
  if (!client.java() || !client.settings.send_latency_fault_enable) return "";
  return client.name + ": sendLatencyFaultEnable is on (Java's default: off)\n";
}

std::vector<ClientConfig> read_clients(std::string_view text) {
  auto clients = JsonCodec<std::vector<ClientConfig>>::read(util::parse_document(text), "");
  for (std::size_t i = 0; i < clients.size(); ++i)
    check_client(clients[i], "[" + std::to_string(i) + "]");
  return clients;
}

std::vector<ClientConfig> load_clients(const std::string& file) {
  return read_from(file, read_clients);
}

}  // namespace sidestep::simulator
