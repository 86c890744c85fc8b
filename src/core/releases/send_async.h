// The send loop of the Java releases: an async send from the hand-over to the callback.
// Spec: spec/releases/send-loop.md (SL-37 .. SL-46).
#pragma once

#include "send.h"

namespace sidestep::core {

constexpr void JavaSend::observed_async(ObservationKind what, std::int32_t code) {
  // the hand-over has succeeded, or can't fail
  const bool hand_over_done = state.handed || choices.dispatch == Dispatch::deferred;
  switch (what) {
    case ObservationKind::answer: return answered_async(code);
    case ObservationKind::broker_error:  // [SL-37]: unlike a sync send, it retries no code
      return fail_without_retry(what, code, Ending::broker_error, code);
    case ObservationKind::undecodable:  // [SL-37]
      fail_without_retry(what, code, Ending::unchecked, 0);
      return set_fault(FaultKind::null);
    case ObservationKind::connect_refused:
    case ObservationKind::connect_timed_out:
    case ObservationKind::name_not_resolved:
    case ObservationKind::no_time:
      if (hand_over_done) return failed_async(what);
      return dispatch_failed(what);
    case ObservationKind::flow_control:
      if (hand_over_done || choices.own_limit != OwnLimit::dispatch) return failed_async(what);
      return dispatch_failed(what);
    case ObservationKind::no_address:
    case ObservationKind::bad_argument:
    case ObservationKind::interrupted:
    case ObservationKind::cancelled:
      state.pending_broker = kNoBroker;
      if (state.in_callback) return end_with_raw_error(what, code);
      return observed_in_call(what, code);
    default: return failed_async(what);
  }
}

constexpr void JavaSend::answered_async(std::int32_t code) {
  update_for_hand_over();
  state.in_callback = true;
  add_update(ObservationKind::answer, code, async_latency());
  end(Ending::answered, code);
}

constexpr void JavaSend::fail_without_retry(ObservationKind what, std::int32_t code, Ending ending,
                                            std::int32_t end_code) {
  update_for_hand_over();
  state.in_callback = true;
  add_update(what, code, async_latency());
  end(ending, end_code);
}

constexpr void JavaSend::failed_async(ObservationKind what) {
  update_for_hand_over();
  state.in_callback = true;
  add_update(what, 0, async_latency());
  // [SL-45] The client is overloaded itself, so another broker would not help.
  if (what == ObservationKind::flow_control && choices.own_limit == OwnLimit::final)
    return end(Ending::client_error, -1);
  if (what != ObservationKind::no_time || choices.dispatch != Dispatch::deferred)
    return retry_or_end(Ending::client_error, -1);
  if (!choices.double_callback) return end(Ending::client_error, -1);  // [SL-44]
  // Defect: the failure is handled twice, and the callback is called for each.
  ++state.tries;
  ++state.callbacks;
  add_update(what, 0, now - state.attempt_started);
  retry_or_end(Ending::client_error, -1);
}

constexpr void JavaSend::dispatch_failed(ObservationKind what) {
  const bool connect = is_connect_failure(what);
  const Ending ending = connect ? Ending::remoting_error : Ending::call_timeout;
  const std::int32_t code = connect ? java_error_code(what) : 0;
  if (choices.dispatch == Dispatch::caught) {  // [SL-41]
    state.in_callback = true;
    add_update(what, 0, now - state.attempt_started);
    return retry_or_end(ending, code);
  }
  if (!state.in_callback) {  // [SL-40]
    state.pending_broker = kNoBroker;
    return observed_in_call(what == ObservationKind::no_time ? ObservationKind::flow_control : what,
                            0);
  }
  if (!connect) return end(ending, code);  // [SL-42]
  // Defect: this isolates the broker of the attempt before, not the one that did not connect.
  action.updates.add({state.previous, kPreviousBrokerLatency, true, true});
  state.attempt_started = now;  // the next retry gets the same time again
  retry_or_end(ending, code);
}

constexpr void JavaSend::retry_or_end(Ending ending, std::int32_t code) noexcept {
  ++state.tries;
  // [SL-38] Old releases give a retry no time at all; later ones give it the rest of the limit.
  const Millis remaining =
      choices.retry_time == RetryTime::zero ? 0 : state.limit - (now - state.attempt_started);
  const bool in_time = choices.retry_time != RetryTime::positive || remaining > 0;  // [SL-39]
  if (state.tries > state.request.retries || !in_time) {
    update_for_hand_over();
    return end(ending, code);
  }
  state.limit = remaining;
  // [SL-46] A send to a named queue has no publish info, and 4.0.0 selects from it anyway.
  if (state.request.explicit_queue && !choices.retry_without_info)
    return end_without_callback(FaultKind::null);
  select();
}

}  // namespace sidestep::core
