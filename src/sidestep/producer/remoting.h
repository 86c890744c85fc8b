// Sends a request to a broker or a name server. Java: NettyRemotingClient.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>

#include "sidestep/producer/transport.h"
#include "sidestep/protocol/codes.h"

namespace sidestep::producer {

/// Any number of threads may use it at once.
struct Remoting {
  /// [TP-12] The release that `classic` announces. Brokers never tell a client 4.9.7 to go away.
  static constexpr std::int32_t kClassicVersion = 407;

  const std::shared_ptr<Transport> transport;
  const std::function<void(protocol::Command&)>& rpc_hook;
  const bool is_modern;
  std::atomic<std::int32_t> request_counter = 0;

  Time now() const { return transport->now(); }

  /// Throws TransportError.
  protocol::Command invoke_sync(const protocol::Address& server, protocol::Command request,
                                Time deadline) {
    request.language = protocol::Language::cpp;
    request.version = is_modern ? protocol::kVersion : kClassicVersion;
    request.opaque = ++request_counter;
    if (rpc_hook) rpc_hook(request);  // [TP-13]

    protocol::Command response = transport->call(server, request, deadline, Transport::Reuse::yes);
    // [SL-61] [TP-12] This is the only resend that the rule does not see.
    if (is_modern && response.code == core::kGoAway) {
      response = transport->call(server, request, deadline, Transport::Reuse::no);
      if (response.code == core::kGoAway)
        throw TransportError(AttemptOutcome::send_failed, "the server said \"go away\" twice");
    }
    return response;
  }
};

}  // namespace sidestep::producer
