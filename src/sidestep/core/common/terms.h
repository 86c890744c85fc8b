// The words that the rule and its events share: modes, route queries and observations.
// Spec: spec/vocabulary.md.
#pragma once

#include "endings.h"
#include "types.h"

namespace sidestep::core {

/// Why a route query found no route.
enum class RouteQueryFailure : std::uint8_t {
  unknown_topic,
  no_name_server,
  connect_failed,
  timed_out,
  bad_response
};

enum class Mode : std::uint8_t { sync, async, oneway };

/// What the producer saw of an attempt. The table of ST-2 says what follows from it.
enum class ObservationKind : std::uint8_t {
  response,      ///< a response with a store status; its `code` is 0 (OK), 10, 11 or 12
  broker_error,  ///< a response with an error code
  connect_refused,
  connect_timed_out,
  name_not_resolved,
  send_failed,
  undecodable,    ///< a response that cannot be decoded
  closed_fresh,   ///< the connection was closed without a response; it was opened for this attempt
  closed_reused,  ///< the connection was closed without a response; it had been used before
  silent,         ///< no response, and the attempt is given up
  no_address,     ///< the address of the broker is unknown
  no_time,        ///< no time was left, and nothing was sent
  bad_argument,
  flow_control,  ///< the client itself has too many requests in flight
  interrupted,
  cancelled,
  handed_off,  ///< the request was handed to the socket; the attempt goes on
};

constexpr bool connect_failed(ObservationKind what) {
  return what == ObservationKind::connect_refused || what == ObservationKind::connect_timed_out ||
         what == ObservationKind::name_not_resolved;
}

/// [ST-8] A smaller difference between two brokers means nothing, in ms.
inline constexpr Millis kDefaultTolerance = 25;

/// [ST-17] The template topic: its route is used for an unknown topic.
inline constexpr const char* kTemplateTopic = "TBW102";

}  // namespace sidestep::core
