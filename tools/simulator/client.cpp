#include "simulator/client.h"

#include <algorithm>

#include "core/executor.h"
#include "simulator/rivals.h"
#include "simulator/scenario_form.h"
#include "support/json_document.h"
#include "support/rule_name.h"
#include "support/text.h"

namespace sidestep::simulator {

namespace {

bool is_rival(const std::string& name) { return std::ranges::count(rival_names(), name) > 0; }

std::string known_names() {
  return "see: sidestep list rules. The rivals are " + support::join(rival_names(), ", ");
}

void check_settings(const core::Rule& rule, const core::Settings& settings,
                    const std::string& path) {
  core::Settings of_java = settings;
  of_java.tolerance = core::kDefaultTolerance;
  if (rule.strict() && of_java != core::Settings{})
    reject(path, "strict has only the setting tolerance");
  if (!rule.strict() && of_java != settings)
    reject(path + ".tolerance", "is a setting of strict only");
  if (!std::holds_alternative<core::Fault>(core::Executor(rule, settings).step(core::Inspect{})))
    return;
  if (rule.strict()) reject(path + ".tolerance", "must be from 1 to 1000000 ms");
  reject(path + ".latency_table",
         "needs as many isolations as latencies, all from 0 on, the latencies ascending");
}

void check_client(const ClientConfig& client, const std::string& path) {
  if (client.rules() != nullptr) {
    check_settings(*client.rules(), client.settings, path + ".settings");
  } else if (!is_rival(client.rule)) {
    reject(path + ".rule", "\"" + client.rule + "\" is no rule; " + known_names());
  } else if (client.settings != core::Settings{}) {
    reject(path + ".settings", "a rival has no settings");
  }
  if (client.timeout && (*client.timeout < 1 || *client.timeout > 3'600'000))
    reject(path + ".timeout", "must be from 1 to 3600000 ms");
  if (client.retries && (*client.retries < 0 || *client.retries > 100))
    reject(path + ".retries", "must be from 0 to 100");
}

}  // namespace

/// Java closes from 4.9.1 on. That release has no row of its own, so 4.9.2 is the first one here.
bool ClientConfig::closes_on_timeout() const {
  return close_on_timeout.value_or(java() && rules() >= core::find_rule("4.9.2"));
}

ClientConfig client_named(const std::string& name) {
  ClientConfig client;
  client.name = name;
  client.rule = name;
  if (is_rival(name)) return client;
  const support::NamedRule named = support::parse_rule(name);
  client.rule = named.rule.name;
  client.settings.latency_switch = named.latency_switch;
  return client;
}

std::vector<ClientConfig> read_clients(std::string_view text) {
  auto clients = Form<std::vector<ClientConfig>>::read(support::parse_document(text), "");
  for (std::size_t i = 0; i < clients.size(); ++i)
    check_client(clients[i], "[" + std::to_string(i) + "]");
  return clients;
}

std::vector<ClientConfig> load_clients(const std::string& file) {
  return read_from(file, read_clients);
}

}  // namespace sidestep::simulator
