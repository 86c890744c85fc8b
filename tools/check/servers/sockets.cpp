#include "check/servers/sockets.h"

#include <linux/filter.h>

#include <array>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <random>

#include "check/servers/protocol.h"
#include "protocol/frame.h"

namespace sidestep::check {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

class Sockets::Connection final : public Link, public std::enable_shared_from_this<Connection> {
 public:
  Connection(tcp::socket socket, Site site) : socket_(std::move(socket)), site_(std::move(site)) {
    error_code ignored;
    socket_.set_option(tcp::no_delay(true), ignored);
  }

  bool is_open() const { return socket_.is_open(); }

  /// Reads, unless the server is frozen. Then the bytes stay in the socket, as they would at a
  /// suspended process.
  void go_on() {
    if (std::exchange(is_waiting_, true)) return;
    socket_.async_wait(tcp::socket::wait_read, [this, self = shared_from_this()](error_code error) {
      is_waiting_ = false;
      if (!error && !is_dropped_ && site_.cluster.state(site_.server) != State::frozen) read();
    });
  }

  /// The kernel discards each packet, and so acknowledges none: as if a firewall had forgotten the
  /// connection.
  void drop() {
    sock_filter discard{BPF_RET | BPF_K, 0, 0, 0};
    const sock_fprog program{1, &discard};
    ::setsockopt(socket_.native_handle(), SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program);
    is_dropped_ = true;
  }

  void write(std::string_view bytes) override {
    if (is_dropped_ || !is_open()) return;
    queued_ += bytes;
    if (queued_.size() > protocol::kFrameLimit) return close();  // the client does not read
    if (queued_.empty() || !writing_.empty()) return;
    writing_.swap(queued_);
    asio::async_write(socket_, asio::buffer(writing_),
                      [this, self = shared_from_this()](error_code error, std::size_t) {
                        writing_.clear();
                        error ? close() : write("");
                      });
  }

  void close() override {
    error_code ignored;
    socket_.close(ignored);
  }

  void after(Millis delay, std::function<void()> work) override {
    if (delay == 0) return work();
    const auto timer = std::make_shared<asio::steady_timer>(socket_.get_executor(),
                                                            std::chrono::milliseconds(delay));
    timer->async_wait(
        [self = shared_from_this(), timer, work = std::move(work)](error_code) { work(); });
  }

 private:
  void read() {
    std::array<char, 65536> chunk;
    error_code error;
    socket_.non_blocking(true, error);
    const std::size_t size = socket_.read_some(asio::buffer(chunk), error);
    if (error == asio::error::would_block) return go_on();
    if (error) return close();
    try {
      if (!protocol_) protocol_ = speak(chunk.front(), *this, site_);
      protocol_->receive({chunk.data(), size});
    } catch (const std::exception& violation) {
      site_.cluster.note_violation(site_.server, violation.what());
      return close();
    }
    go_on();
  }

  tcp::socket socket_;
  Site site_;
  std::unique_ptr<Protocol> protocol_;
  std::string queued_, writing_;
  bool is_waiting_ = false, is_dropped_ = false;
};

/// Other programs hardly use such addresses, so they can't take the port of a killed broker. The
/// ports are below those of clients.
Sockets::Sockets(asio::io_context& io, Cluster& cluster) : io_(io), cluster_(cluster) {
  std::random_device random;
  for (int tries = 1;; ++tries) {
    const std::string network =
        "127." + std::to_string(1 + random() % 254) + "." + std::to_string(random() % 256) + ".";
    const auto port = static_cast<std::uint16_t>(12000 + random() % 8000);
    try {
      for (std::size_t i = 0; i < kServers.size(); ++i) {
        cluster.addresses[kServers[i]] = {network + std::to_string(i + 1), port};
        listen(kServers[i]);
      }
      return;
    } catch (const boost::system::system_error& error) {
      if (error.code() != asio::error::address_in_use || tries == 20) throw;
      for (const auto& [server, acceptors] : std::exchange(acceptors_, {}))
        for (const Acceptor& acceptor : acceptors) acceptor->close();
    }
  }
}

void Sockets::listen(const std::string& server) {
  constexpr int kVipOffset = 2;  // clients with the VIP channel send to a lower port
  const producer::Address& address = cluster_.addresses.at(server);
  for (const int port : {int{address.port}, address.port - kVipOffset}) {
    const tcp::endpoint endpoint(asio::ip::make_address(address.host),
                                 static_cast<std::uint16_t>(port));
    accept(server, acceptors_[server].emplace_back(std::make_shared<tcp::acceptor>(io_, endpoint)));
  }
}

void Sockets::accept(const std::string& server, const Acceptor& acceptor) {
  acceptor->async_accept([this, server, acceptor](error_code error, tcp::socket socket) {
    if (!acceptor->is_open()) return;
    if (error)
      throw boost::system::system_error(error,
                                        "a test server can't accept a connection; lower --jobs");
    connections_[server].remove_if([](const auto& connection) { return !connection->is_open(); });
    connections_[server]
        .emplace_back(std::make_shared<Connection>(std::move(socket), Site{cluster_, server}))
        ->go_on();
    accept(server, acceptor);
  });
}

void Sockets::follow_state(const std::string& server) {
  const State state = cluster_.state(server);
  if (state == State::killed) {
    for (const Acceptor& acceptor : std::exchange(acceptors_[server], {})) acceptor->close();
    for (const auto& connection : std::exchange(connections_[server], {})) connection->close();
    return;
  }
  if (acceptors_[server].empty()) listen(server);
  for (const auto& connection : connections_[server])
    state == State::dropped ? connection->drop() : connection->go_on();
}

}  // namespace sidestep::check
