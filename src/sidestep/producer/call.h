// One call of a send function, and the callback for its result.
#pragma once

#include <functional>
#include <vector>

#include "message.h"
#include "result.h"

namespace sidestep::producer {

struct Call {
  std::vector<Message> messages;  ///< one message, or the messages of a batch
  bool as_batch = false;
  core::Mode mode = core::Mode::sync;
  SendOptions options{};
};

/// Called exactly once.
using SendCallback = std::function<void(SendResult&&)>;

}  // namespace sidestep::producer
