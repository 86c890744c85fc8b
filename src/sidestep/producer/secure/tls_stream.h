// Encrypts a TCP connection. Private to asio_environment.h.
#pragma once

#include <memory>
#include <string>

#include "producer/io/asio_streams.h"

namespace sidestep::producer {

/// Performs the TLS handshake on a connected socket. `host` is the name that the user gave. The
/// handshake has no time limit of its own: destroy the result to end it. [PR-33]
std::unique_ptr<Connecting> start_handshake(Socket socket, const TlsContext& tls,
                                            const std::string& host, Connected done);

}  // namespace sidestep::producer
