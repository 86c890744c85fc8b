#include "producer/io/connection_probes.h"

#include <utility>

namespace sidestep::producer {

namespace {

constexpr Millis kProbeStep = 100;
constexpr Millis kMaxProbe = 3000;
constexpr Millis kHeartbeatTimeout = 1000;
constexpr Millis kOnewayProbeInterval =
    5000;  ///< how long a response shows that oneway requests arrive

}  // namespace

struct ConnectionProbes::Probe {
  std::shared_ptr<Connection> connection;
  Millis began = 0, timeout = 0;
  std::uint64_t responses = 0;         ///< of the connection, when the probe began
  std::uint64_t bytes_sent = 0;        ///< of the connection, at the previous step
  bool had_unsent_bytes = true;        ///< at the previous step
  std::optional<Millis> responded_at;  ///< on the second connection
  std::optional<Connections> second;   ///< has only that connection, which no send may use
  std::unique_ptr<Timer> timer;
};

ConnectionProbes::ConnectionProbes(Environment& environment, Connections& connections,
                                   const Signer& signer, const protocol::Heartbeat& heartbeat)
    : environment_(environment),
      connections_(connections),
      signer_(&signer),
      heartbeat_(protocol::to_command(heartbeat)),
      heartbeat_body_(std::make_shared<const std::string>(std::exchange(heartbeat_.body, {}))) {}

ConnectionProbes::~ConnectionProbes() = default;

void ConnectionProbes::stop() { probes_.clear(); }

bool ConnectionProbes::suspect(const std::shared_ptr<Connection>& connection, Millis since) {
  return connection->last_response_at() <= since && begin(connection, kProbeStep);
}

void ConnectionProbes::send_heartbeat(const std::shared_ptr<Connection>& connection) {
  begin(connection, kHeartbeatTimeout);
}

void ConnectionProbes::on_oneway(const std::shared_ptr<Connection>& connection) {
  if (connection->responses() == 0 ||
      environment_.now() - connection->last_response_at() >= kOnewayProbeInterval)
    send_heartbeat(connection);
}

/// A probe replaces an earlier one that has got its response, or that has a longer timeout.
bool ConnectionProbes::begin(const std::shared_ptr<Connection>& connection, Millis timeout) {
  if (!connection->takes_requests()) return false;
  std::unique_ptr<Probe>& current = probes_[connection.get()];
  if (current && current->responses == connection->responses() &&
      (current->second || current->timeout <= timeout))
    return false;
  Probe& probe = *(current = std::make_unique<Probe>());
  probe.connection = connection;
  probe.began = environment_.now();
  probe.timeout = timeout;
  probe.responses = connection->responses();
  ping(*connection, connections_.next_opaque(), {});
  probe.timer = environment_.after(timeout, [this, &probe] { step(probe); });
  return true;
}

void ConnectionProbes::step(Probe& probe) {
  const std::shared_ptr<Connection> connection = probe.connection;
  const Millis now = environment_.now();
  if (!connection->is_open() || connection->responses() != probe.responses ||
      now - probe.began >= kMaxProbe) {
    probes_.erase(connection.get());
    return;
  }
  const std::uint64_t sent_before = std::exchange(probe.bytes_sent, connection->bytes_sent());
  // New requests that leave at once are no sign of a slow link.
  const bool is_slow_link = std::exchange(probe.had_unsent_bytes, connection->has_unsent_bytes()) &&
                            probe.bytes_sent != sent_before;
  if (probe.responded_at && now - *probe.responded_at >= kProbeStep && !is_slow_link) {
    probes_.erase(connection.get());
    // Otherwise the retries could go to connections that the next steps will give up, too.
    for (const auto& [key, other] : probes_) {
      if (other->responded_at && key->responses() == other->responses) other->connection->drain();
    }
    return connection->abandon();
  }
  if (!probe.second) ping_on_second_connection(probe);
  probe.timer = environment_.after(kProbeStep, [this, &probe] { step(probe); });
}

void ConnectionProbes::ping(Connection& connection, std::int32_t opaque, RequestCallbacks request) {
  heartbeat_.opaque = opaque;
  connection.send(heartbeat_, heartbeat_body_, std::move(request));
}

/// The end of the probe closes the second connection, so its callbacks must not use the probe after
/// an error.
void ConnectionProbes::ping_on_second_connection(Probe& probe) {
  probe.second.emplace(environment_, Connections::Limits{}, signer_);
  probe.second->encrypt(connections_.tls());
  probe.second->get(probe.connection->peer(), [this, &probe](const ConnectionOrError& result) {
    const auto* opened = std::get_if<OpenConnection>(&result);
    if (opened == nullptr) return;
    ping(*opened->connection, connections_.next_opaque(),
         {.done = [this, &probe](const ResponseOrError& reply) {
           if (std::holds_alternative<protocol::Command>(reply))
             probe.responded_at = environment_.now();
         }});
  });
}

}  // namespace sidestep::producer
