// The border between the callers and the producer's thread. Admits sends, counts them, and hands
// their results back. Any thread may use it.
#pragma once

#include <algorithm>
#include <condition_variable>
#include <limits>
#include <mutex>

#include "producer/counters.h"
#include "producer/sends/send.h"
#include "producer/settings.h"

namespace sidestep::producer {

/// [PR-61] Some async sends, and the pace at which the brokers have stored their like.
struct Flow {
  std::size_t load = 0;  ///< of the sends that have room
  /// the load that brokers confirmed in this second, and in the one before
  std::size_t stored = 0, stored_before = 0;
  bool is_behind = false;  ///< it gets no credit for a burst

  std::size_t stored_in(std::size_t millis) const {
    return std::max(stored, stored_before) * millis / 1000;
  }
};

class Gate {
 public:
  static constexpr std::size_t kAll = std::numeric_limits<std::size_t>::max();

  explicit Gate(const Settings& settings);

  /// Sends may be sent between open() and close(). close() also ends the waits for room.
  void open();
  void close();

  struct Entry {
    bool may_be_sent = false;
    /// the caller must make the producer's thread call take(), and then call note_wake()
    bool must_wake = false;
  };
  /// Admits a send, or refuses it [PR-20]. May wait for room [PR-62].
  Entry admit(const SharedSend& send);
  /// The producer's thread was asked to call take() after the send `number` was admitted. So later
  /// callers need not ask.
  void note_wake(std::uint64_t number);
  /// Undoes admit() if the caller could not wake the producer's thread. Returns false if that
  /// thread has the send already.
  bool withdraw(Send& send);
  /// Ends a send that was not admitted, on the calling thread.
  void refuse(Send& send, SendError error);

  struct Taken {
    std::vector<SharedSend> sends;
    bool has_more = false;  ///< like Entry::must_wake
  };
  /// Gives the next admitted sends to the producer's thread.
  Taken take(std::size_t most);
  /// [PR-61] The send waits for a silent broker, so it does not delay later sends.
  void set_aside(Send& send);
  /// Gives the caller the result of a send that was taken. The send may not exist afterwards.
  void end(Send& send);
  /// [PR-53] The producer has lost the state of all sends that it has taken. end_lost() ends them.
  /// If it throws, call both again.
  void mark_lost();
  void end_lost();

  /// [PR-41] Calls `done` once every send that has begun by now has ended: at once if there is
  /// none, else on the thread that ends the last.
  void on_all_ended(std::function<void()> done);
  std::uint64_t last_number() const;
  /// The number of admitted sends without an outcome.
  std::size_t pending() const;
  Counters counters() const;
  void set_isolated(std::set<std::string> brokers);

 private:
  using SendList = std::list<SharedSend>;
  using Flushes = std::list<std::pair<std::uint64_t, std::function<void()>>>;

  /// see join_flow()
  using Flows = ByTarget<std::shared_ptr<Flow>, bool, bool, std::int32_t>::Map;

  // These need the lock.
  void join_flow(Send& send);
  /// `spare`: this many eighths of each limit must stay free.
  bool fits_limits(const Send& send, std::size_t spare) const;
  bool fits_pace(const Send& send, std::size_t spare) const;
  bool fits(const Send& send) const { return fits_limits(send, 0) && fits_pace(send, 0); }
  void advance(Millis now);
  void enter(SendList& from, Send& send, bool has_room);
  void wait_for_room(std::unique_lock<std::mutex>& lock, SendList& from, Send& send);
  void release(Send& send);
  void let_waiting_in(std::size_t spare = 1);
  void drop_load(Send& send);
  void note_stored(const Send& send);
  void count(SendResult& result);
  /// Also releases the lock, and ends the flushes that have waited for this send.
  void remove(std::unique_lock<std::mutex>& lock, Send& send);

  SendError refusal(const Send& send) const;

  const std::size_t max_count_, max_bytes_, window_, linger_, batch_size_;
  const std::string no_room_;  ///< the text of a refusal
  mutable std::mutex mutex_;
  std::condition_variable room_;
  core::ServiceState service_ = core::ServiceState::not_started;
  SendList sends_;  ///< from their admission until their callbacks have returned, by number
  SendList::iterator next_ = sends_.end();  ///< the first one that was not taken
  SendList waiting_;                        ///< their callers wait for room
  bool is_awake_ = false;                   ///< the producer's thread will call take()
  std::uint64_t last_number_ = 0;
  std::size_t bytes_ = 0;  ///< of the sends that have room; `counters_` has their number
  Flow all_;
  Flows flows_;
  Flows::iterator last_flow_ = flows_.end();  ///< of the latest send; saves a search
  Millis second_ = 0;                         ///< the current second of the clock
  Millis overloaded_in_ = -2;                 ///< the latest second with a refusal
  Flushes flushes_;  ///< each with the number of the last send that it waits for
  Counters counters_;
};

}  // namespace sidestep::producer
