// The events of a send loop, and the parts of its actions.
// Spec: spec/strict/send.md.
//
// The send loop does no I/O: it receives events and returns actions, and its caller carries them
// out. The caller also numbers the brokers, and keeps each topic's rotation and cursor.
// All times are in ms. A time point `now` is 0 <= now < kTimeEnd; timeouts are between
// -kTimeEnd and kTimeEnd.
#pragma once

#include "../common/outcomes.h"
#include "types.h"

namespace sidestep::core::strict {

/// Whether the topic's cached queue list has queues when the send begins.
enum class Cached : std::uint8_t { empty, queues };

struct SendRequest {
  Mode mode = Mode::sync;
  Millis timeout = 3000;        ///< [ST-18] for the whole send
  std::int32_t retries = 2;     ///< further attempts that may reach a broker; 0 or more
  bool retry_not_ok = false;    ///< [ST-27] try again after a store status other than OK
  Millis attempt_timeout = -1;  ///< [ST-20] 0 or less: not set
  bool explicit_queue = false;  ///< the user named `queue`
  Queue queue;
  Cached cached = Cached::empty;
  bool retry_until_timeout = false;  ///< [ST-37] a throttled attempt costs no retry
  bool operator==(const SendRequest&) const = default;
};

enum class SendEventKind : std::uint8_t { begin, route_queried, observed, timer };

enum class RouteQueryResult : std::uint8_t { queues, empty, failed };

/// An event. The comment of a member names the events that use the member. The functions below
/// build events.
struct SendEvent {
  SendEventKind kind = SendEventKind::timer;
  SendRequest request;                                      ///< begin
  RouteQueryResult route_query = RouteQueryResult::queues;  ///< route_queried
  /// route_queried with RouteQueryResult::failed
  RouteQueryFailure failure = RouteQueryFailure::unknown_topic;
  AttemptOutcome what = AttemptOutcome::response;  ///< observed
  std::int32_t code = 0;                           ///< observed
  std::int32_t attempt = 0;                        ///< observed: the number of the attempt
};

constexpr SendEvent send_begin(SendRequest request) {
  SendEvent e;
  e.kind = SendEventKind::begin;
  e.request = request;
  return e;
}
/// The route query brought a route. `queues`: its queue list is not empty.
constexpr SendEvent send_route_query_succeeded(bool queues) {
  SendEvent e;
  e.kind = SendEventKind::route_queried;
  e.route_query = queues ? RouteQueryResult::queues : RouteQueryResult::empty;
  return e;
}
constexpr SendEvent send_route_query_failed(RouteQueryFailure failure) {
  SendEvent e;
  e.kind = SendEventKind::route_queried;
  e.route_query = RouteQueryResult::failed;
  e.failure = failure;
  return e;
}
constexpr SendEvent send_observed(AttemptOutcome what, std::int32_t code,
                                  std::int32_t attempt = 0) {
  SendEvent e;
  e.kind = SendEventKind::observed;
  e.what = what;
  e.code = code;
  e.attempt = attempt;
  return e;
}
constexpr SendEvent send_timer() { return {}; }

enum class SendActionKind : std::uint8_t {
  ignore,       ///< the event did not fit the phase, and nothing changed
  wait,         ///< wait for the next event
  route_query,  ///< look up the route; the event `route_queried` brings the result
  select,       ///< select a queue; step() does that itself, and never returns this
  attempt,      ///< send the message to a queue; the event `observed` brings the result
  finish,       ///< the send is over
};

}  // namespace sidestep::core::strict
