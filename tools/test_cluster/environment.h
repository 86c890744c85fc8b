// The clock and the network of a test server, which may be real or virtual. An environment runs one
// callback at a time, and never inside the call that has requested it.
#pragma once

#include <functional>
#include <memory>

#include "sidestep/core/common/types.h"
#include "sidestep/protocol/address.h"

namespace sidestep::test_cluster {

using core::Millis;
using protocol::Address;

/// The server's end of a connection. Destroying it closes the connection after the pending writes.
class Socket {
 public:
  virtual ~Socket() = default;
  /// `on_bytes` gets each piece that arrives, and an empty one at the end of the connection. It may
  /// destroy the socket.
  virtual void start_reading(std::function<void(std::string_view)> on_bytes) = 0;
  virtual void write(std::string_view bytes) = 0;
};

class Listener {
 public:
  virtual ~Listener() = default;
  /// The address of the listener. If port 0 was requested, this is the port that the system chose.
  virtual Address address() const = 0;
};

using Accepted = std::function<void(std::unique_ptr<Socket>)>;

class Environment {
 public:
  virtual ~Environment() = default;
  /// The monotonic clock in ms.
  virtual Millis now() const = 0;
  /// Runs `work` after `delay` ms.
  virtual void after(Millis delay, std::function<void()> work) = 0;
  /// Accepts connections at an address, until the result is destroyed. Throws std::system_error if
  /// this fails.
  virtual std::unique_ptr<Listener> listen(const Address& at, Accepted accepted) = 0;
};

}  // namespace sidestep::test_cluster
