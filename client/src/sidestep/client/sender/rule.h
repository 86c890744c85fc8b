// What the producer asks of the rule `strict` for each send [PR-56].
#pragma once

#include <algorithm>
#include <optional>

#include "request.h"
#include "sidestep/strict.h"

namespace sidestep::client {

/// [PR-71] [PR-72] Whether such a send waits for busy brokers and for its topic's queues.
inline bool retries_until_timeout(const Settings& settings, core::strict::Mode mode) {
  return mode == core::strict::Mode::async && settings.async_retries > 0;
}

/// [PR-1] [PR-70] A share of the whole timeout, even if a part of it has passed. Otherwise a send
/// that has waited would hedge too early.
inline Duration hedge_delay(const Settings& settings, const Submission& submission) {
  constexpr milliseconds kMaxAsyncDelay{1000};
  const milliseconds timeout(in_ms(submission.timeout));
  // [PR-113] A recall handle names only one copy, and nobody waits for a timed message yet.
  if (submission.is_timed()) return std::max<Duration>(timeout / 2, settings.attempt_timeout);
  if (settings.attempt_timeout > Duration::zero()) return settings.attempt_timeout;
  if (submission.mode == core::strict::Mode::async) return std::min(timeout / 3, kMaxAsyncDelay);
  return timeout / core::strict::strict_attempts(submission.mode, settings.retries);
}

/// For a send that gets what is left of the submission's timeout.
inline strict::SendParameters parameters_of(const Settings& settings, const Submission& submission,
                                            Time now) {
  const bool is_async = submission.mode == core::strict::Mode::async;
  return {.timeout = milliseconds(in_ms(clamped(submission.deadline() - now))),
          .retries = is_async ? settings.async_retries : settings.retries,
          .blocking = false,  // the producer can hedge even while its caller waits
          .attempt_timeout = milliseconds(in_ms(hedge_delay(settings, submission))),
          .queue = submission.queue,
          .oneway = submission.mode == core::strict::Mode::oneway,
          .retry_not_ok = settings.retry_not_ok,
          .queries_routes = true,
          .retry_until_timeout = retries_until_timeout(settings, submission.mode),
          .key = submission.queue ? std::nullopt : submission.key,
          .follows_route = true,
          .jitter = retries_until_timeout(settings, submission.mode)};
}

}  // namespace sidestep::client
