// The connections to the brokers, or those to the name servers: one for each endpoint.
#pragma once

#include <cstddef>
#include <map>

#include "connection.h"

namespace sidestep::client {

class Pool {
 public:
  Pool(Context& context, Ping ping);
  Pool(Pool&&) = delete;

  /// [PR-3] The connection for a new request, which is opened on first use.
  Connection& to(const Endpoint& endpoint);
  /// [PR-142] The connection for an async batch to a proxy. A few batches fill the proxy's buffer
  /// for one connection, so they have several of their own, and hold up no other request.
  Connection& for_batch(Endpoint endpoint, std::size_t response_bytes);
  /// [PR-155] Whether the endpoint's connection has found an old broker. A restart closes it.
  bool has_old_broker(const Endpoint& endpoint) const;

  /// Sends `request` on each connection, and waits for the responses until the deadline.
  awaitable<void> send_to_all(const protocol::Command& request, Time deadline);
  void close();

 private:
  void doubt_siblings(const Endpoint& lost);

  Context& context_;
  const Connection::Group group_;
  std::map<Endpoint, Connection::Ptr> current_;
};

}  // namespace sidestep::client
