// The one bounded queue between the callers and the producer's thread [PR-61]. A send is in it from
// its call until its callback has returned. Any thread may use the queue.
#pragma once

#include <array>
#include <boost/intrusive/list.hpp>
#include <condition_variable>
#include <limits>
#include <mutex>

#include "producer/monitor/failure_tracker.h"
#include "producer/sends/pending_send.h"
#include "producer/settings.h"

namespace sidestep::producer {

/// A list that owns its sends, and allocates nothing.
struct SendList : boost::intrusive::list<PendingSend, boost::intrusive::base_hook<SendQueueHook>> {
  ~SendList() {
    while (!empty()) drop_first();
  }
  void adopt(const SharedSend& send) {
    send->self_ = send;
    push_back(*send);
  }
  void take_from(SendList& other, PendingSend& send) {
    splice(end(), other, other.iterator_to(send));
  }
  /// Removes the send, and passes its ownership to the caller.
  SharedSend release(PendingSend& send) {
    erase(iterator_to(send));
    return std::move(send.self_);
  }
  void drop_first() { release(front()); }
};

/// Invariant: an async send is admitted only within the limits on count and bytes, or into an empty
/// queue.
class SendQueue {
 public:
  static constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();

  using Post = std::function<void(std::function<void()>)>;

  /// `wake` must make the producer's thread call take() soon. It runs under the queue's lock.
  /// `post` runs work on that thread later, which rethrows the exception of a callback [PR-119].
  SendQueue(const Settings& settings, std::function<void()> wake, Post post);

  /// Sends are accepted between open() and close(). close() also wakes blocked callers.
  void open();
  void close();

  /// Adds a send, or refuses it if the queue is full [PR-20]. The caller may wait first [PR-62].
  void push(const SharedSend& send);
  /// Ends a send that is not in the queue, on the calling thread, which gets the callback's
  /// exception.
  void refuse(PendingSend& send, SendError error);
  /// [PR-20] Whether this thread is completing a refused send, inside the call that began it.
  static bool is_refusing();
  /// Gives the next new sends to the producer's thread. Wakes that thread again if more are left.
  std::vector<SharedSend> take(std::size_t max_count);
  /// Gives the caller the result of a send that was taken. The send may not exist afterwards.
  void complete(PendingSend& send) { complete(std::array{&send}); }
  /// The same for the members of a batch, without locking for each.
  void complete(std::span<PendingSend* const> sends);

  /// [PR-41] Calls `done` once every send that has begun by now has ended: at once if there is
  /// none, else on the thread that ends the last.
  void on_all_ended(std::function<void()> done);
  bool is_over_half_full() const;
  std::uint64_t last_sequence() const;
  std::size_t pending() const;
  Counters counters() const;
  /// See FailureTracker::update().
  std::vector<LogRecord> summarize_failures(Millis now, bool is_final);

 private:
  /// Each flush has the sequence number of the last send that it waits for.
  using Flushes = std::list<std::pair<std::uint64_t, std::function<void()>>>;

  static std::size_t measure(PendingSend& send);

  // These functions need the lock.
  /// `spare`: the number of additional slots that must be free.
  bool fits(const PendingSend& send, std::size_t spare = 0) const;
  void admit(SendList& from, PendingSend& send);
  void block_until_admitted(std::unique_lock<std::mutex>& lock, SendList& from, PendingSend& send);
  void admit_blocked(std::size_t spare = 0);
  SendError refusal_error(bool is_too_large) const;
  void count(const PendingSend& send);

  const std::size_t max_count_, max_bytes_;
  const std::string queue_full_message_;
  const std::function<void()> wake_;
  const Post post_;
  mutable std::mutex mutex_;
  std::condition_variable admitted_;
  ServiceState service_ = ServiceState::not_started;
  SendList sends_;                          ///< by sequence number
  SendList::iterator next_ = sends_.end();  ///< the first send that was not taken
  SendList blocked_;                        ///< their callers wait until these sends fit
  /// Small members of completed batches. Callers allocated them, so freeing them on the producer's
  /// thread would contend for the allocator's lock. Instead each push() frees one, which keeps the
  /// number of records within its earlier peak. Empty whenever `sends_` is.
  SendList retired_;
  std::uint64_t last_sequence_ = 0;
  std::size_t bytes_ = 0;          ///< of the accepted sends; `counters_` has their number
  std::size_t refused_bytes_ = 0;  ///< of the refused sends that wait for their callbacks
  Flushes flushes_;
  Counters counters_;
  FailureTracker failures_;
};

}  // namespace sidestep::producer
