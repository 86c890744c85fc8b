// How a producer encrypts its connections.
#pragma once

#include <string>

namespace sidestep::client {

/// TLS for all connections, to name servers and brokers. All files are PEM files.
struct Tls {
  /// If false, any certificate is accepted, which allows man-in-the-middle attacks.
  bool verify = true;
  /// the authorities that you trust; empty: OpenSSL's defaults, which on Linux are the system's
  std::string ca_file{};
  /// the name in the servers' certificates; empty: the host that the producer connects to
  std::string server_name{};
  /// the producer's own certificate, with its chain, if the servers want one
  std::string certificate_file{};
  std::string key_file{};      ///< the private key of the producer's own certificate
  std::string key_password{};  ///< empty: the key is not encrypted
  /// [PR-33] If false, a certificate that an authority in `ca_file` has signed is accepted for any
  /// server, even a certificate of another client, and `server_name` is only announced. Use it only
  /// with a private authority. It needs `ca_file`.
  bool verify_name = true;
};

}  // namespace sidestep::client
