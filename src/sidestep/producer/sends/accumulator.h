// Decides when a send starts: after the earlier sends of a burst [PR-55], and alone or in a batch
// [PR-63]. This is the stage `waiting`.
#pragma once

#include "producer/sends/by_target.h"
#include "producer/sends/deadline_queue.h"
#include "producer/sends/window.h"

namespace sidestep::producer {

/// Invariant: a window exists only while it has sends, and its timer is set if a waiting send needs
/// only a delay to expire, not a free slot or key.
class Accumulator {
 public:
  Accumulator(const Dependencies& deps, DeadlineQueue& deadlines, StageListener& listener);

  /// Passes the send, or a batch that contains it, to StageListener::on_ready(): at once if it
  /// need not wait.
  void add(PendingSend& send);
  /// Puts former members of a batch back at the front of their window, in order.
  void requeue(std::span<const SharedSend> members);
  /// Gives the send a slot in its window, unless it has one.
  void ensure_slot(PendingSend& send);
  /// [PR-63] The sends up to this sequence number no longer wait for a fuller batch.
  void flush_up_to(std::uint64_t sequence);
  /// The topic's sends that wait or hold a slot.
  std::vector<SharedSend> sends_to(const std::string& topic);
  void on_timer(PendingSend& send);
  /// Forgets a send that ends, in any stage, and frees its slot.
  void remove(PendingSend& send);

 private:
  struct TimedWindow : Window {
    using Window::Window;
    const ByTarget<Window, std::int32_t>::Key* key = nullptr;  ///< in `windows_`
    std::unique_ptr<Timer> timer;                              ///< calls drain()
    Millis timer_due = 0;
  };
  using Windows = ByTarget<TimedWindow, std::int32_t>::Map;

  TimedWindow& window_for(const PendingSend& send);
  void enqueue(TimedWindow& window, PendingSend& send);
  /// Restores the invariant after a change of the window, which may not exist afterwards.
  void schedule(TimedWindow& window);
  /// Starts as many waiting sends as the window allows.
  void drain(TimedWindow& window);

  const Dependencies& deps_;
  DeadlineQueue& deadlines_;
  StageListener& listener_;
  const std::size_t max_batch_bytes_;
  Windows windows_;
  const Window* draining_ = nullptr;  ///< exempt from the invariant until drain() returns
  std::uint64_t flushed_up_to_ = 0;
};

}  // namespace sidestep::producer
