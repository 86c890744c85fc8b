// Lets the user end a single send early. Private to producer.h.
#pragma once

#include <functional>
#include <memory>

namespace sidestep::net {

/// [PR-48] Whoever holds the send sets `on_cancel`, which ends the send. Only the producer's thread uses this object.
struct Cancellation {
  bool requested = false;
  std::function<void()> on_cancel{};

  void request() {
    requested = true;
    const auto callback = on_cancel;  // a copy, because the end of the send may destroy the original
    if (callback) callback();
  }
};

}  // namespace sidestep::net
