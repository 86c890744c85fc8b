// The centre of the producer. The rule chooses every queue, retry and deadline, and the client
// carries out its steps. Start reading at Client::send() in client.cpp.
#pragma once

#include "producer/centre/routes.h"

namespace sidestep::producer {

/// Use it on the network's executor.
class Client {
 public:
  /// `client_id` names this producer in RocketMQ's tools.
  Client(Context& context, Rule& rule, const std::vector<Address>& name_servers,
         std::string client_id);

  /// One send, from its validation to its result, which has no messages or ids yet. To cancel the
  /// send, cancel its mailbox.
  awaitable<SendResult> send(const Submission& submission, Mailbox& mailbox);

  /// Returns what is known about a topic, whose name must be valid.
  std::shared_ptr<Topic> use_topic(std::string_view name) { return routes_.use(name); }
  /// For callers that choose a queue themselves: waits until the topic has queues, or returns why
  /// it has none. Only with `is_patient` does it wait for more than one query.
  awaitable<std::optional<SendError>> find_queues(Topic& topic, Mailbox& mailbox, Time deadline,
                                                  bool is_patient);

  /// Unregisters from the brokers, and closes all connections. No send may be in progress.
  awaitable<void> close();

 private:
  class Attempts;

  Context& context_;
  Rule& rule_;
  const std::string client_id_;
  Routes routes_;
  Connections brokers_;
};

/// The error of a send that was cancelled.
SendError cancelled_error(bool may_be_stored = false);

}  // namespace sidestep::producer
