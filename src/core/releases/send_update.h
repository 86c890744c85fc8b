// How the Java releases book an observation of a send. Spec: spec/releases/send-loop.md (SL-50 .. SL-53).
#pragma once

#include "../strict/codes.h"
#include "../strict/terms.h"
#include "send_choices.h"

namespace sidestep::core {

/// The arguments of an update for an observation.
struct JavaBooking {
  bool books = false;  ///< false: nothing is booked
  bool isolation = false;
  bool reachable = true;
};

/// [SL-50] Sync and oneway sends, and the first hand-over of an async send.
constexpr JavaBooking book_java_loop(What what, Mode mode, const SendChoices& choices, bool detector) {
  switch (what) {
    case What::answer:
    case What::interrupted: return {true, false, true};
    case What::handed_off: return {mode != Mode::sync, false, true};
    case What::no_address:
    case What::bad_argument: return {true, choices.client_error_isolates, true};
    case What::broker_error: return {true, true, false};
    case What::undecodable:  // [SL-29]
    case What::cancelled: return {};
    default: return {true, true, !(choices.detector_flag && detector)};
  }
}

/// [SL-51] Async sends after the hand-over, and a hand-over that fails.
constexpr JavaBooking book_java_async(What what, const SendChoices& choices, bool detector) {
  const JavaBooking thrown{true, true, false};
  switch (what) {
    case What::connect_refused:
    case What::connect_timed_out:
    case What::name_not_resolved:
    case What::no_time:
      if (choices.dispatch == Dispatch::caught) return thrown;
      return {true, true, true};
    case What::flow_control:
      if (choices.own_limit == OwnLimit::dispatch) return thrown;
      return {true, true, true};
    case What::broker_error:
    case What::send_failed:
    case What::undecodable:
    case What::closed_fresh:
    case What::closed_reused:
    case What::silent: return {true, true, true};
    default: return book_java_loop(what, Mode::async, choices, detector);
  }
}

/// How an observation is booked. `explicit_queue`: the user named the queue. The caller adds the latency.
constexpr JavaBooking book_java(What what, Mode mode, std::int32_t code, const SendChoices& choices, bool detector,
                                bool explicit_queue = false) {
  if (what == What::broker_error && code == kGoAway && choices.go_away == GoAway::send_error) what = What::send_failed;  // [SL-35]
  const bool closed = what == What::closed_fresh || what == What::closed_reused;
  if (closed && !choices.closed_fails) return {};        // [SL-26]: the client does not notice
  if (explicit_queue && mode != Mode::async) return {};  // [SL-53]
  JavaBooking booking = mode == Mode::async ? book_java_async(what, choices, detector) : book_java_loop(what, mode, choices, detector);
  if (!choices.reachable_flag) booking.reachable = true;
  return booking;
}

}  // namespace sidestep::core
