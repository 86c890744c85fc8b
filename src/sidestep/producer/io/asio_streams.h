// TCP connections with Boost.Asio. Private to asio_environment.h.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/strand.hpp>
#include <boost/asio/write.hpp>

#include "producer/io/environment.h"

namespace sidestep::producer {

using Strand = boost::asio::strand<boost::asio::io_context::executor_type>;
using Socket = boost::asio::basic_stream_socket<boost::asio::ip::tcp, Strand>;
using StrandTimer =
    boost::asio::basic_waitable_timer<std::chrono::steady_clock,
                                      boost::asio::wait_traits<std::chrono::steady_clock>, Strand>;

/// Writes all pieces to a socket or a TLS stream. Meanwhile `rest` has the bytes that the stream
/// has not taken yet. `done` must own both.
template <class AsyncStream, class Done>
void write_pieces(AsyncStream& stream, std::vector<Bytes> pieces, std::size_t& rest, Done done) {
  std::vector<boost::asio::const_buffer> buffers;
  buffers.reserve(pieces.size());
  for (const Bytes& piece : pieces) buffers.emplace_back(piece->data(), piece->size());
  rest = boost::asio::buffer_size(buffers);
  const auto count = [&rest, size = rest](boost::system::error_code error, std::size_t taken) {
    rest = size - taken;
    return boost::asio::transfer_all()(error, taken);
  };
  boost::asio::async_write(stream, buffers, count,
                           [&rest, kept = std::move(pieces), done = std::move(done)](
                               boost::system::error_code error, std::size_t) {
                             rest = 0;
                             done(error);
                           });
}

class HostResolver;

/// Whether the error means that this machine lacks resources, such as file descriptors. It says
/// nothing about the other side [PR-5].
bool is_local_resource_error(boost::system::error_code error);
/// Translates the error of a read or a write.
std::optional<IoError> io_error(boost::system::error_code error);
/// The connection is encrypted unless `tls` is null.
std::unique_ptr<Connecting> asio_connect(const Strand& strand, HostResolver& resolver,
                                         const Address& to, std::shared_ptr<const TlsContext> tls,
                                         Millis limit, Connected done);
/// `socket` must be connected.
std::unique_ptr<Stream> make_stream(Socket socket);

}  // namespace sidestep::producer
