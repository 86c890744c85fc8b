#include "simulate/client.h"

#include "check/json/json_document.h"
#include "core/executor.h"
#include "simulate/scenario_form.h"

namespace sidestep::simulate {

namespace {

constexpr std::string_view kOff = "-off";

void check_client(const ClientConfig& client, const std::string& path) {
  if (core::find_revision(client.revision) == nullptr)
    reject(path + ".revision", "\"" + client.revision + "\" is no revision; see: sidestep profiles");
  core::Executor rule(client.rules(), client.settings);
  if (std::holds_alternative<core::Fault>(rule.step(core::Inspect{})))
    reject(path + ".settings.ladder", "needs as many isolations as latencies, all from 0 on, the latencies ascending");
  if (client.timeout < 1 || client.timeout > 3'600'000) reject(path + ".timeout", "must be from 1 to 3600000 ms");
  if (client.retries < 0 || client.retries > 100) reject(path + ".retries", "must be from 0 to 100");
}

std::vector<ClientConfig> read_clients(std::string_view text) {
  auto clients = Form<std::vector<ClientConfig>>::read(check::parse_document(text), "");
  for (std::size_t i = 0; i < clients.size(); ++i) check_client(clients[i], "[" + std::to_string(i) + "]");
  return clients;
}

}  // namespace

ClientConfig client_named(const std::string& name) {
  ClientConfig client;
  client.name = name;
  const bool off = name.ends_with(kOff);
  client.revision = off ? name.substr(0, name.size() - kOff.size()) : name;
  if (core::find_revision(client.revision) == nullptr) throw check::FormError(name + ": no such revision; see: sidestep profiles");
  if (!off) return client;
  client.settings.latency_switch = false;
  if (client.rules().strict()) client.settings.ladder = core::Ladder{};  // strict has no switch, but its ladder may be empty
  return client;
}

std::vector<ClientConfig> load_clients(const std::string& file) { return read_from(file, read_clients); }

}  // namespace sidestep::simulate
