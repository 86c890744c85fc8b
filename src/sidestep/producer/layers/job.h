// One call of a send function, on its way through the layers.
#pragma once

#include "producer/call.h"
#include "producer/centre/context.h"

namespace sidestep::producer {

/// [PR-55] [PR-62] How long a layer may hold a send back that has this much time left. The rest is
/// for the attempts.
constexpr Duration max_wait(Duration left) { return left / 3 * 2; }

struct Job : ListHook {
  Job(Call&& given, Callback<SendResult>&& end)
      : call(std::move(given)), callback(std::move(end)) {}

  Call call;
  Callback<SendResult> callback;
  std::size_t bytes = 0;     ///< that the send holds [PR-61]
  std::uint64_t number = 0;  ///< counts the sends in call order
  Time expires_at{};         ///< in a batch: its wait_limit()
  /// Cancels the send, which may end inside the call. The layer that has the job sets it.
  std::function<void()> cancel;

  std::string topic;      ///< with its namespace
  Submission submission;  ///< refers to the other members

  /// A job is in the pipeline's list from its start until it has its result.
  bool is_in_progress() const { return is_linked(); }
  /// The latest time at which a layer may still pass the send on.
  Time wait_limit(Time now) const { return now + max_wait(submission.deadline() - now); }
};

using SharedJob = std::shared_ptr<Job>;

/// The error of a send that has reached its wait_limit(). `part` names the responsible setting.
inline SendError expired_error(const char* part, const char* cause) {
  return {SendErrorKind::expired_unsent, 0, part,
          std::string("the send timed out before its first attempt, because ") + cause};
}

}  // namespace sidestep::producer
