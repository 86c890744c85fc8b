// The connections to the brokers, or those to the name servers: one for each endpoint.
#pragma once

#include <list>

#include "connection.h"

namespace sidestep::producer {

class Pool {
 public:
  Pool(Context& context, Probe probe) : context_(context), probe_(std::move(probe)) {}

  /// [PR-3] The connection for a new request, which is opened on first use.
  Connection& to(const Endpoint& endpoint) {
    if (const auto known = current_.find(endpoint); known != current_.end())
      return *(known->second = known->second->latest().renew());
    std::erase_if(current_, [this](const auto& entry) {
      return entry.second->latest().was_closed_before(context_.now() - Connection::kMaxIdle);
    });
    return *(current_[endpoint] = Connection::open(context_, probe_, endpoint, false));
  }

  /// Sends `request` on each connection, and waits for the responses until the deadline.
  awaitable<void> send_to_all(const protocol::Command& request, Time deadline) {
    const auto encode = [&](std::int32_t opaque) { return context_.encoder.head(request, opaque); };
    Mailbox mailbox(context_.network);
    std::list<Exchange> exchanges;
    for (const auto& [endpoint, known] : current_) {
      Connection& connection = known->latest();
      if (connection.is_ready()) connection.send(exchanges.emplace_back(mailbox, 0), encode);
    }
    for (std::size_t open = exchanges.size(); open > 0;) {
      const Event event = co_await mailbox.receive(deadline);
      if (event.kind == Event::deadline) break;
      if (event.what != AttemptOutcome::written) --open;
    }
  }

  void close() {
    for (const auto& [endpoint, known] : current_)
      known->latest().close("the producer has shut down");
  }

 private:
  Context& context_;
  const Probe probe_;
  std::map<Endpoint, Connection::Self> current_;
};

}  // namespace sidestep::producer
