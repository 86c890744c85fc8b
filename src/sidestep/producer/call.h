// One call of a send function, and the callback for its result.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "message.h"
#include "result.h"

namespace sidestep::producer {

struct Call {
  Message message{};  ///< unless `as_batch`
  std::vector<Message> batch_messages{};
  bool as_batch = false;
  core::Mode mode = core::Mode::sync;
  SendOptions options{};

  std::span<const Message> messages() const {
    return as_batch ? std::span(batch_messages) : std::span(&message, 1);
  }
  std::vector<Message> take_messages() {
    if (!as_batch) batch_messages.push_back(std::move(message));
    return std::move(batch_messages);
  }
};

/// Called exactly once.
using SendCallback = std::function<void(SendResult&&)>;

}  // namespace sidestep::producer
