// The send loop of the Java releases, with their defects.
// Spec: spec/releases/send-loop.md (SL-10 .. SL-53).
#pragma once

#include "../common/codes.h"
#include "send_types.h"
#include "send_update.h"

namespace sidestep::core {

/// [SL-27] how late the timeout of an async request is noticed, in ms
inline constexpr Millis kTimeoutScanDelay = 1000;
/// [SL-42] the latency of the update for the previous broker, in ms
inline constexpr Millis kPreviousBrokerLatency = 3000;

/// [SL-30] [SL-31] Whether a sync send tries again after the error code.
constexpr bool java_retries(std::int32_t code, const SendChoices& choices) {
  switch (code) {
    case kSystemError:
    case kServiceNotAvailable:
    case kNoPermission:
    case kTopicNotExist:
    case kNoBuyerId:
    case kNotInCurrentUnit: return true;
    case kSystemBusy: return choices.retry_busy;
    case kGoAway: return choices.retry_go_away;
    default: return false;
  }
}

/// [SL-32] The code of the client error for a failed attempt.
constexpr std::int32_t java_error_code(ObservationKind what) {
  switch (what) {
    case ObservationKind::connect_refused:
    case ObservationKind::connect_timed_out:
    case ObservationKind::name_not_resolved: return kClientConnectFailed;
    case ObservationKind::silent:
    case ObservationKind::no_time: return kClientTimeout;
    case ObservationKind::no_address:
    case ObservationKind::bad_argument: return kClientBrokerNotExist;
    default: return -1;
  }
}

constexpr bool is_connect_failure(ObservationKind what) {
  return what == ObservationKind::connect_refused || what == ObservationKind::connect_timed_out ||
         what == ObservationKind::name_not_resolved;
}

/// [SL-1] One step of a send. Fill in state, choices and time, then call step() once.
struct JavaSend {
  JavaSendState state;
  SendChoices choices;
  Millis now = 0;
  JavaSendAction action;  ///< the result, with the new state

  constexpr JavaSendStep step(const SendEvent& event) noexcept {
    if (!belongs(state.phase, event.kind)) return {state, action};
    switch (state.phase) {
      case JavaSendPhase::idle: begin(event.request); break;
      case JavaSendPhase::looking_up:
      case JavaSendPhase::looking_up_template:
        if (event.kind == SendEventKind::looked_up) looked_up(event);
        if (event.kind == SendEventKind::timer) wait();
        break;
      case JavaSendPhase::selecting: selected(event); break;
      case JavaSendPhase::in_flight:
      default:
        if (event.kind == SendEventKind::observed) observed(event.what, event.code);
        if (event.kind == SendEventKind::timer) timer();
        break;
    }
    return {state, action};
  }

  // ---- Events: send_call.h ----

  constexpr void begin(const SendRequest& request);
  constexpr void looked_up(const SendEvent& event);
  constexpr void selected(const SendEvent& event);
  constexpr void observed(ObservationKind what, std::int32_t code);
  constexpr void timer();

  // ---- Sync and oneway sends, and the first hand-over of an async send: send_call.h ----

  constexpr void enter_loop();
  constexpr void observed_in_call(ObservationKind what, std::int32_t code) noexcept;
  constexpr void next_round();
  /// [SL-32] [SL-36] Ends the send with the latest store status other than OK, or else with the
  /// last error.
  constexpr void end_loop();
  /// [SL-12] Ends a send to a named queue with the unwrapped error.
  constexpr void end_with_raw_error(ObservationKind what, std::int32_t code);
  constexpr void handed_off();

  // ---- Async sends from the hand-over to the callback: send_async.h ----

  constexpr void observed_async(ObservationKind what, std::int32_t code);
  constexpr void answered_async(std::int32_t code);
  constexpr void fail_without_retry(ObservationKind what, std::int32_t code, Ending ending,
                                    std::int32_t end_code);
  /// The attempt failed after the hand-over.
  constexpr void failed_async(ObservationKind what);
  /// The hand-over failed.
  constexpr void dispatch_failed(ObservationKind what);
  constexpr void retry_or_end(Ending ending, std::int32_t code) noexcept;

  // ---- Actions ----

  constexpr void wait() { action.kind = SendActionKind::wait; }

  constexpr void query_route(bool from_template) {
    state.phase = from_template ? JavaSendPhase::looking_up_template : JavaSendPhase::looking_up;
    action.kind = SendActionKind::route_query;
    action.from_template = from_template;
  }

  constexpr void select() {
    state.phase = JavaSendPhase::selecting;
    action.kind = SendActionKind::select;
    action.select.last = state.queue.broker;
    action.select.reset = !state.in_callback && state.tries > 0;  // [SL-28]
    action.select.named = state.request.explicit_queue;
    action.select.queue = state.request.queue;
  }

  /// Starts an attempt. With no time left it fails at once.
  constexpr void start(Queue queue, Millis limit) {
    state.previous = state.queue.broker;
    state.queue = queue;
    state.attempt_started = now;
    state.sent = now;
    state.limit = limit;
    state.handed = false;
    state.resent = false;
    // [SL-24] These releases check the time before they write a sync request.
    const bool checks_first = state.request.mode == Mode::sync && choices.zero_limit_fails;
    if (checks_first && limit <= 0) return observed_in_call(ObservationKind::no_time, 0);
    // [SL-44] An async retry fails only below 0; with 0 ms its request still leaves.
    if (state.in_callback && limit < 0) return observed_async(ObservationKind::no_time, 0);
    hand_over(limit);
  }

  constexpr void hand_over(Millis limit) {
    ++state.attempts;
    state.phase = JavaSendPhase::in_flight;
    action.kind = SendActionKind::attempt;
    action.attempt = {state.queue, limit, state.attempts};
  }

  constexpr void resend() {
    state.resent = true;
    hand_over(state.limit - (now - state.attempt_started));
  }

  /// [SL-52] Older releases start the clock of an async attempt only at the hand-over.
  constexpr Millis async_latency() const {
    return now - (choices.late_latency ? state.sent : state.attempt_started);
  }

  constexpr void add_update(ObservationKind what, std::int32_t code, Millis latency) {
    const UpdateFlags update = update_flags(what, state.request.mode, code, choices, state.detector,
                                            state.request.explicit_queue);
    if (!update.updates) return;
    action.updates.add({state.queue.broker, latency, update.isolation, update.reachable});
  }

  /// [SL-41] Makes the update for the first hand-over of an async send, if that is still pending.
  constexpr void update_for_hand_over() {
    if (state.pending_broker == kNoBroker) return;
    action.updates.add({state.pending_broker, now - state.pending_since, false, true});
    state.pending_broker = kNoBroker;
  }

  constexpr void end(Ending ending, std::int32_t code) {
    state.phase = JavaSendPhase::done;
    action.kind = SendActionKind::finish;
    action.end.ending = ending;
    action.end.code = code;
    action.end.attempts = state.attempts;
    // [SL-40] Without an executor, an early error reaches the caller of send(), not the callback.
    const bool is_early = state.request.mode == Mode::async && !state.in_callback;
    const bool thrown = is_early && !choices.async_on_executor;
    action.callbacks = thrown ? 0 : state.callbacks + 1;
  }

  /// Ends the send with an unchecked error.
  constexpr void end_with(FaultKind fault) {
    end(Ending::unchecked, 0);
    set_fault(fault);
  }

  /// [SL-49] The producer was shut down, and send() throws.
  constexpr void throw_after_shutdown() {
    end(Ending::client_error, -1);
    action.callbacks = 0;
  }

  /// [SL-46] Ends the send with an error in Java's callback code. The callback of the user is not
  /// called.
  constexpr void end_without_callback(FaultKind fault) {
    end_with(fault);
    action.callbacks = state.callbacks;
  }

  constexpr void set_fault(FaultKind fault) {
    action.end.has_fault = true;
    action.end.fault = fault;
  }
};

}  // namespace sidestep::core

// These headers define the members that are only declared above.
#include "send_async.h"
#include "send_call.h"
