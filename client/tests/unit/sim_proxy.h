// The remoting port of a proxy, in virtual time. It passes requests on to a name server and to the
// brokers, and its routes name one address for all of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "client/tests/unit/sim_environment.h"
#include "tools/test_cluster/server.h"

namespace sidestep::test {

/// Like a real proxy, it drops responses while more than 64 KiB wait for one connection. Here they
/// wait until the next ms. Unlike a real one, it caches no route and has no timeouts.
class SimProxy final : public test_cluster::Server {
 public:
  SimProxy(SimEnvironment& environment, const Address& at, Address name_server);

  /// The number of responses that it has dropped.
  std::size_t dropped() const { return dropped_; }

 private:
  struct Forwarded {
    Session client;
    protocol::Command request;
  };
  /// The connection to a name server or a broker.
  struct Upstream {
    std::unique_ptr<test_cluster::Socket> socket;
    protocol::Decoder decoder{};
    std::map<std::int32_t, Forwarded> open{};  ///< by the proxy's own request id
  };

  void handle(const Session& client, const protocol::Command& request,
              const test_cluster::Reaction& reaction) override;
  std::optional<protocol::Command> serve(const protocol::Command& request) override;

  void forward(const Address& server, const Forwarded& forwarded);
  void on_upstream_bytes(const Address& server, std::string_view bytes);
  void on_upstream_closed(const Address& server);
  void rewrite_route(protocol::Command& response);
  void fail(const Forwarded& forwarded, const std::string& remark);
  void pass_back(const Forwarded& forwarded, protocol::Command response);

  SimEnvironment& network_;
  const Address name_server_;
  std::map<std::string, Address> masters_;  ///< by broker name, from the latest routes
  std::map<Address, Upstream> upstreams_;
  std::int32_t last_opaque_ = 0;

  std::map<Session, std::size_t> buffered_;  ///< the bytes of the responses at `buffered_at_`
  Millis buffered_at_ = 0;
  std::size_t dropped_ = 0;
};

}  // namespace sidestep::test
