// One call of a send function, and the callback for its result.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "message.h"
#include "result.h"

namespace sidestep::net {

struct Cancellation;

/// Runs a function of the user, and returns what the producer's thread has to do next.
using UserWork = std::function<std::function<void()>()>;

struct Call {
  std::vector<Message> messages;  ///< one message, or the messages of a batch
  bool as_batch = false;
  core::Mode mode = core::Mode::sync;
  SendOptions options{};
  std::optional<std::string> compressed{};        ///< the compressed body, if the message is sent compressed
  std::shared_ptr<Cancellation> cancellation{};   ///< null if the user can't end the send early
  std::function<void(UserWork)> run_on_caller{};  ///< hands the selector to a caller who waits; null if nobody waits
};

/// Called exactly once.
using SendCallback = std::function<void(SendResult&&)>;

}  // namespace sidestep::net
