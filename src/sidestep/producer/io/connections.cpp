#include "producer/io/connections.h"

#include <functional>
#include <limits>

#include "protocol/codes.h"

namespace sidestep::producer {

Connections::Connections(Environment& environment, Limits limits, const Signer* signer)
    : environment_(environment), limits_(limits), signer_(signer) {}

Connections::~Connections() { close_all(); }

void Connections::get(const Address& to, std::function<void(ConnectionOrError)> done) {
  if (const auto open = find(to)) return done(OpenConnection{open, false});
  // A connection that takes no requests closes itself when none is pending.
  if (const auto old = open_.extract(to)) draining_.push_back(old.mapped());
  std::erase_if(refused_until_,
                [now = environment_.now()](const auto& entry) { return entry.second <= now; });
  if (refused_until_.contains(to))
    return environment_.post([done = std::move(done)] { done(IoError::refused); });
  PendingConnect& waiting = connecting_[to];
  waiting.waiters.push_back(std::move(done));
  if (waiting.connecting) return;
  waiting.connecting = environment_.connect(
      to, tls_, limits_.connect, [this, to](auto result) { connected(to, std::move(result)); });
}

std::shared_ptr<Connection> Connections::find(const Address& to) const {
  const auto found = open_.find(to);
  return found != open_.end() && found->second->takes_requests() ? found->second : nullptr;
}

void Connections::connected(const Address& to,
                            std::variant<IoError, std::unique_ptr<Stream>> result) {
  const auto node = connecting_.extract(to);
  const IoError* error = std::get_if<IoError>(&result);
  log(to, error ? producer::text(*error) : "connected");
  if (error) {
    if (*error == IoError::refused)
      refused_until_[to] = environment_.now() + limits_.reconnect_back_off;
    for (const auto& waiter : node.mapped().waiters) waiter(*error);
    return;
  }
  const auto connection = std::make_shared<Connection>(
      environment_, to, std::move(std::get<std::unique_ptr<Stream>>(result)),
      Connection::Callbacks{std::bind_front(&Connections::on_close, this),
                            std::bind_front(&Connections::on_request, this), signer_,
                            tls_ != nullptr, true});
  open_[to] = connection;
  connection->start();
  for (const auto& waiter : node.mapped().waiters) waiter(OpenConnection{connection, true});
}

std::int32_t Connections::next_opaque() {
  opaque_ = opaque_ == std::numeric_limits<std::int32_t>::max() ? 1 : opaque_ + 1;
  return opaque_;
}

void Connections::drain(const Address& to) {
  refused_until_.erase(to);
  if (const auto found = open_.find(to); found != open_.end()) found->second->drain();
}

void Connections::close_idle() {
  for (const auto& [address, connection] : std::map(open_)) {  // closing changes `open_`
    if (connection->pending() == 0 && environment_.now() - connection->last_used() >= limits_.idle)
      connection->close();
  }
}

void Connections::close_all() {
  const auto connecting = std::exchange(connecting_, {});
  for (const auto& [address, waiting] : connecting) {
    for (const auto& waiter : waiting.waiters) waiter(IoError::closed);
  }
  std::vector<std::shared_ptr<Connection>> all = draining_;
  for (const auto& [address, connection] : open_) all.push_back(connection);
  for (const auto& connection : all) connection->close();
}

std::vector<Address> Connections::open_addresses() const {
  std::vector<Address> addresses;
  for (const auto& [address, connection] : open_) {
    if (connection->takes_requests()) addresses.push_back(address);
  }
  return addresses;
}

std::size_t Connections::pending() const {
  std::size_t count = 0;
  for (const auto& [address, connection] : open_) count += connection->pending();
  for (const auto& connection : draining_) count += connection->pending();
  for (const auto& [address, waiting] : connecting_) count += waiting.waiters.size();
  return count;
}

/// [PR-10] Servers also send requests meant for transactional producers and for consumers.
/// Response: not supported.
void Connections::on_request(Connection& connection, const protocol::Command& request) {
  if (request.oneway) return;
  protocol::Command response;
  response.form = request.form;
  response.code = protocol::to_int(protocol::ResponseCode::request_code_not_supported);
  response.opaque = request.opaque;
  response.response = true;
  response.remark = "this producer does not support requests from servers";
  connection.respond(response);
}

void Connections::on_close(Connection& connection) {
  log(connection.peer(), "disconnected", connection.close_reason());
  const auto found = open_.find(connection.peer());
  if (found != open_.end() && found->second.get() == &connection) open_.erase(found);
  std::erase_if(draining_, [&](const auto& each) { return each.get() == &connection; });
}

void Connections::log(const Address& peer, const char* event, const std::string& reason) const {
  if (!log_) return;
  const std::string address = text(peer);
  log_({.level = LogLevel::debug,
        .text = event + (": " + address) + (reason.empty() ? "" : ": " + reason),
        .address = address});
}

}  // namespace sidestep::producer
