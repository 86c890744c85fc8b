// [PR-55] Limits the requests in flight to one target: a topic, or one of its brokers or queues.
// The other sends wait here, because in a socket their wait would count as the broker's latency.
#pragma once

#include <boost/intrusive/list.hpp>
#include <limits>
#include <unordered_set>

#include "producer/sends/pending_send.h"

namespace sidestep::producer {

/// Values of PendingSend::key_hash.
using KeySet = std::unordered_set<std::int32_t>;

/// Adds the key of a send, or those of all members if it is a batch.
void add_keys(const PendingSend& send, KeySet& keys);

/// Invariant: a send whose window() is this one either waits or holds a slot, and its bytes are
/// counted in `bytes_waiting_` or `bytes_in_flight_` accordingly.
class Window {
 public:
  struct Limits {
    std::size_t slots;
    std::size_t bytes_in_flight;
    std::size_t batch_bytes;
    bool is_ordered;  ///< each key has one request in flight at a time [PR-63]
  };

  explicit Window(const Limits& limits) : limits_(limits) {}

  bool is_ordered() const { return limits_.is_ordered; }
  bool is_empty() const { return waiting_.empty() && in_flight_.empty(); }
  bool is_full() const {
    return in_flight_.size() >= limits_.slots || bytes_in_flight_ >= limits_.bytes_in_flight;
  }
  bool has_waiting() const { return !waiting_.empty(); }
  bool has_full_batch() const { return bytes_waiting_ >= limits_.batch_bytes; }
  /// Whether a new send can get a slot without waiting.
  bool admits_at_once() const { return is_ordered() ? is_empty() : !has_waiting() && !is_full(); }
  /// From this time on, the waiting sends do not wait for a fuller batch.
  Millis linger_end() const { return linger_end_; }
  /// The earliest time at which waiting sends may start, given a free slot.
  Millis ready_at() const;
  /// The keys whose sends must wait. Only an ordered window has any.
  KeySet busy_keys() const;
  /// Appends the sends that wait or hold a slot.
  void append_sends_to(std::vector<SharedSend>& sends);

  /// Adds a waiting send: at the back, or with priority at the front.
  void enqueue(PendingSend& send, bool has_priority);
  void end_linger_by(Millis time) { linger_end_ = std::min(linger_end_, time); }
  /// Removes the first waiting send and those that can share its batch, skipping the keys in
  /// `busy`. The result is empty if it finds only such keys.
  std::vector<SharedSend> dequeue(const KeySet& busy);
  /// Also succeeds if the window is full.
  void acquire_slot(PendingSend& send, const Environment& clock);
  /// Removes a send that has ended.
  void remove(PendingSend& send);

 private:
  using List = boost::intrusive::list<PendingSend>;
  static constexpr Millis kNever = std::numeric_limits<Millis>::max();

  void prioritize(std::int32_t key_hash);
  void remove_waiting(PendingSend& send);
  void release_slot(PendingSend& send);

  const Limits limits_;
  List waiting_;
  std::size_t bytes_waiting_ = 0;  ///< their size as a batch
  Millis linger_end_ = kNever;
  List in_flight_;                   ///< the holders of slots, oldest first
  std::size_t bytes_in_flight_ = 0;  ///< of their bodies
};

}  // namespace sidestep::producer
