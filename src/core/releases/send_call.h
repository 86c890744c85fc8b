// The send loop of the Java releases: before the first attempt, and the rounds.
// Spec: spec/releases/send-loop.md (SL-10 .. SL-36).
#pragma once

#include "send.h"

namespace sidestep::core {

constexpr void JavaSend::begin(const SendRequest& request) {
  state.request = request;
  state.started = now;
  const bool async = request.mode == Mode::async;
  const bool loops = request.mode == Mode::sync && !request.explicit_queue;
  state.total = loops ? std::int64_t{1} + request.retries : 1;  // [SL-20]
  // [SL-49] The executor gets the send before any check, and refuses it after a shutdown.
  const bool on_executor = async && choices.async_on_executor;
  if (on_executor && request.service == ServiceState::shut_down) return throw_after_shutdown();
  const bool async_late = on_executor && request.timeout <= 0;
  if (async_late && !request.explicit_queue) return end(Ending::call_timeout, 0);    // [SL-47]
  if (request.service != ServiceState::running) return end(Ending::not_running, 0);  // [SL-10]
  if (!request.verdict.ok) {                                                         // [SL-11]
    end(Ending::invalid, request.verdict.code);
    return set_fault(request.verdict.kind);
  }
  const bool sync_late = !async && choices.budget == Budget::total && request.timeout < 0;
  const bool late = async_late || sync_late;
  if (request.explicit_queue && late) return end(Ending::call_timeout, 0);   // [SL-48]
  if (request.explicit_queue) return start(request.queue, request.timeout);  // [SL-12]
  if (request.cached == Cached::queues) return enter_loop();                 // [SL-13]
  query_route(false);
}

constexpr void JavaSend::looked_up(const SendEvent& event) {
  const bool first = state.phase == JavaSendPhase::looking_up;
  if (event.route_query == RouteQueryResult::queues) return enter_loop();
  // [SL-17] The topic exists, but has no writable queue. So the template topic is not asked.
  if (event.route_query == RouteQueryResult::empty)
    return end(Ending::client_error, kClientNoRoute);
  const bool unknown = event.route_query == RouteQueryResult::failed &&
                       event.failure == RouteQueryFailure::unknown_topic;
  if (!unknown && choices.route_query_error == RouteQueryError::unchecked) {  // [SL-15]
    end(Ending::unchecked, 0);
    if (event.route_query == RouteQueryResult::fault) set_fault(event.fault);
    return;
  }
  if (first && state.request.cached == Cached::nothing) return query_route(true);  // [SL-16]
  const bool no_server = event.route_query == RouteQueryResult::failed &&
                         event.failure == RouteQueryFailure::no_name_server;
  end(Ending::client_error, no_server ? kClientNoNameServer : kClientNoRoute);  // [SL-14] [SL-18]
}

constexpr void JavaSend::selected(const SendEvent& event) {
  if (state.in_callback) return start(event.queue, state.limit);
  const Millis elapsed = now - state.started;
  Millis limit = state.request.timeout;
  if (choices.budget == Budget::total) {  // [SL-21]
    if (limit < elapsed) {                // [SL-22]
      state.error = Ending::call_timeout;
      state.error_code = 0;
      return end_loop();
    }
    limit -= elapsed;
  }
  const bool last_round = state.tries + 1 >= state.total;
  // [SL-23] The cap leaves time for a retry, so the last round needs none.
  const bool has_cap = choices.per_request_cap && state.request.cap > -1;
  if (has_cap && !last_round) limit = min(limit, state.request.cap);
  if (state.request.mode == Mode::async) {
    state.pending_broker = event.queue.broker;
    state.pending_since = now;
  }
  start(event.queue, limit);
}

constexpr void JavaSend::observed(ObservationKind what, std::int32_t code) {
  // [SL-26] These releases do not notice a closed connection, and wait for the timeout.
  if (is_closed(what) && !choices.closed_fails) return wait();
  if (what == ObservationKind::handed_off) return handed_off();
  // [SL-33] The broker asks for a new connection. The transport does that once, below the loop.
  if (is_go_away(what, code) && choices.go_away != GoAway::error) {
    if (!state.resent) return resend();                                              // [SL-34]
    if (choices.go_away == GoAway::send_error) what = ObservationKind::send_failed;  // [SL-35]
  }
  if (state.request.mode == Mode::async) return observed_async(what, code);
  observed_in_call(what, code);
}

constexpr void JavaSend::timer() {
  const Millis since = choices.budget == Budget::per_attempt ? state.sent : state.attempt_started;
  const Millis delay = state.request.mode == Mode::async ? kTimeoutScanDelay : 0;  // [SL-27]
  action.left = state.limit + delay - (now - since);
  if (state.request.mode == Mode::oneway || action.left > 0) return wait();
  observed(ObservationKind::silent, 0);  // [SL-25]
}

constexpr void JavaSend::enter_loop() {
  if (state.total < 0) return end(Ending::unchecked, 0);  // [SL-20]: an array of negative size
  if (state.total == 0) return end_loop();
  select();
}

constexpr void JavaSend::observed_in_call(ObservationKind what, std::int32_t code) noexcept {
  const bool oneway = state.request.mode == Mode::oneway;
  const bool fails_after_hand_over =
      is_connect_failure(what) || what == ObservationKind::flow_control;
  // [SL-43] These releases connect in the background, so a oneway send never learns of this.
  if (oneway && choices.dispatch == Dispatch::deferred && fails_after_hand_over)
    return handed_off();
  if (what == ObservationKind::undecodable) return end_with(FaultKind::null);  // [SL-29]
  if (state.request.explicit_queue) return end_with_raw_error(what, code);     // [SL-53]
  add_update(what, code, now - state.attempt_started);
  switch (what) {
    case ObservationKind::answer:
      if (code == kSuccess || !state.request.retry_not_ok) return end(Ending::answered, code);
      state.kept = true;  // [SL-36]
      state.kept_code = code;
      return next_round();
    case ObservationKind::broker_error:
      state.error_code = code;
      if (java_retries(code, choices)) return next_round();
      state.error = Ending::broker_error;
      return end_loop();
    case ObservationKind::interrupted: return end(Ending::interrupted, 0);
    case ObservationKind::cancelled: return end(Ending::cancelled, 0);
    default: state.error_code = java_error_code(what); return next_round();
  }
}

constexpr void JavaSend::next_round() {
  ++state.tries;
  if (state.tries < state.total) return select();
  end_loop();
}

constexpr void JavaSend::end_loop() {
  if (state.kept) return end(Ending::answered, state.kept_code);
  end(state.error, state.error_code);
}

constexpr void JavaSend::end_with_raw_error(ObservationKind what, std::int32_t code) {
  switch (what) {
    case ObservationKind::answer: return end(Ending::answered, code);
    case ObservationKind::broker_error: return end(Ending::broker_error, code);
    case ObservationKind::interrupted: return end(Ending::interrupted, 0);
    case ObservationKind::cancelled: return end(Ending::cancelled, 0);
    case ObservationKind::flow_control: return end(Ending::call_timeout, 0);
    case ObservationKind::no_address:
    case ObservationKind::bad_argument: return end(Ending::client_error, -1);
    default: return end(Ending::remoting_error, java_error_code(what));
  }
}

constexpr void JavaSend::handed_off() {
  state.sent = now;
  state.handed = true;
  if (state.request.mode == Mode::sync) return wait();
  if (state.request.mode == Mode::oneway) {
    add_update(ObservationKind::handed_off, 0, now - state.attempt_started);
    return end(Ending::handed_over, 0);
  }
  update_for_hand_over();
  state.in_callback = true;
  wait();
}

}  // namespace sidestep::core
