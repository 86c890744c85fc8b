// One call of a send function, on its way through the layers.
#pragma once

#include "producer/call.h"
#include "producer/centre/context.h"

namespace sidestep::producer {

using SharedMailbox = std::shared_ptr<Mailbox>;

struct Job : ListHook {
  Job(Call&& given, Callback<SendResult>&& end)
      : call(std::move(given)), callback(std::move(end)) {}

  Call call;
  Callback<SendResult> callback;
  std::size_t bytes = 0;     ///< that the send holds [PR-61]
  std::uint64_t number = 0;  ///< counts the sends in call order
  SharedMailbox mailbox;     ///< once the send is admitted

  std::string topic;       ///< with its namespace
  std::string compressed;  ///< the body, if compressing has made it smaller
  Submission submission;   ///< refers to the other members

  /// [PR-55] The latest time at which a layer may still pass the send on. The rest of its time is
  /// for the attempts.
  Time wait_limit(Time now) const { return now + (submission.deadline() - now) / 3 * 2; }
};

/// The error of a send that has reached its wait_limit(). `part` names the responsible setting.
inline SendError expired_error(const char* part, const char* cause) {
  return {SendErrorKind::expired_unsent, 0, part,
          std::string("the send timed out before its first attempt, because ") + cause};
}

}  // namespace sidestep::producer
