// The send loop of the Java releases: an async send from the hand-over to the callback. Spec: spec/releases/send-loop.md (SL-37 .. SL-46).
#pragma once

#include "send.h"

namespace sidestep::core {

constexpr void JavaSend::observed_async(What what, std::int32_t code) {
  const bool hand_over_done = state.handed || choices.dispatch == Dispatch::deferred;  // the hand-over has succeeded, or can't fail
  switch (what) {
    case What::answer: return answered_async(code);
    case What::broker_error: return fail_without_retry(what, code, Ending::broker_error, code);  // [SL-37]
    case What::undecodable:                                                                      // [SL-37]
      fail_without_retry(what, code, Ending::unchecked, 0);
      return set_fault(FaultKind::null);
    case What::connect_refused:
    case What::connect_timed_out:
    case What::name_not_resolved:
    case What::no_time:
      if (hand_over_done) return failed_async(what);
      return dispatch_failed(what);
    case What::flow_control:
      if (hand_over_done || choices.own_limit != OwnLimit::dispatch) return failed_async(what);
      return dispatch_failed(what);
    case What::no_address:
    case What::bad_argument:
    case What::interrupted:
    case What::cancelled:
      state.unbooked_broker = kNoBroker;
      if (state.in_callback) return end_with_raw_error(what, code);
      return observed_in_call(what, code);
    default: return failed_async(what);
  }
}

constexpr void JavaSend::answered_async(std::int32_t code) {
  book_hand_over();
  state.in_callback = true;
  book(What::answer, code, now - (choices.late_latency ? state.sent : state.attempt_started));  // [SL-52]
  end(Ending::answered, code);
}

constexpr void JavaSend::fail_without_retry(What what, std::int32_t code, Ending ending, std::int32_t end_code) {
  book_hand_over();
  state.in_callback = true;
  book(what, code, now - (choices.late_latency ? state.sent : state.attempt_started));
  end(ending, end_code);
}

constexpr void JavaSend::failed_async(What what) {
  book_hand_over();
  state.in_callback = true;
  book(what, 0, now - (choices.late_latency ? state.sent : state.attempt_started));
  if (what == What::flow_control && choices.own_limit == OwnLimit::final) return end(Ending::client_error, -1);  // [SL-45]
  if (what != What::no_time || choices.dispatch != Dispatch::deferred) return retry_or_end(Ending::client_error, -1);
  if (!choices.double_callback) return end(Ending::client_error, -1);  // [SL-44]
  ++state.tries;
  ++state.callbacks;
  book(what, 0, now - state.attempt_started);
  retry_or_end(Ending::client_error, -1);
}

constexpr void JavaSend::dispatch_failed(What what) {
  const bool connect = is_connect_failure(what);
  const Ending ending = connect ? Ending::remoting_error : Ending::call_timeout;
  const std::int32_t code = connect ? java_error_code(what) : 0;
  if (choices.dispatch == Dispatch::caught) {  // [SL-41]
    state.in_callback = true;
    book(what, 0, now - state.attempt_started);
    return retry_or_end(ending, code);
  }
  if (!state.in_callback) {  // [SL-40]
    state.unbooked_broker = kNoBroker;
    return observed_in_call(what == What::no_time ? What::flow_control : what, 0);
  }
  if (!connect) return end(ending, code);  // [SL-42]
  action.bookings.add({state.previous, kPreviousBrokerLatency, true, true});
  state.attempt_started = now;  // the next retry gets the same time again
  retry_or_end(ending, code);
}

constexpr void JavaSend::retry_or_end(Ending ending, std::int32_t code) noexcept {
  ++state.tries;
  const Millis remaining = choices.retry_time == RetryTime::zero ? 0 : state.limit - (now - state.attempt_started);  // [SL-38]
  const bool in_time = choices.retry_time != RetryTime::positive || remaining > 0;                                   // [SL-39]
  if (state.tries > state.request.retries || !in_time) {
    book_hand_over();
    return end(ending, code);
  }
  state.limit = remaining;
  if (state.request.explicit_queue && !choices.retry_without_info) return end_without_callback(FaultKind::null);  // [SL-46]
  select();
}

}  // namespace sidestep::core
