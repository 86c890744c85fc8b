// Tells a dead connection from a slow broker. [PR-7]
#pragma once

#include "producer/io/connections.h"
#include "protocol/requests.h"

namespace sidestep::producer {

/// A slow broker responds to a heartbeat. A paused one responds on no connection, but will respond
/// to the pending requests later. So a connection is abandoned only if it stays unresponsive while
/// the broker responds on a second one.
class ConnectionProbes {
 public:
  /// The referenced objects must outlive this one.
  ConnectionProbes(Environment& environment, Connections& connections, const Signer& signer,
                   const protocol::Heartbeat& heartbeat);
  ~ConnectionProbes();

  /// Reports that a request has had no response since `since`. Starts a probe, unless the
  /// connection has brought a response meanwhile. Returns whether a new probe has begun.
  bool suspect(const std::shared_ptr<Connection>& connection, Millis since);
  /// [PR-24] Sends a heartbeat. Without a response within a second, the probe goes on.
  void send_heartbeat(const std::shared_ptr<Connection>& connection);
  /// [PR-64] Reports a oneway request, which would get no response on a dead connection either.
  void on_oneway(const std::shared_ptr<Connection>& connection);
  /// Sends a heartbeat with this request id, and starts no probe.
  void ping(Connection& connection, std::int32_t opaque, RequestCallbacks request);
  void stop();

 private:
  struct Probe;

  /// `timeout`: ms until the first step.
  bool begin(const std::shared_ptr<Connection>& connection, Millis timeout);
  void step(Probe& probe);
  void ping_on_second_connection(Probe& probe);

  Environment& environment_;
  Connections& connections_;
  const Signer* signer_;
  protocol::Command heartbeat_;
  Bytes heartbeat_body_;
  std::map<const Connection*, std::unique_ptr<Probe>> probes_;
};

}  // namespace sidestep::producer
