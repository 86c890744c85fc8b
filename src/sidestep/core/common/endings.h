// How a send ends, and the kinds of faults: the words in the outcomes of all rules.
// Spec: spec/vocabulary.md.
#pragma once

#include <cstdint>

namespace sidestep::core {

/// How a send ended.
enum class Ending : std::uint8_t {
  answered,     ///< the broker stored the message; `code` is the store status
  handed_over,  ///< a oneway message was handed to the socket
  /// `code` 10001: connect, 10002: timeout, 10003: client, 10004: no name server, 10005: no route,
  /// -1: other
  client_error,
  broker_error,    ///< `code` is the error code of the broker
  remoting_error,  ///< Java releases: send() throws a transport error as it came
  call_timeout,    ///< the time of the whole send was used up
  interrupted,
  cancelled,
  invalid,      ///< validation refused the message; `fault` says why
  not_running,  ///< the producer was not running
  unchecked,    ///< Java releases: send() throws an unchecked error, `fault`
};

enum class FaultKind : std::uint8_t {
  // Java releases: errors that Java code throws.
  arithmetic,
  index,
  null,
  number,
  // Bad input.
  bad_route,
  bad_event,
  too_many_queues,
  // Messages that validation refuses.
  message_null,
  topic_blank,
  topic_too_long,
  topic_characters,
  topic_forbidden,
  topic_conflict,
  body_null,
  body_empty,
  body_too_large,
};

}  // namespace sidestep::core
