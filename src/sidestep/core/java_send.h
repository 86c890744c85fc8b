// What the send loops of classic_send.h and modern_send.h have in common: the variables of Java's
// sendDefaultImpl, and how the result of an attempt changes them. Spec: spec/send.md.
#pragma once

#include "common/codes.h"
#include "common/terms.h"

namespace sidestep::core::java {

/// The code of a Java exception that has none of its own.
inline constexpr std::int32_t kNoCode = -1;

/// Whether sendKernelImpl throws MQClientException.
constexpr bool is_client_exception(ObservationKind what) {
  return what == ObservationKind::no_address || what == ObservationKind::bad_argument;
}

/// [SL-29] Whether the send ends at once and without an update of the fault table.
constexpr bool is_uncaught(ObservationKind what) {
  return what == ObservationKind::undecodable || what == ObservationKind::cancelled;
}

/// Whether sendKernelImpl throws RemotingException, MQClientException or MQBrokerException.
constexpr bool is_failure(ObservationKind what) {
  return what != ObservationKind::response && what != ObservationKind::handed_off &&
         what != ObservationKind::interrupted && !is_uncaught(what);
}

/// [SL-30] The response codes after which both rules retry.
constexpr bool is_always_retried(std::int32_t code) {
  return code == kSystemError || code == kServiceNotAvailable || code == kNoPermission ||
         code == kTopicNotExist || code == kNoBuyerId || code == kNotInCurrentUnit;
}

/// [SL-32] The code that the caller gets for a failure.
constexpr std::int32_t error_code(ObservationKind what, std::int32_t response_code) {
  if (what == ObservationKind::broker_error) return response_code;
  if (connect_failed(what)) return kClientConnectFailed;
  if (what == ObservationKind::silent || what == ObservationKind::no_time) return kClientTimeout;
  return is_client_exception(what) ? kClientBrokerNotExist : kNoCode;
}

/// How a send ends if an attempt has neither failed nor brought a store status.
constexpr Ending ending_without_response(ObservationKind what) {
  switch (what) {
    case ObservationKind::handed_off: return Ending::handed_over;
    case ObservationKind::interrupted: return Ending::interrupted;
    case ObservationKind::cancelled: return Ending::cancelled;
    default: return Ending::unchecked;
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
  Ending ending = Ending::client_error;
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
  constexpr void end_attempt(ObservationKind what, std::int32_t response_code, bool retryable) {
    if (what == ObservationKind::response)
      set_result(Ending::stored, response_code,
                 response_code == kSuccess || !retry_another_broker_when_not_store_ok);
    else if (!is_failure(what))
      set_result(ending_without_response(what), 0, true);
    else if (what == ObservationKind::broker_error && !retryable)
      set_error(Ending::broker_error, response_code, true);
    else
      set_error(Ending::client_error, error_code(what, response_code), false);
  }

  /// [SL-12] A send to a named queue bypasses the loop, so its caller gets the error unwrapped.
  constexpr void end_only_attempt(ObservationKind what, std::int32_t response_code) {
    if (what == ObservationKind::flow_control)
      set_result(Ending::call_timeout, 0, true);
    else if (is_client_exception(what))
      set_result(Ending::client_error, kNoCode, true);
    else if (is_failure(what) && what != ObservationKind::broker_error)
      set_result(Ending::remoting_error, error_code(what, response_code), true);
    else
      end_attempt(what, response_code, false);
    is_final = true;
  }

  constexpr void set_result(Ending new_ending, std::int32_t new_code, bool ends_send) {
    ending = new_ending;
    code = new_code;
    is_final = ends_send;
  }

  /// [SL-36] An error does not replace a store status, because a broker has the message.
  constexpr void set_error(Ending new_ending, std::int32_t new_code, bool ends_send) {
    if (ending != Ending::stored) set_result(new_ending, new_code, ends_send);
    is_final = ends_send;
  }
};

}  // namespace sidestep::core::java
