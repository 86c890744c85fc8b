// All that the producer needs from the outside world: a clock, and a call with a deadline.
// A test implements these two functions, and runs the producer without sockets.
#pragma once

#include <chrono>
#include <memory>
#include <stdexcept>
#include <string>

#include "../protocol/address.h"
#include "../protocol/command.h"
#include "../send_types.h"

namespace sidestep::producer {

/// A call has ended without a response. Java: RemotingException.
struct TransportError : std::runtime_error {
  /// `how` is neither `response` nor `broker_error` nor `written`; if an attempt ends with one of
  /// these, its send throws std::invalid_argument. The producer puts the server's address before
  /// `reason`.
  TransportError(AttemptOutcome how, const std::string& reason)
      : std::runtime_error(reason), outcome(how) {}

  AttemptOutcome outcome;  ///< [SL-60] such as `connect_refused`, `timed_out` or `send_failed`
};

/// Java: RemotingClient. Any number of threads may use a transport at once.
class Transport {
 public:
  /// Whether a call may use a connection that an earlier call has opened.
  enum class Reuse : bool { no, yes };

  virtual ~Transport() = default;

  /// The time of a monotonic clock.
  virtual Time now() = 0;

  /// Sends the request once, and waits for its response. Throws TransportError if there is none, at
  /// the latest at the deadline.
  virtual protocol::Command call(const protocol::Address& server, const protocol::Command& request,
                                 Time deadline, Reuse reuse) = 0;
};

/// The settings of the transport over TCP. Both times must be positive.
struct TcpSettings {
  /// For the lookup of a host name and the connect together, unless the call's deadline is earlier.
  SaturatedDuration connect_timeout = std::chrono::seconds(3);
  /// A connection that was unused for longer is not used again. Servers close one after 120 s, and
  /// a firewall may drop it silently.
  SaturatedDuration max_idle_time = std::chrono::seconds(60);
};

/// Returns a transport over TCP, which connects to a server at the first call to it. Throws
/// std::invalid_argument, whose text begins with the invalid setting. [TP-18] Once it has made a
/// call, it belongs to that process, and a call in a child of fork() throws std::logic_error.
std::shared_ptr<Transport> make_tcp_transport(const TcpSettings& settings = {});

}  // namespace sidestep::producer
