// What the send loops of classic_send.h and modern_send.h have in common: the variables of Java's
// sendDefaultImpl, and how the result of an attempt changes them. Spec: spec/send.md.
#pragma once

#include "common/codes.h"
#include "common/outcomes.h"

namespace sidestep::core::java {

/// The code of a Java exception that has none of its own.
inline constexpr std::int32_t kNoCode = -1;

/// Whether sendKernelImpl throws MQClientException.
[[nodiscard]] constexpr bool is_client_exception(AttemptOutcome what) {
  return what == AttemptOutcome::no_address || what == AttemptOutcome::bad_argument;
}

/// [SL-29] Whether the send ends at once and without an update of the fault table.
[[nodiscard]] constexpr bool is_uncaught(AttemptOutcome what) {
  return what == AttemptOutcome::undecodable || what == AttemptOutcome::cancelled;
}

/// Whether sendKernelImpl throws RemotingException, MQClientException or MQBrokerException.
[[nodiscard]] constexpr bool is_failure(AttemptOutcome what) {
  return what != AttemptOutcome::response && what != AttemptOutcome::written &&
         what != AttemptOutcome::interrupted && !is_uncaught(what);
}

/// [SL-30] The response codes after which both rules retry.
[[nodiscard]] constexpr bool is_always_retried(std::int32_t code) {
  return code == kSystemError || code == kServiceNotAvailable || code == kNoPermission ||
         code == kTopicNotExist || code == kNoBuyerId || code == kNotInCurrentUnit;
}

/// [SL-32] The code that the caller gets for a failure.
[[nodiscard]] constexpr std::int32_t error_code(AttemptOutcome what, std::int32_t response_code) {
  if (what == AttemptOutcome::broker_error) return response_code;
  if (connect_failed(what)) return kClientConnectFailed;
  if (what == AttemptOutcome::timed_out) return kClientTimeout;
  return is_client_exception(what) ? kClientBrokerNotExist : kNoCode;
}

/// How a send ends if an attempt has neither failed nor brought a store status.
[[nodiscard]] constexpr SendOutcome outcome_without_response(AttemptOutcome what) {
  switch (what) {
    case AttemptOutcome::written: return SendOutcome::written;
    case AttemptOutcome::interrupted: return SendOutcome::interrupted;
    case AttemptOutcome::cancelled: return SendOutcome::cancelled;
    default: return SendOutcome::unchecked;
  }
}

/// What the transport reports about an attempt.
struct AttemptReport {
  AttemptOutcome what = AttemptOutcome::response;
  std::int32_t code = 0;  ///< the store status of a response, or the code of a broker error
};

/// The variables of sendDefaultImpl that last from one attempt to the next.
struct SendLoop {
  // The caller sets these.
  Millis begin_timestamp_first = 0;  ///< when the user called send(); 0 <= ms < kTimeEnd
  Millis timeout = 3000;             ///< 0 <= ms < kTimeEnd
  std::int32_t retry_times_when_send_failed = 2;  ///< 0 or more
  bool retry_another_broker_when_not_store_ok = false;
  bool oneway = false;

  // The latest attempt.
  std::int64_t times = 0;  ///< its number, counted from 1
  Queue mq{};
  Millis begin_timestamp_prev = 0;
  Millis attempt_timeout = 0;  ///< in ms from begin_timestamp_prev

  // What the caller gets if no other attempt follows.
  SendOutcome outcome = SendOutcome::client_error;
  std::int32_t code = kNoCode;
  bool is_final = false;  ///< no attempt follows, even if retries are left

  bool operator==(const SendLoop&) const = default;
};

/// [SL-20] The highest number of attempts.
[[nodiscard]] constexpr std::int64_t times_total(const SendLoop& loop) {
  return loop.oneway ? 1 : std::int64_t{1} + loop.retry_times_when_send_failed;
}
/// Whether no attempt can follow the latest one.
[[nodiscard]] constexpr bool is_over(const SendLoop& loop) {
  return loop.is_final || loop.times >= times_total(loop);
}

/// Sets what the caller gets if no other attempt follows.
[[nodiscard]] constexpr SendLoop with_result(SendLoop loop, SendOutcome outcome, std::int32_t code,
                                             bool is_final) {
  loop.outcome = outcome;
  loop.code = code;
  loop.is_final = is_final;
  return loop;
}

/// [SL-36] An error does not replace a store status, because a broker has the message.
[[nodiscard]] constexpr SendLoop with_error(SendLoop loop, SendOutcome outcome, std::int32_t code,
                                            bool is_final) {
  if (loop.outcome != SendOutcome::stored) return with_result(loop, outcome, code, is_final);
  loop.is_final = is_final;
  return loop;
}

/// Counts an attempt at `mq`, which starts now and may take `limit` ms.
[[nodiscard]] constexpr SendLoop begin_attempt(SendLoop loop, Queue mq, Millis limit, Millis now) {
  ++loop.times;
  loop.mq = mq;
  loop.begin_timestamp_prev = now;
  loop.attempt_timeout = limit;
  return loop;
}

/// [SL-30] [SL-36] `retryable`: whether the rule retries after a broker error with this code.
[[nodiscard]] constexpr SendLoop end_attempt(SendLoop loop, AttemptOutcome what, std::int32_t code,
                                             bool retryable) {
  if (what == AttemptOutcome::response)
    return with_result(loop, SendOutcome::stored, code,
                       code == kSuccess || !loop.retry_another_broker_when_not_store_ok);
  if (!is_failure(what))
    return with_result(loop, outcome_without_response(what), 0, /*is_final=*/true);
  if (what == AttemptOutcome::broker_error && !retryable)
    return with_error(loop, SendOutcome::broker_error, code, /*is_final=*/true);
  return with_error(loop, SendOutcome::client_error, error_code(what, code), /*is_final=*/false);
}

/// [SL-12] A send to a named queue bypasses the loop, so its caller gets the error unwrapped.
[[nodiscard]] constexpr SendLoop end_only_attempt(SendLoop loop, AttemptOutcome what,
                                                  std::int32_t code) {
  if (what == AttemptOutcome::flow_control)
    return with_result(loop, SendOutcome::call_timeout, 0, /*is_final=*/true);
  if (is_client_exception(what))
    return with_result(loop, SendOutcome::client_error, kNoCode, /*is_final=*/true);
  if (is_failure(what) && what != AttemptOutcome::broker_error)
    return with_result(loop, SendOutcome::remoting_error, error_code(what, code),
                       /*is_final=*/true);
  loop = end_attempt(loop, what, code, /*retryable=*/false);
  loop.is_final = true;
  return loop;
}

}  // namespace sidestep::core::java
