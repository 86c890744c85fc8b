// The protocols that a server speaks on one connection. They do no I/O.
#pragma once

#include <functional>
#include <memory>
#include <stdexcept>

#include "tools/check/servers/cluster.h"

namespace sidestep::check {

/// A connection, as its protocol sees it. After close(), the other functions do nothing.
class Link {
 public:
  virtual ~Link() = default;
  virtual void write(std::string_view bytes) = 0;
  virtual void close() = 0;
  /// Calls `work` after so many ms; at once for 0.
  virtual void after(Millis delay, std::function<void()> work) = 0;
};

/// This build lacks the client's protocol. That is not the client's fault, so it ends the check.
struct UnsupportedProtocol : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class Protocol {
 public:
  virtual ~Protocol() = default;
  /// Takes the next bytes from the client. Throws std::exception if they violate the protocol.
  virtual void receive(std::string_view bytes) = 0;
};

/// One server of a cluster. It outlives the protocols of a connection, and a failover renames it.
struct ServerContext {
  Cluster& cluster;
  std::string server;
};

std::unique_ptr<Protocol> make_remoting(Link& link, const ServerContext& context);
std::unique_ptr<Protocol> make_grpc(Link& link, const ServerContext& context);
/// With a certificate that no authority has signed, like a real server in its default mode.
std::unique_ptr<Protocol> make_tls(Link& link, const ServerContext& context);

/// Tells the protocols apart by the client's first byte. A remoting frame begins with a length of
/// at most 16 MiB.
inline std::unique_ptr<Protocol> detect_protocol(char first, Link& link,
                                                 const ServerContext& context) {
  constexpr char kTlsHandshake = 0x16, kHttp2Preface = 'P';
  if (first == kTlsHandshake) return make_tls(link, context);
  if (first == kHttp2Preface) return make_grpc(link, context);
  return make_remoting(link, context);
}

}  // namespace sidestep::check
