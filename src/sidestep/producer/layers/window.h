// A layer: limits the sends in flight, so that a burst waits in the producer [PR-55]. In a socket
// or in a broker's queue, the wait would cause busy responses, hedges and duplicates.
#pragma once

#include <map>

#include "producer/centre/mailbox.h"

namespace sidestep::producer {

class Slot;

/// Any number of windows of the same size. Sends enter a window in order.
struct Windows {
  struct Window {
    std::size_t sends = 0, bytes = 0;  ///< of the slots that have entered, or were woken to do so
    std::size_t woken = 0;             ///< no new send may overtake them
    IntrusiveList<Slot> waiting;
  };
  using ByName = std::map<std::string, Window, std::less<>>;

  const std::size_t max_sends, max_bytes;  ///< a window is full once it reaches either
  ByName in_use{};
};

/// A place in a window, or in the line before it. The destructor gives it up.
class Slot : public ListHook {
 public:
  Slot(Windows& windows, std::string name, std::size_t bytes, Mailbox& mailbox);
  Slot(Slot&&) = delete;
  ~Slot();

  bool has_entered() const { return state_ == entered; }
  /// Waits for the send's turn, the deadline or a cancellation.
  awaitable<void> wait(Time deadline);

 private:
  Windows::Window& window() const { return window_->second; }
  bool has_room() const;
  void occupy();
  void wake_waiting();

  Windows& windows_;
  Windows::ByName::iterator window_;
  std::size_t bytes_;
  Mailbox& mailbox_;
  enum : std::uint8_t { waiting, woken, entered } state_ = waiting;
};

}  // namespace sidestep::producer
