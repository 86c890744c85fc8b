// Which update of the fault table the Java releases make for an observation.
// Spec: spec/releases/send-loop.md (SL-50 .. SL-53).
#pragma once

#include "../common/codes.h"
#include "../common/terms.h"
#include "send_choices.h"

namespace sidestep::core {

/// The arguments of an update for an observation.
struct UpdateFlags {
  bool updates = false;  ///< false: there is no update
  bool isolation = false;
  bool reachable = true;
};

constexpr bool is_closed(ObservationKind what) {
  return what == ObservationKind::closed_fresh || what == ObservationKind::closed_reused;
}
constexpr bool is_go_away(ObservationKind what, std::int32_t code) {
  return what == ObservationKind::broker_error && code == kGoAway;
}

/// [SL-50] Sync and oneway sends, and the first hand-over of an async send.
constexpr UpdateFlags update_flags_in_loop(ObservationKind what, Mode mode,
                                           const SendChoices& choices, bool detector) {
  switch (what) {
    case ObservationKind::answer:
    case ObservationKind::interrupted: return {true, false, true};
    case ObservationKind::handed_off: return {mode != Mode::sync, false, true};
    case ObservationKind::no_address:
    case ObservationKind::bad_argument: return {true, choices.client_error_isolates, true};
    case ObservationKind::broker_error: return {true, true, false};
    case ObservationKind::undecodable:  // [SL-29]
    case ObservationKind::cancelled: return {};
    default: return {true, true, !(choices.detector_flag && detector)};
  }
}

/// [SL-51] Async sends after the hand-over, and a hand-over that fails.
constexpr UpdateFlags update_flags_async(ObservationKind what, const SendChoices& choices,
                                         bool detector) {
  const UpdateFlags thrown{true, true, false};
  switch (what) {
    case ObservationKind::connect_refused:
    case ObservationKind::connect_timed_out:
    case ObservationKind::name_not_resolved:
    case ObservationKind::no_time:
      if (choices.dispatch == Dispatch::caught) return thrown;
      return {true, true, true};
    case ObservationKind::flow_control:
      if (choices.own_limit == OwnLimit::dispatch) return thrown;
      return {true, true, true};
    case ObservationKind::broker_error:
    case ObservationKind::send_failed:
    case ObservationKind::undecodable:
    case ObservationKind::closed_fresh:
    case ObservationKind::closed_reused:
    case ObservationKind::silent: return {true, true, true};
    default: return update_flags_in_loop(what, Mode::async, choices, detector);
  }
}

/// The update for an observation. `explicit_queue`: the user named the queue. The caller adds the
/// latency.
constexpr UpdateFlags update_flags(ObservationKind what, Mode mode, std::int32_t code,
                                   const SendChoices& choices, bool detector,
                                   bool explicit_queue = false) {
  // [SL-35] The transport turns this answer into an exception, so the loop never sees its code.
  if (is_go_away(what, code) && choices.go_away == GoAway::send_error)
    what = ObservationKind::send_failed;
  if (is_closed(what) && !choices.closed_fails) return {};  // [SL-26]: the client does not notice
  if (explicit_queue && mode != Mode::async) return {};     // [SL-53]: it bypasses the loop
  UpdateFlags update = mode == Mode::async ? update_flags_async(what, choices, detector)
                                           : update_flags_in_loop(what, mode, choices, detector);
  if (!choices.reachable_flag) update.reachable = true;
  return update;
}

}  // namespace sidestep::core
