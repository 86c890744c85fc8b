// How a send ends, for all rules. Spec: spec/vocabulary.md.
#pragma once

#include <cstdint>

namespace sidestep::core {

/// How a send ended.
enum class Ending : std::uint8_t {
  stored,       ///< the broker stored the message; `code` is the store status
  handed_over,  ///< a oneway message was handed to the socket
  /// `code` 10001: connect, 10002: timeout, 10003: client, 10004: no name server, 10005: no route,
  /// -1: other
  client_error,
  broker_error,    ///< `code` is the error code of the broker
  remoting_error,  ///< classic, modern: send() throws a transport error as it came
  call_timeout,    ///< the time of the whole send was used up
  interrupted,
  cancelled,
  unchecked,  ///< classic, modern: send() throws an unchecked error
};

}  // namespace sidestep::core
