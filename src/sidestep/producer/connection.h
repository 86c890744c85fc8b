// One TCP connection, whose operations block until a deadline [TP-11].
#pragma once

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "sidestep/dns/answer.h"
#include "sidestep/producer/transport.h"
#include "sidestep/protocol/decoder.h"

namespace sidestep::producer {

/// Asio's blocking operations have no deadline, and an event loop would take three more file
/// descriptors [TP-10]. So the socket never blocks, and the caller's thread waits in poll().
/// After a TransportError, the connection is of no further use.
class Connection {
 public:
  /// Connects to one of the addresses. Asio's sockets need `io`, but nobody has to run it. Throws
  /// TransportError, or boost::system::system_error if no file descriptor is free.
  Connection(boost::asio::io_context& io, dns::Addresses addresses, std::uint16_t port,
             Time deadline);

  /// [TP-10] Whether the connections of this process together take half of what it may open.
  static bool take_half_of_the_descriptors();

  /// Whether the idle connection can take another request.
  bool is_usable();

  protocol::Command call(const protocol::Command& request, Time deadline);

 private:
  void write(const protocol::Command& request, Time deadline);
  void read(std::size_t max_size);
  std::optional<protocol::Command> find_response(std::int32_t opaque);

  /// Counts a connection from before its connect, so that a wave of connects sees itself.
  struct Count {
    Count() { ++in_process; }
    Count(Count&&) = delete;
    ~Count() { --in_process; }
    static inline std::atomic<long> in_process = 0;
  };

  const Count count_;
  const dns::Addresses addresses_;
  boost::asio::ip::tcp::socket socket_;
  protocol::Decoder decoder_;
};

}  // namespace sidestep::producer
