#include "pool.h"

#include <algorithm>
#include <list>
#include <utility>

namespace sidestep::client {

Pool::Pool(Context& context, Ping ping)
    : context_(context),
      group_{.context = context,
             .ping = std::move(ping),
             .hand_over = [this](const Endpoint& endpoint,
                                 Connection::Ptr next) { current_[endpoint] = std::move(next); },
             .on_loss = [this](const Endpoint& lost) { doubt_siblings(lost); }} {}

Connection& Pool::to(const Endpoint& endpoint) {
  if (const auto known = current_.find(endpoint); known != current_.end()) {
    if (Connection::Ptr renewed = known->second->renew()) known->second = std::move(renewed);
    return *known->second;
  }
  // A closed connection stays for a while, because it knows how to open the next one.
  std::erase_if(current_, [this](const auto& entry) {
    return entry.second->was_closed_before(context_.now() - Connection::kMaxIdle);
  });
  const bool needs_ping = std::ranges::any_of(current_, [&](const auto& entry) {
    return entry.first.is_sibling_of(endpoint) && entry.second->is_in_doubt();
  });
  const Connection::Ptr opened = Connection::open(
      group_, endpoint, needs_ping ? Connection::Phase::awaiting_ping : Connection::Phase::ready);
  current_.emplace(endpoint, opened);
  return *opened;
}

/// Takes the first connection that can send the batch at once, or else the least busy one.
Connection& Pool::for_batch(Endpoint endpoint, std::size_t response_bytes) {
  constexpr int kMaxChannels = 8;
  Connection* least_busy = nullptr;
  for (int channel = 1; channel <= kMaxChannels; ++channel) {
    endpoint.batch_channel = channel;
    Connection& connection = to(endpoint);
    // A proxy that refuses further connections may still serve the open ones.
    if (least_busy && connection.phase() == Connection::Phase::closed) break;
    const std::size_t expected = connection.expected_bytes();
    if (expected == 0 || expected + response_bytes <= kProxyBuffer) return connection;
    if (!least_busy || expected < least_busy->expected_bytes()) least_busy = &connection;
  }
  return *least_busy;
}

bool Pool::has_old_broker(const Endpoint& endpoint) const {
  // Otherwise a send would spin at an old broker that closes each connection after the ping.
  constexpr Duration kMemoryAfterClose = 100ms;
  const auto known = current_.find(endpoint);
  return known != current_.end() && known->second->has_old_broker() &&
         !known->second->is_at_former_address() &&
         !known->second->was_closed_before(context_.now() - kMemoryAfterClose);
}

/// [PR-73] A proxy that stops closes its connections one by one, and each would cost a retry.
void Pool::doubt_siblings(const Endpoint& lost) {
  for (const auto& [endpoint, connection] : current_) {
    if (endpoint.is_sibling_of(lost)) connection->doubt();
  }
}

awaitable<void> Pool::send_to_all(const protocol::Command& request, Time deadline) {
  Mailbox mailbox(context_.network);
  std::list<Exchange> exchanges;
  for (const auto& [endpoint, connection] : current_) {
    if (!connection->is_established()) continue;
    Exchange& exchange = exchanges.emplace_back(mailbox, /*tag=*/0);
    connection->send(exchange, context_.encoder.head(request, connection->next_opaque()));
  }
  std::size_t open = exchanges.size();
  while (open > 0) {
    const Event event = co_await mailbox.receive(deadline);
    if (event.kind == Event::deadline) break;
    if (event.what != AttemptOutcome::written) --open;
  }
}

void Pool::close() {
  for (const auto& [endpoint, connection] : current_)
    connection->close("the producer has shut down");
}

}  // namespace sidestep::client
