// The environment of a test server: that of a producer, which can also accept connections.
#pragma once

#include "producer/io/environment.h"

namespace sidestep::test_cluster {

using producer::Address;

class Listener {
 public:
  virtual ~Listener() = default;
  /// The address of the listener. If port 0 was requested, this is the port that the system chose.
  virtual Address address() const = 0;
};

using Accepted = std::function<void(std::unique_ptr<producer::Stream>)>;

class Environment : public virtual producer::Environment {
 public:
  /// Accepts connections at an address, until the result is destroyed. Throws std::system_error if
  /// this fails.
  virtual std::unique_ptr<Listener> listen(const Address& at, Accepted accepted) = 0;
};

}  // namespace sidestep::test_cluster
