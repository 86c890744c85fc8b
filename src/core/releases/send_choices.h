// What differs between Java releases in the send loop.
// Spec: spec/releases/send-loop.md. The choices of each release: send_rows.h.
#pragma once

#include "../common/types.h"

namespace sidestep::core {

/// Whether the timeout limits each attempt or the whole send (SL-21).
enum class Budget : std::uint8_t { per_attempt, total };

/// Whether a route query that fails for another reason than an unknown topic counts as one, or
/// makes send() throw (SL-14, SL-15).
enum class RouteQueryError : std::uint8_t { swallowed, unchecked };

/// What happens if an async request can't be handed over, because there is no connection or no time
/// left (SL-40 .. SL-44).
enum class Dispatch : std::uint8_t {
  /// the first attempt is not retried; a retry that can't connect isolates the previous broker
  /// (SL-40, SL-42)
  throws,
  caught,  ///< the broker is isolated, and the attempt is retried (SL-41)
  /// connecting is asynchronous, and a failed connect arrives like any other failure (SL-43)
  deferred,
};

/// What flow control of the client does to an async send: like a failed connect, a retry, or the
/// end (SL-45).
enum class OwnLimit : std::uint8_t { dispatch, retried, final };

/// The time of an async retry: 0 ms, the rest of the limit, or the rest if it is above 0 (SL-38,
/// SL-39).
enum class RetryTime : std::uint8_t { zero, remaining, positive };

/// What the error code GO_AWAY (1500) does (SL-33 .. SL-35).
enum class GoAway : std::uint8_t {
  error,  ///< it is a code like any other
  /// the first one of an attempt leads to a transparent resend, the second one is a code like any
  /// other
  resent,
  /// the first one of an attempt leads to a transparent resend, the second one is a failed send
  send_error,
};

/// The choices of a Java release in the send loop. The defaults are those of the newest release.
struct SendChoices {
  Budget budget = Budget::total;
  RouteQueryError route_query_error = RouteQueryError::unchecked;
  /// the template topic is AUTO_CREATE_TOPIC_KEY, not TBW102 (SL-16)
  bool auto_create_key = false;
  /// the first errors of an async send reach its callback; false: send() throws them (SL-40)
  bool async_on_executor = true;
  /// an async send to a named queue can be retried; false: the retry is a null error (SL-46)
  bool retry_without_info = true;
  Dispatch dispatch = Dispatch::deferred;
  OwnLimit own_limit = OwnLimit::final;
  RetryTime retry_time = RetryTime::positive;
  bool retry_busy = true;     ///< the code 2 is retried (SL-31)
  bool retry_go_away = true;  ///< the code 1500 is retried (SL-31)
  GoAway go_away = GoAway::send_error;
  bool per_request_cap = true;  ///< there is a cap for an attempt (SL-23)
  /// a sync attempt with no time left fails before it is sent (SL-24)
  bool zero_limit_fails = true;
  /// a closed connection fails its requests at once; false: at their timeout (SL-26)
  bool closed_fails = true;
  bool client_error_isolates = false;  ///< no address and a bad argument isolate the broker (SL-50)
  bool reachable_flag = true;          ///< an update says whether the broker is reachable (SL-50)
  /// with the detector on, a failure makes the broker unreachable (SL-50)
  bool detector_flag = true;
  /// the latency of an async send counts from the hand-over, not from the attempt's start (SL-52)
  bool late_latency = false;
  /// an async retry without time fails twice and calls the callback twice (SL-44)
  bool double_callback = false;
};

/// A row of the table for the send loop, named after the first release that behaves like this.
struct SendRow {
  const char* name = "";
  /// compared with real producers of the release; false: only read in the sources
  bool confirmed = false;
  SendChoices choices;
};

}  // namespace sidestep::core
