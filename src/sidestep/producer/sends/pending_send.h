// The record of a send, from the call to the result. dispatcher.h shows who works on it.
#pragma once

#include <list>

#include "producer/call.h"
#include "producer/sends/attempt.h"
#include "producer/sends/entries.h"
#include "producer/sends/stage.h"
#include "protocol/requests.h"
#include "thread_key.h"

namespace sidestep::producer {

/// In bytes. Up to this size, the memory of a batched message is freed by a caller's thread: see
/// SendQueue::retired_.
inline constexpr std::size_t kSmallMessage = 1024;

/// Runs the user's selector, and returns the continuation for the producer's thread.
using SelectorTask = std::function<std::function<void()>()>;

/// Who has started a send. The caller's thread fills it in.
struct Caller {
  SendCallback callback;
  /// Passes the selector to a caller that waits for the result; null for an async send.
  std::function<void(SelectorTask)> run_selector;
  std::optional<ThreadKey> thread;  ///< set if the caller waits for the result [PR-57]
  bool blocks_when_full = false;    ///< it waits if the send queue is full
  bool is_producer_thread = false;

  bool waits_for_result() const { return thread.has_value(); }
};

/// What all attempts of a send share. prepare.h fills it in.
struct PreparedRequest {
  std::string topic;            ///< with the namespace
  protocol::SendFields fields;  ///< for a single message, without UNIQ_KEY and WAIT
  std::string body;
  std::int64_t uncompressed_size = 0;  ///< of the body, in bytes
  std::size_t size_in_batch = 0;       ///< of the whole message, in bytes
};

/// After SendQueue::push(), only the producer's thread uses it.
class PendingSend : public Call,
                    public std::enable_shared_from_this<PendingSend>,
                    public QueueEntry,
                    public DeadlineEntry,
                    public RouterEntry,
                    public WindowEntry,
                    public BatchEntry,
                    public SenderEntry {
 public:
  explicit PendingSend(Call&& call) : Call(std::move(call)) {}

  Stage stage() const { return stage_; }
  /// The only way to change the stage. Asserts that the transition is legal.
  void transition_to(Stage next);

  /// With the namespace. The request must be prepared.
  const std::string& topic() const { return request.topic; }
  Millis deadline() const { return called_at + timeout; }
  /// Whether by_key() selects its queue.
  bool has_key() const { return options.selector.target<KeySelector>() != nullptr; }
  /// The time since the call, as results give it.
  milliseconds age_at(Millis time) const { return milliseconds(time - called_at); }

  /// A send waits for at most one route query, so this ends an earlier wait.
  void begin_route_wait(const Environment& clock);
  /// Adds the time of the wait, if there is one, to the result.
  void end_route_wait(const Environment& clock);
  /// The same without the clock, which may not exist while the producer is destroyed.
  void abandon_route_wait() { waits_for_route_ = false; }
  bool waits_for_route() const { return waits_for_route_; }
  /// Returns a callback for a route query. It calls `handler(send, result)`, unless the current
  /// wait has ended.
  template <class Handler>
  auto bind_to_route_wait(Handler handler) {
    return
        [weak = weak_from_this(), id = route_wait_id_, handler = std::move(handler)](auto& found) {
          const SharedSend send = weak.lock();
          if (send && send->waits_for_route_ && send->route_wait_id_ == id) handler(*send, found);
        };
  }

  Caller caller;
  Millis called_at = 0;
  Millis timeout = 0;
  PreparedRequest request;
  SendResult result;

  // Each of these has one writer, and several readers.
  std::list<Attempt> open_attempts;   ///< Sender: more than one while it hedges
  std::uint32_t last_attempt_id = 0;  ///< Attempt
  std::int32_t key_hash = 0;  ///< Router: from by_key(); sends with equal hashes keep their order
  bool is_overtaken = false;  ///< Dispatcher: its key has moved to another queue without it
  bool is_batchable = false;  ///< Accumulator: it belongs in a window for batches
  bool is_cancelled = false;  ///< Dispatcher: the caller has cancelled it

 private:
  Stage stage_ = Stage::queued;
  bool waits_for_route_ = false;
  std::uint32_t route_wait_id_ = 0;
  Millis route_wait_began_ = 0;
};

}  // namespace sidestep::producer
