// A layer: limits the sends in flight, so that a burst waits in the producer [PR-55]. In a socket
// or in a broker's queue, the wait would cause busy responses, hedges and duplicates.
#pragma once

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
  using ByName = std::map<std::string, Window>;

  const std::size_t max_sends, max_bytes = SIZE_MAX;  ///< a window is full once it reaches either
  ByName in_use{};
};

/// A place in a window, or in the line before it. The destructor gives it up.
class Slot : public ListHook {
 public:
  Slot(Windows& windows, std::string name, std::size_t bytes, Mailbox& mailbox)
      : windows_(windows),
        window_(windows.in_use.try_emplace(std::move(name)).first),
        bytes_(bytes),
        mailbox_(mailbox) {
    if (has_room() && window().woken == 0 && window().waiting.empty()) {
      occupy();
      state_ = entered;
    } else {
      window().waiting.push_back(*this);
    }
  }

  Slot(Slot&&) = delete;
  ~Slot() {
    unlink();
    if (state_ == woken) --window().woken;
    if (state_ != waiting) {
      --window().sends;
      window().bytes -= bytes_;
    }
    wake_waiting();
    if (window().sends == 0) windows_.in_use.erase(window_);
  }

  bool has_entered() const { return state_ == entered; }

  /// Waits for the send's turn, the deadline or a cancellation.
  awaitable<void> wait(Time deadline) {
    while (state_ == waiting) {
      const Event event = co_await mailbox_.receive(deadline);
      if (event.kind == Event::deadline || event.kind == Event::cancelled) break;
    }
    if (state_ != woken) co_return;
    state_ = entered;
    if (--window().woken == 0) wake_waiting();
  }

 private:
  Windows::Window& window() const { return window_->second; }
  bool has_room() const {
    return window().sends < windows_.max_sends && window().bytes < windows_.max_bytes;
  }

  void occupy() {
    ++window().sends;
    window().bytes += bytes_;
  }

  void wake_waiting() {
    for (; has_room() && !window().waiting.empty(); window().waiting.pop_front()) {
      Slot& next = window().waiting.front();
      next.occupy();
      next.state_ = woken;
      ++window().woken;
      next.mailbox_.post({Event::ready});
    }
  }

  Windows& windows_;
  Windows::ByName::iterator window_;
  std::size_t bytes_;
  Mailbox& mailbox_;
  enum : std::uint8_t { waiting, woken, entered } state_ = waiting;
};

}  // namespace sidestep::producer
