#include "producer/io/asio_streams.h"

#include "producer/io/host_resolver.h"
#include "producer/platform/platform.h"
#include "producer/secure/tls_stream.h"

namespace sidestep::producer {

namespace asio = boost::asio;
using boost::system::error_code;

namespace {

bool is_close(error_code error) {
  return error == asio::error::eof || error == asio::error::connection_reset ||
         error == asio::error::broken_pipe || error == asio::error::connection_aborted;
}

/// The stream closes the socket when it is destroyed. A write in progress shares ownership of the
/// socket, because its next steps still use it.
class AsioStream final : public Stream {
 public:
  explicit AsioStream(Socket socket) : socket_(std::make_shared<WritingSocket>(std::move(socket))) {
    error_code ignored;
    socket_->set_option(asio::ip::tcp::no_delay(true), ignored);
  }
  AsioStream(AsioStream&&) = delete;
  ~AsioStream() override {
    error_code ignored;
    socket_->close(ignored);
  }

  void read(std::span<char> into,
            std::function<void(std::optional<IoError>, std::size_t)> done) override {
    if constexpr (kReadsOutliveClose) {
      // The caller may free `into` together with the stream, so the read owns its buffer.
      const auto buffer = std::make_shared<std::vector<char>>(into.size());
      done = [buffer, into, report = std::move(done)](std::optional<IoError> error, std::size_t n) {
        std::copy_n(buffer->data(), n, into.data());
        report(error, n);
      };
      into = *buffer;
    }
    socket_->async_read_some(
        asio::buffer(into.data(), into.size()),
        [alive = alive_.watch(), done = std::move(done)](error_code error, std::size_t n) {
          if (!alive.expired()) done(io_error(error), n);
        });
  }

  void write(std::vector<Bytes> pieces, std::function<void(std::optional<IoError>)> done) override {
    write_pieces(
        *socket_, std::move(pieces), socket_->unwritten,
        [alive = alive_.watch(), held = socket_, done = std::move(done)](error_code error) {
          if (!alive.expired()) done(io_error(error));
        });
  }

  SocketQueue socket_queue() const override {
    return socket_queue_of(*socket_, socket_->unwritten);
  }

 private:
  struct WritingSocket : Socket {
    explicit WritingSocket(Socket socket) : Socket(std::move(socket)) {}
    std::size_t unwritten = 0;
  };

  LifetimeToken alive_;
  std::shared_ptr<WritingSocket> socket_;
};

/// Tries the addresses of a host one after the other. They share the time limit, so that a dead
/// address leaves time for the next. [PR-4]
class AsioConnecting final : public Connecting {
 public:
  AsioConnecting(const Strand& strand, HostResolver& resolver, Address to,
                 std::shared_ptr<const TlsContext> tls, Millis limit, Connected done)
      : done_(std::move(done)),
        to_(std::move(to)),
        tls_(std::move(tls)),
        socket_(strand),
        deadline_(std::chrono::steady_clock::now() + std::chrono::milliseconds(limit)),
        timer_(strand) {
    limit_step(1);  // resolving may take all the time
    error_code not_numeric;
    const auto address = asio::ip::make_address(to_.host, not_numeric);
    if (!not_numeric) {
      try_addresses({address});
      return;
    }
    resolver.resolve(to_.host, [this, alive = alive_.watch()](const ResolveResult& found) {
      if (alive.expired() || !done_) return;
      if (const IoError* error = std::get_if<IoError>(&found)) return end(*error);
      try_addresses(std::get<IpAddresses>(found));
    });
  }

 private:
  /// The next step gets an equal share of the time that is left for so many steps.
  void limit_step(std::size_t steps) {
    timer_.expires_after((deadline_ - std::chrono::steady_clock::now()) / static_cast<int>(steps));
    timer_.async_wait([this, alive = alive_.watch(), attempt = ++attempt_](error_code error) {
      if (!error && !alive.expired() && attempt == attempt_) failed(IoError::timed_out);
    });
  }

  void try_addresses(const IpAddresses& addresses) {
    remaining_.assign(addresses.rbegin(), addresses.rend());
    try_next();
  }

  void try_next() {
    if (remaining_.empty()) return end(best_error_.value_or(IoError::failed));
    const asio::ip::tcp::endpoint endpoint(remaining_.back(), to_.port);
    limit_step(remaining_.size());
    remaining_.pop_back();
    // If this fails, async_connect() tries again and reports the error.
    open_uninherited(socket_, endpoint.protocol());
    socket_.async_connect(endpoint, [this, alive = alive_.watch(), attempt = attempt_,
                                     endpoint](error_code error) {
      if (alive.expired() || attempt != attempt_) return;
      if (!error) return connected();
      failed(is_local_resource_error(error) || is_out_of_ports(error, endpoint) ? IoError::failed
                                                                                : IoError::refused);
    });
  }

  void connected() {
    if (!tls_) return end(make_stream(std::move(socket_)));
    handshake_ = start_handshake(std::move(socket_), *tls_, to_.host,
                                 [this](auto result) { end(std::move(result)); });
  }

  /// The system reports "address not available" if no local port is left. For IPv6, it reports the
  /// same if this machine has no IPv6 at all: that counts as an unreachable host.
  static bool is_out_of_ports(error_code error, const asio::ip::tcp::endpoint& endpoint) {
    return error == boost::system::errc::address_not_available && endpoint.address().is_v4();
  }

  /// Tries the next address. A refusal is the most informative error: neither an unresponsive
  /// address nor a lack of local resources replaces it. [PR-5]
  void failed(IoError error) {
    if (error != IoError::failed && best_error_ != IoError::refused) best_error_ = error;
    ++attempt_;
    handshake_.reset();
    error_code ignored;
    socket_.close(ignored);
    try_next();
  }

  /// Reports the result. Later results are ignored.
  void end(std::variant<IoError, std::unique_ptr<Stream>> result) {
    if (!done_) return;
    ++attempt_;
    timer_.cancel();
    error_code ignored;
    socket_.close(ignored);
    std::exchange(done_, nullptr)(std::move(result));
  }

  LifetimeToken alive_;
  Connected done_;
  Address to_;
  std::shared_ptr<const TlsContext> tls_;
  IpAddresses remaining_;  ///< addresses still to try; the next one is last
  std::optional<IoError> best_error_;
  unsigned attempt_ = 0;  ///< counts the addresses tried; callbacks of an earlier one are ignored
  Socket socket_;
  std::unique_ptr<Connecting> handshake_;
  std::chrono::steady_clock::time_point deadline_;
  StrandTimer timer_;
};

}  // namespace

bool is_local_resource_error(error_code error) {
  return error == asio::error::no_descriptors || error == asio::error::no_buffer_space ||
         error == asio::error::no_memory ||
         error == boost::system::errc::too_many_files_open_in_system;
}

std::optional<IoError> io_error(error_code error) {
  if (!error) return std::nullopt;
  return is_close(error) ? IoError::closed : IoError::failed;
}

std::unique_ptr<Connecting> asio_connect(const Strand& strand, HostResolver& resolver,
                                         const Address& to, std::shared_ptr<const TlsContext> tls,
                                         Millis limit, Connected done) {
  return std::make_unique<AsioConnecting>(strand, resolver, to, std::move(tls), limit,
                                          std::move(done));
}

std::unique_ptr<Stream> make_stream(Socket socket) {
  return std::make_unique<AsioStream>(std::move(socket));
}

}  // namespace sidestep::producer
