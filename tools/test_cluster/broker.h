// A test broker that stores messages in memory.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sidestep/protocol/requests.h"
#include "sidestep/protocol/responses.h"
#include "tools/test_cluster/server.h"

namespace sidestep::test_cluster {

/// Whether the request has a message or a batch to store.
bool is_send(const protocol::Command& request);
/// The response of an overloaded broker, after `delay` ms.
Reaction busy(Millis delay = 0);

/// The default of a real broker's waitTimeMillsInSendQueue.
inline constexpr Millis kMaxQueueWait = 200;

class Broker final : public Server {
 public:
  Broker(Environment& environment, std::string name, const Address& at)
      : Server(environment, at), name_(std::move(name)) {}

  const std::string& name() const { return name_; }
  /// The stored send requests, in order. A batch is one request.
  const std::vector<protocol::SendRequest>& stored() const { return stored_; }
  std::size_t heartbeats() const { return heartbeats_; }
  std::size_t unregistrations() const { return unregistrations_; }
  /// The broker refuses other topics and queues. By default it takes all.
  void have_only(const std::string& topic, std::int32_t queues) { only_topic_ = {topic, queues}; }
  /// If `discard` is true, the broker only counts messages and does not keep them.
  void discard_messages(bool discard) { discards_ = discard; }
  /// The number of stored messages. Each message of a batch counts.
  std::size_t count() const { return count_; }
  /// The broker stores at most `rate` messages per second, one after the other. Like a real broker,
  /// it responds "busy" to a message that has waited `max_wait` ms. A rate of 0 is no limit.
  void limit(double rate, Millis max_wait = kMaxQueueWait) {
    rate_ = rate;
    max_wait_ = max_wait;
  }
  /// The broker stores and confirms each message after this delay in ms.
  void slow_down(Millis delay) { delay_ = delay; }
  /// The protocol::Command::version of its confirmations and of its responses to heartbeats.
  void set_version(std::int32_t version) { version_ = version; }

  // The queue of limit(). A function given to react() bypasses it, unless it calls these.

  /// Queues a send, or rejects it as busy.
  Reaction default_reaction(const protocol::Command& request) override;
  /// Whether a new message would wait longer than `max_wait`.
  bool is_overloaded() const;
  /// The time in ms until the queue is empty.
  Millis backlog() const;
  /// Adds the work for one message to the queue.
  void enqueue();
  /// Adds a pause of `duration` ms to the queue.
  void stall(Millis duration);

 private:
  std::optional<protocol::Command> serve(const protocol::Command& request) override;
  protocol::Command store(const protocol::Command& request);
  /// Throws Refusal.
  void require_queue(const protocol::SendRequest& message) const;
  /// When the work on a new message would begin, in ms.
  double next_start() const;

  std::string name_;
  std::optional<std::pair<std::string, std::int32_t>> only_topic_;  ///< and its number of queues
  std::vector<protocol::SendRequest> stored_;
  /// the next queue offset, by topic and queue id
  std::map<std::pair<std::string, std::int32_t>, std::int64_t> offsets_;
  std::size_t count_ = 0, heartbeats_ = 0, unregistrations_ = 0;
  bool discards_ = false;
  std::int32_t version_ = 0;
  double rate_ = 0;
  Millis max_wait_ = kMaxQueueWait, delay_ = 0;
  double idle_at_ = 0;  ///< when the broker has stored all messages that have arrived, in ms
};

}  // namespace sidestep::test_cluster
