// The send loop. The rule chooses every queue, retry and deadline, and the sender carries out its
// steps. Start reading at Sender::send() in sender.cpp.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "attempts.h"
#include "context.h"
#include "pool.h"
#include "routes.h"
#include "rule.h"

namespace sidestep::client {

/// Use it on the network's executor.
class Sender {
 public:
  /// `client_id` names this producer in RocketMQ's tools.
  Sender(Context& context, strict::Strategy& rule, const std::vector<Address>& name_servers,
         std::string client_id);

  /// One send, from its validation to its result, which has no messages or ids yet.
  /// Java: sendDefaultImpl.
  awaitable<SendResult> send(const Submission& submission, SendHandle& handle);

  /// Unregisters from the brokers, and closes all connections. No send may be in progress.
  awaitable<void> close();

  Routes& routes() { return routes_; }

 private:
  strict::Send make_rule(const Submission& submission, Topic& topic, const Attempts& attempts,
                         Time now);
  bool can_try_others(const Submission& submission, const Topic& topic) const;
  std::optional<Step> report(const Event& event, const Topic& topic, Attempts& attempts,
                             strict::Send& rule) const;

  Context& context_;
  strict::Strategy& rule_;
  const std::string client_id_;
  Routes routes_;
  Pool brokers_;
};

}  // namespace sidestep::client
