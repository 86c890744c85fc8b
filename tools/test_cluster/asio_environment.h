// The environment of test servers on real sockets.
#pragma once

#include <boost/asio/io_context.hpp>

#include "tools/test_cluster/environment.h"

namespace sidestep::test_cluster {

/// One thread at a time may run the context.
class AsioEnvironment final : public Environment {
 public:
  explicit AsioEnvironment(boost::asio::io_context& context) : context_(context) {}

  Millis now() const override;
  void after(Millis delay, std::function<void()> work) override;
  std::unique_ptr<Listener> listen(const Address& at, Accepted accepted) override;

 private:
  boost::asio::io_context& context_;
};

}  // namespace sidestep::test_cluster
