// What producer.h passes to the compiled library. Private to that header.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <vector>

#include "message.h"
#include "result.h"

namespace sidestep::producer {

/// One call of a send function.
struct Call {
  Message message{};  ///< unless `as_batch`
  std::vector<Message> batch_messages{};
  bool as_batch = false;
  core::Mode mode = core::Mode::sync;
  SendOptions options{};

  std::span<const Message> messages() const {
    return as_batch ? std::span(batch_messages) : std::span(&message, 1);
  }
  std::span<Message> messages() {
    return as_batch ? std::span(batch_messages) : std::span(&message, 1);
  }
};

/// Called exactly once.
using SendCallback = std::function<void(SendResult&&)>;

struct Cancellation;
/// [PR-48] Ends the operation that was started with `cancellation`, if it is still in progress.
void cancel(const std::shared_ptr<Cancellation>& cancellation);

}  // namespace sidestep::producer
