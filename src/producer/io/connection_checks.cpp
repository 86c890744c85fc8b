#include "producer/io/connection_checks.h"

#include <utility>

namespace sidestep::producer {

namespace {

constexpr Millis kCheckStep = 100;
constexpr Millis kLongestCheck = 3000;
constexpr Millis kHeartbeatPatience = 1000;
constexpr Millis kOnewayTrust = 5000;  ///< how long an answer shows that oneway requests arrive

}  // namespace

struct ConnectionChecks::Check {
  std::shared_ptr<Connection> connection;
  Millis began = 0, patience = 0;
  std::uint64_t answers = 0;          ///< of the connection, when the check began
  std::uint64_t bytes_sent = 0;       ///< of the connection, at the previous step
  bool had_unsent_bytes = true;       ///< at the previous step
  std::optional<Millis> answered_at;  ///< on the second connection
  std::optional<Connections> second;  ///< has only that connection, which no send may use
  std::unique_ptr<Timer> timer;
};

ConnectionChecks::ConnectionChecks(Environment& environment, Connections& connections,
                                   const Signer& signer, const protocol::Heartbeat& heartbeat)
    : environment_(environment),
      connections_(connections),
      signer_(&signer),
      heartbeat_(protocol::to_command(heartbeat)),
      heartbeat_body_(std::make_shared<const std::string>(std::exchange(heartbeat_.body, {}))) {}

ConnectionChecks::~ConnectionChecks() = default;

void ConnectionChecks::stop() { checks_.clear(); }

bool ConnectionChecks::suspect(const std::shared_ptr<Connection>& connection, Millis since) {
  return connection->last_answered() <= since && begin(connection, kCheckStep);
}

void ConnectionChecks::send_heartbeat(const std::shared_ptr<Connection>& connection) {
  begin(connection, kHeartbeatPatience);
}

void ConnectionChecks::note_oneway(const std::shared_ptr<Connection>& connection) {
  if (connection->answers() == 0 ||
      environment_.now() - connection->last_answered() >= kOnewayTrust)
    send_heartbeat(connection);
}

/// A check replaces an earlier one that has got its answer, or that is more patient.
bool ConnectionChecks::begin(const std::shared_ptr<Connection>& connection, Millis patience) {
  if (!connection->takes_requests()) return false;
  std::unique_ptr<Check>& current = checks_[connection.get()];
  if (current && current->answers == connection->answers() &&
      (current->second || current->patience <= patience))
    return false;
  Check& check = *(current = std::make_unique<Check>());
  check.connection = connection;
  check.began = environment_.now();
  check.patience = patience;
  check.answers = connection->answers();
  ask(*connection, connections_.next_opaque(), {});
  check.timer = environment_.after(patience, [this, &check] { step(check); });
  return true;
}

void ConnectionChecks::step(Check& check) {
  const std::shared_ptr<Connection> connection = check.connection;
  const Millis now = environment_.now();
  if (!connection->is_open() || connection->answers() != check.answers ||
      now - check.began >= kLongestCheck) {
    checks_.erase(connection.get());
    return;
  }
  const std::uint64_t sent_before = std::exchange(check.bytes_sent, connection->bytes_sent());
  // New requests that leave at once are no sign of a slow link.
  const bool is_slow_link = std::exchange(check.had_unsent_bytes, connection->has_unsent_bytes()) &&
                            check.bytes_sent != sent_before;
  if (check.answered_at && now - *check.answered_at >= kCheckStep && !is_slow_link) {
    checks_.erase(connection.get());
    // Otherwise the retries could go to connections that the next steps will give up, too.
    for (const auto& [key, other] : checks_) {
      if (other->answered_at && key->answers() == other->answers) other->connection->retire();
    }
    return connection->give_up();
  }
  if (!check.second) ask_on_second_connection(check);
  check.timer = environment_.after(kCheckStep, [this, &check] { step(check); });
}

void ConnectionChecks::ask(Connection& connection, std::int32_t opaque, RequestCallbacks request) {
  heartbeat_.opaque = opaque;
  connection.send(heartbeat_, heartbeat_body_, std::move(request));
}

/// The end of the check closes the second connection, so its callbacks must not use the check after
/// an error.
void ConnectionChecks::ask_on_second_connection(Check& check) {
  check.second.emplace(environment_, Connections::Limits{}, signer_);
  check.second->encrypt(connections_.tls());
  check.second->get(check.connection->peer(), [this, &check](const ConnectionOrError& result) {
    const auto* opened = std::get_if<OpenConnection>(&result);
    if (opened == nullptr) return;
    ask(*opened->connection, connections_.next_opaque(),
        {.done = [this, &check](const ResponseOrError& reply) {
          if (std::holds_alternative<protocol::Command>(reply))
            check.answered_at = environment_.now();
        }});
  });
}

}  // namespace sidestep::producer
