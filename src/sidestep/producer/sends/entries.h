// What each class of the send path stores about a send. The entries are base classes of
// PendingSend, so that adding a send to a container allocates nothing. Only the friends of an entry
// change it.
#pragma once

#include <boost/intrusive/list_hook.hpp>
#include <boost/intrusive/set_hook.hpp>
#include <memory>

#include "producer/io/late_timer_grace.h"

namespace sidestep::producer {

class Batch;
class PendingSend;
class Window;
using SharedSend = std::shared_ptr<PendingSend>;

enum class ServiceState : std::uint8_t { not_started, running, shut_down };

using SendQueueHook = boost::intrusive::list_base_hook<boost::intrusive::tag<class SendQueue>>;

/// Written under the lock of the send queue.
class QueueEntry : public SendQueueHook {
 public:
  /// Later sends have higher numbers. 0: the queue has not admitted the send.
  std::uint64_t sequence() const { return sequence_; }
  /// The state of the producer when the queue admitted the send.
  ServiceState service() const { return service_; }

 private:
  friend class SendQueue;
  friend struct SendList;
  SharedSend self_;  ///< keeps the send alive while it is in a SendList
  std::uint64_t sequence_ = 0;
  std::size_t bytes_ = 0;  ///< what it counts against the queue's limit
  ServiceState service_ = ServiceState::running;
  bool is_refused_ = false;  ///< rejected; queued only so that its callback gets called
};

class DeadlineEntry : public boost::intrusive::set_base_hook<> {
 public:
  /// The time for which the send's timer was last set.
  Millis timer_due() const { return grace_.due(); }

 private:
  friend class DeadlineQueue;
  LateTimerGrace grace_;
};

using RouterHook = boost::intrusive::list_base_hook<boost::intrusive::tag<class Router>>;

class RouterEntry : public RouterHook {
 public:
  /// [PR-72] Whether the send waits for the end of an outage, not only for one route query.
  bool is_suspended() const { return is_suspended_; }

 private:
  friend class Router;
  bool is_suspended_ = false;
};

class WindowEntry : public boost::intrusive::list_base_hook<> {
 public:
  /// The window in which the send waits or holds a slot; null if there is none.
  Window* window() const { return window_; }

 private:
  friend class Window;
  Window* window_ = nullptr;
  Millis acquired_at_ = 0;  ///< when it got its slot; only in an ordered window
  bool has_slot_ = false;
  bool has_priority_ = false;  ///< it waits ahead of the sends without priority
};

class BatchEntry {
 public:
  /// The batch that contains the message, in the stage `batched`.
  std::shared_ptr<Batch> batch() const { return batch_.lock(); }
  /// The most messages that a batch with this one may have. It shrinks if a broker refuses a batch.
  std::size_t max_batch_members() const { return max_batch_members_; }
  /// How many copies of the message those refused batches may have stored.
  std::int32_t earlier_copies() const { return earlier_copies_; }
  /// Whether the send is a Batch made by `linger`, as opposed to a message or a user's batch.
  bool is_auto_batch() const { return is_auto_batch_; }

 private:
  friend class Batch;
  std::weak_ptr<Batch> batch_;
  std::uint32_t body_offset_ = 0;  ///< of the message's body in that of the batch
  std::uint32_t max_batch_members_ = UINT32_MAX;
  std::int32_t earlier_copies_ = 0;
  bool is_auto_batch_ = false;
};

class SenderEntry {
  friend class Sender;
  struct ActiveSend* active_ = nullptr;  ///< set in the stage `sending`
};

}  // namespace sidestep::producer
