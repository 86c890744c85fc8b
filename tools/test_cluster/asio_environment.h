// The environment of test servers on real sockets.
#pragma once

#include "producer/io/asio_environment.h"
#include "test_cluster/environment.h"

namespace sidestep::test_cluster {

class AsioEnvironment final : public producer::AsioEnvironment, public test_cluster::Environment {
 public:
  using producer::AsioEnvironment::AsioEnvironment;
  std::unique_ptr<Listener> listen(const Address& at, Accepted accepted) override;
};

}  // namespace sidestep::test_cluster
