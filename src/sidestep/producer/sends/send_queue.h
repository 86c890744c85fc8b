// The one bounded queue between the callers and the producer's thread [PR-61]. A send is in it from
// its call until its callback has returned. Any thread may use the queue.
#pragma once

#include <boost/intrusive/list.hpp>
#include <condition_variable>
#include <limits>
#include <mutex>

#include "producer/counters.h"
#include "producer/sends/send.h"
#include "producer/settings.h"

namespace sidestep::producer {

/// A list that owns its sends, and allocates nothing.
struct SendList : boost::intrusive::list<Send, boost::intrusive::base_hook<SendQueueHook>> {
  ~SendList() {
    while (!empty()) drop_first();
  }
  void adopt(const SharedSend& send) {
    send->self = send;
    push_back(*send);
  }
  void take_from(SendList& other, Send& send) { splice(end(), other, other.iterator_to(send)); }
  /// Removes the send, and passes its ownership to the caller.
  SharedSend release(Send& send) {
    erase(iterator_to(send));
    return std::move(send.self);
  }
  void drop_first() { release(front()); }
};

class SendQueue {
 public:
  static constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();

  /// `wake` must make the producer's thread call take() soon. It runs under the queue's lock.
  SendQueue(const Settings& settings, std::function<void()> wake);

  /// Sends may be sent between open() and close(). close() also ends the waits of callers.
  void open();
  void close();

  /// Adds a send, or refuses it if the queue is full [PR-20]. The caller may wait first [PR-62].
  void push(const SharedSend& send);
  /// Ends a send that is not in the queue, on the calling thread.
  void refuse(Send& send, SendError error);
  /// Gives the next new sends to the producer's thread. Wakes that thread again if more are left.
  std::vector<SharedSend> take(std::size_t most);
  /// Gives the caller the result of a send that was taken. The send may not exist afterwards.
  void end(Send& send);

  /// [PR-41] Calls `done` once every send that has begun by now has ended: at once if there is
  /// none, else on the thread that ends the last.
  void on_all_ended(std::function<void()> done);
  bool is_over_half_full() const;
  std::uint64_t last_number() const;
  Counters counters() const;

 private:
  /// Each flush has the number of the last send that it waits for.
  using Flushes = std::list<std::pair<std::uint64_t, std::function<void()>>>;

  // These functions need the lock.
  /// `spare`: so many further places must be free.
  bool fits(const Send& send, std::size_t spare = 0) const;
  void enter(SendList& from, Send& send);
  void wait_for_room(std::unique_lock<std::mutex>& lock, SendList& from, Send& send);
  void admit_blocked(std::size_t spare = 0);
  SendError refusal(bool is_too_large) const;
  void count(const SendResult& result);

  const std::size_t max_count_, max_bytes_;
  const std::string full_text_;
  const std::function<void()> wake_;
  mutable std::mutex mutex_;
  std::condition_variable admitted_;
  ServiceState service_ = ServiceState::not_started;
  SendList sends_;                          ///< by number
  SendList::iterator next_ = sends_.end();  ///< the first send that was not taken
  SendList blocked_;                        ///< their callers wait until these sends fit
  std::uint64_t last_number_ = 0;
  std::size_t bytes_ = 0;          ///< of the accepted sends; `counters_` has their number
  std::size_t refused_bytes_ = 0;  ///< of the refused sends that wait for their callbacks
  Flushes flushes_;
  Counters counters_;
};

}  // namespace sidestep::producer
