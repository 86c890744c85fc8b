// What the send loops of classic_send.h and modern_send.h have in common: the variables of Java's
// sendDefaultImpl, and how the result of an attempt changes them. Spec: spec/send.md.
#pragma once

#include "common/codes.h"
#include "common/outcomes.h"

namespace sidestep::core::java {

/// The code of a Java exception that has none of its own.
inline constexpr std::int32_t kNoCode = -1;

/// Whether sendKernelImpl throws MQClientException.
constexpr bool is_client_exception(AttemptOutcome what) {
  return what == AttemptOutcome::no_address || what == AttemptOutcome::bad_argument;
}

/// [SL-29] Whether the send ends at once and without an update of the fault table.
constexpr bool is_uncaught(AttemptOutcome what) {
  return what == AttemptOutcome::undecodable || what == AttemptOutcome::cancelled;
}

/// Whether sendKernelImpl throws RemotingException, MQClientException or MQBrokerException.
constexpr bool is_failure(AttemptOutcome what) {
  return what != AttemptOutcome::response && what != AttemptOutcome::written &&
         what != AttemptOutcome::interrupted && !is_uncaught(what);
}

/// [SL-30] The response codes after which both rules retry.
constexpr bool is_always_retried(std::int32_t code) {
  return code == kSystemError || code == kServiceNotAvailable || code == kNoPermission ||
         code == kTopicNotExist || code == kNoBuyerId || code == kNotInCurrentUnit;
}

/// [SL-32] The code that the caller gets for a failure.
constexpr std::int32_t error_code(AttemptOutcome what, std::int32_t response_code) {
  if (what == AttemptOutcome::broker_error) return response_code;
  if (connect_failed(what)) return kClientConnectFailed;
  if (what == AttemptOutcome::timed_out) return kClientTimeout;
  return is_client_exception(what) ? kClientBrokerNotExist : kNoCode;
}

/// How a send ends if an attempt has neither failed nor brought a store status.
constexpr SendOutcome outcome_without_response(AttemptOutcome what) {
  switch (what) {
    case AttemptOutcome::written: return SendOutcome::written;
    case AttemptOutcome::interrupted: return SendOutcome::interrupted;
    case AttemptOutcome::cancelled: return SendOutcome::cancelled;
    default: return SendOutcome::unchecked;
  }
}

struct SendLoop {
  // The caller sets these.
  Millis begin_timestamp_first = 0;               ///< when the user called send()
  Millis timeout = 3000;                          ///< 0 <= ms < kTimeEnd
  std::int32_t retry_times_when_send_failed = 2;  ///< 0 or more
  bool retry_another_broker_when_not_store_ok = false;
  bool oneway = false;

  // The latest attempt.
  std::int64_t times = 0;  ///< its number, counted from 1
  Queue mq;
  Millis begin_timestamp_prev = 0;
  Millis attempt_timeout = 0;  ///< in ms from begin_timestamp_prev

  // What the caller gets if no other attempt follows.
  SendOutcome outcome = SendOutcome::client_error;
  std::int32_t code = kNoCode;
  bool is_final = false;  ///< no attempt follows, even if retries are left

  /// [SL-20] The highest number of attempts.
  constexpr std::int64_t times_total() const {
    return oneway ? 1 : std::int64_t{1} + retry_times_when_send_failed;
  }
  constexpr bool is_over() const { return is_final || times >= times_total(); }

  constexpr void begin_attempt(Queue queue, Millis limit, Millis now) {
    ++times;
    mq = queue;
    begin_timestamp_prev = now;
    attempt_timeout = limit;
  }

  /// [SL-30] [SL-36] `retryable`: whether the rule retries after a broker error with this code.
  constexpr void end_attempt(AttemptOutcome what, std::int32_t response_code, bool retryable) {
    if (what == AttemptOutcome::response)
      set_result(SendOutcome::stored, response_code,
                 response_code == kSuccess || !retry_another_broker_when_not_store_ok);
    else if (!is_failure(what))
      set_result(outcome_without_response(what), 0, true);
    else if (what == AttemptOutcome::broker_error && !retryable)
      set_error(SendOutcome::broker_error, response_code, true);
    else
      set_error(SendOutcome::client_error, error_code(what, response_code), false);
  }

  /// [SL-12] A send to a named queue bypasses the loop, so its caller gets the error unwrapped.
  constexpr void end_only_attempt(AttemptOutcome what, std::int32_t response_code) {
    if (what == AttemptOutcome::flow_control)
      set_result(SendOutcome::call_timeout, 0, true);
    else if (is_client_exception(what))
      set_result(SendOutcome::client_error, kNoCode, true);
    else if (is_failure(what) && what != AttemptOutcome::broker_error)
      set_result(SendOutcome::remoting_error, error_code(what, response_code), true);
    else
      end_attempt(what, response_code, false);
    is_final = true;
  }

  constexpr void set_result(SendOutcome new_outcome, std::int32_t new_code, bool ends_send) {
    outcome = new_outcome;
    code = new_code;
    is_final = ends_send;
  }

  /// [SL-36] An error does not replace a store status, because a broker has the message.
  constexpr void set_error(SendOutcome new_outcome, std::int32_t new_code, bool ends_send) {
    if (outcome != SendOutcome::stored) set_result(new_outcome, new_code, ends_send);
    is_final = ends_send;
  }
};

}  // namespace sidestep::core::java
