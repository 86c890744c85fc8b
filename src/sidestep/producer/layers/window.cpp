#include "producer/layers/window.h"

namespace sidestep::producer {

Slot::Slot(Windows& windows, std::string name, std::size_t bytes, Mailbox& mailbox)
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

Slot::~Slot() {
  unlink();
  if (state_ == woken) --window().woken;
  if (state_ != waiting) {
    --window().sends;
    window().bytes -= bytes_;
  }
  wake_waiting();
  if (window().sends == 0) windows_.in_use.erase(window_);
}

awaitable<void> Slot::wait(Time deadline) {
  while (state_ == waiting) {
    const Event event = co_await mailbox_.receive(deadline);
    if (event.kind == Event::deadline || event.kind == Event::cancelled) break;
  }
  if (state_ != woken) co_return;
  state_ = entered;
  if (--window().woken == 0) wake_waiting();
}

bool Slot::has_room() const {
  return window().sends < windows_.max_sends && window().bytes < windows_.max_bytes;
}

void Slot::occupy() {
  ++window().sends;
  window().bytes += bytes_;
}

void Slot::wake_waiting() {
  for (; has_room() && !window().waiting.empty(); window().waiting.pop_front()) {
    Slot& next = window().waiting.front();
    next.occupy();
    next.state_ = woken;
    ++window().woken;
    next.mailbox_.post({Event::ready});
  }
}

}  // namespace sidestep::producer
