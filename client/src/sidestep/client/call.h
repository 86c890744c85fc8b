// What producer.h passes to the compiled library. Private to that header.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <vector>

#include <sidestep/core/strict/types.h>
#include "result.h"

namespace sidestep::client {

/// One call of a send function.
struct Call {
  Message message{};  ///< unless `as_batch`
  std::vector<Message> batch_messages{};
  bool as_batch = false;
  core::strict::Mode mode = core::strict::Mode::sync;
  SendOptions options{};
  bool blocks = false;  ///< the caller waits, so the send has the defaults of a blocking one

  std::span<Message> messages() {
    return as_batch ? std::span(batch_messages) : std::span(&message, 1);
  }
};

struct Cancellation;
/// [PR-48] Ends the operation that was started with `cancellation`, if it is still in progress.
void cancel(const std::shared_ptr<Cancellation>& cancellation);

/// How an operation ends. `Result` is the type of its result, if it has one.
template <class... Result>
struct Callback {
  std::function<void(Result&&...)> done;         ///< is called exactly once
  std::shared_ptr<Cancellation> cancellation{};  ///< null if the caller cannot cancel
};

}  // namespace sidestep::client
