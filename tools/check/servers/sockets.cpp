#include "tools/check/servers/sockets.h"

#include <netinet/in.h>

#include <array>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <random>

#include "sidestep/protocol/frame.h"
#include "tools/check/servers/protocol.h"

namespace sidestep::check {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

namespace {

#ifdef __linux__
constexpr bool kIsLinux = true;
#else
constexpr bool kIsLinux = false;
#endif

constexpr int kVipOffset = 2;  ///< clients with the VIP channel send to a lower port
/// If the servers share a host, each run has a block of ports.
constexpr int kFirstBlock = 20000, kBlocks = 99, kPortsOfBlock = 128, kPortsOfServer = 4;
/// Otherwise a run has a /24 network, whose hosts all use one port of this range.
constexpr int kFirstPort = 12000, kPorts = 8000, kHostsOfNetwork = 254;
constexpr int kMaxAddressTries = 1000;

/// The kernel discards each packet for this socket, and so acknowledges none. A socket that listens
/// ignores connects. The socket demands the highest time to live, which no packet has. Unlike a
/// firewall or a socket filter, that needs no rights. Returns whether the system can do it.
bool try_to_discard_packets([[maybe_unused]] auto& socket) {
#ifdef __linux__
  constexpr int kHighest = 255;
  const bool is_ipv6 = socket.local_endpoint().address().is_v6();
  return ::setsockopt(socket.native_handle(), is_ipv6 ? IPPROTO_IPV6 : IPPROTO_IP,
                      is_ipv6 ? IPV6_MINHOPCOUNT : IP_MINTTL, &kHighest, sizeof kHighest) == 0;
#else
  return false;
#endif
}

/// Only for states that are available.
void discard_packets(auto& socket) {
  if (!try_to_discard_packets(socket))
    throw boost::system::system_error(errno, boost::system::system_category(),
                                      "a test server cannot discard packets");
}

bool loses_packets(State state) { return state == State::gone || state == State::dropped; }

}  // namespace

bool is_available(State state) {
  if (!loses_packets(state)) return true;
  asio::io_context io;
  tcp::acceptor listener(io, {asio::ip::address_v4::loopback(), 0});
  return try_to_discard_packets(listener);
}

bool has_ipv6() {
  asio::io_context io;
  try {
    return tcp::acceptor(io, {asio::ip::address_v6::loopback(), 0}).is_open();
  } catch (const boost::system::system_error&) {
    return false;
  }
}

bool can_count_refusals() {
  asio::io_context io;
  std::ptrdiff_t count = 0;
  return kIsLinux && RefusalCounter(io, asio::ip::address_v4::loopback(), count).is_counting();
}

class Sockets::Connection final : public Link, public std::enable_shared_from_this<Connection> {
 public:
  Connection(tcp::socket socket, ServerContext context)
      : socket_(std::move(socket)), context_(std::move(context)) {
    error_code ignored;
    socket_.set_option(tcp::no_delay(true), ignored);
  }

  bool is_open() const { return socket_.is_open(); }
  bool is_dropped() const { return is_dropped_; }
  bool is_read() const {
    return !is_dropped_ && context_.cluster.state(context_.server) != State::frozen;
  }

  /// Reads, unless the server is frozen. Then the bytes stay in the socket, as they would at a
  /// suspended process.
  void resume_stream() {
    if (std::exchange(is_waiting_, true)) return;
    socket_.async_wait(tcp::socket::wait_read, [this, self = shared_from_this()](error_code error) {
      is_waiting_ = false;
      if (!error && is_read()) read();
    });
  }

  void hand_to(const std::string& server) { context_.server = server; }

  /// As if a firewall had forgotten the connection.
  void drop() {
    if (is_open()) discard_packets(socket_);
    is_dropped_ = true;
  }

  void write(std::string_view bytes) override {
    if (is_dropped_ || is_closing_ || !is_open()) return;
    queued_ += bytes;
    if (queued_.size() > protocol::kFrameLimit) return abort();  // the client does not read
    if (writing_.empty()) write_next(/*piece=*/1);
  }

  /// Closes only the server's direction, and so learns whether the client closes its socket, too.
  void close() override {
    error_code ignored;
    socket_.shutdown(tcp::socket::shutdown_send, ignored);
    is_closing_ = true;
  }

  /// A dropped connection gets a reset. An orderly close could wait forever for an acknowledgement
  /// that the kernel discards, and the client would never learn of it.
  void abort() {
    error_code ignored;
    if (is_dropped_) socket_.set_option(asio::socket_base::linger(true, 0), ignored);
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
  /// Each piece has twice the size of the one before, so that the first ones split the length
  /// field.
  void write_next(std::size_t piece) {
    constexpr Millis kPause = 4;  // lets the client read a piece before the next one comes
    if (queued_.empty()) return;
    const bool is_in_pieces = context_.cluster.state(context_.server) == State::pieces;
    writing_ = queued_.substr(0, is_in_pieces ? piece : queued_.size());
    queued_.erase(0, writing_.size());
    const Millis pause = is_in_pieces && !queued_.empty() ? kPause : 0;
    asio::async_write(socket_, asio::buffer(writing_),
                      [this, pause, self = shared_from_this()](error_code error, std::size_t size) {
                        if (error) return abort();
                        after(pause, [this, size] {
                          writing_.clear();
                          write_next(2 * size);
                        });
                      });
  }

  void read() {
    std::array<char, 65536> chunk;
    error_code error;
    socket_.non_blocking(true, error);
    const std::size_t size = socket_.read_some(asio::buffer(chunk), error);
    if (error == asio::error::would_block) return resume_stream();
    if (error || is_closing_) return abort();
    try {
      if (!protocol_) protocol_ = detect_protocol(chunk.front(), *this, context_);
      protocol_->receive({chunk.data(), size});
    } catch (const UnsupportedProtocol&) {
      throw;
    } catch (const std::exception& violation) {
      context_.cluster.record_refusal(violation.what());
      return abort();
    }
    resume_stream();
  }

  tcp::socket socket_;
  ServerContext context_;
  std::unique_ptr<Protocol> protocol_;
  std::string queued_, writing_;
  bool is_waiting_ = false, is_dropped_ = false, is_closing_ = false;
};

Sockets::Sockets(asio::io_context& io, Cluster& cluster, Hosts hosts)
    : io_(io), cluster_(cluster), hosts_(hosts), shares_host_(hosts != Hosts::ipv4 || !kIsLinux) {
  std::vector<std::string> servers = kNameServers;
  for (const std::string& broker : kBrokers)
    servers.insert(servers.end(), {broker, slave_of(broker)});
  for (int tries = 1;; ++tries) {
    try {
      choose_addresses();
      for (const std::string& server : servers) {
        cluster.addresses[server] = next_address();
        listen(server);
      }
      return;
    } catch (const boost::system::system_error& error) {
      if (error.code() != asio::error::address_in_use || tries == kMaxAddressTries) throw;
      for (const std::string& server : servers) close(server);
    }
  }
}

/// Other programs hardly use such addresses, so they cannot take the port of a killed broker. The
/// ports are below those of clients.
void Sockets::choose_addresses() {
  std::random_device random;
  if (shares_host_) {
    port_ = static_cast<std::uint16_t>(kFirstBlock + random() % kBlocks * kPortsOfBlock);
    port_lock_ = {io_, asio::ip::udp::endpoint(asio::ip::address_v4::loopback(), port_)};
  } else {
    network_ = "127." + std::to_string(1 + random() % 254) + "." + std::to_string(random() % 256);
    port_ = static_cast<std::uint16_t>(kFirstPort + random() % kPorts);
  }
}

protocol::Address Sockets::next_address() {
  const int index = given_addresses_++;
  if (!shares_host_) return {network_ + "." + std::to_string(1 + index % kHostsOfNetwork), port_};
  const int offset = index * kPortsOfServer % kPortsOfBlock + kVipOffset;
  const auto port = static_cast<std::uint16_t>(port_ + offset);
  if (hosts_ == Hosts::names) return {kHostName, port};
  return {hosts_ == Hosts::ipv6 ? kIpv6Host : "127.0.0.1", port};
}

void Sockets::listen(const std::string& server) {
  if (hosts_ != Hosts::names)
    return listen_at(server, asio::ip::make_address(cluster_.addresses.at(server).host));
  listen_at(server, asio::ip::address_v4::loopback());
  try {
    listen_at(server, asio::ip::address_v6::loopback());  // the name may resolve to both
  } catch (const boost::system::system_error& error) {
    if (error.code() == asio::error::address_in_use) throw;  // else this machine has no IPv6
  }
}

void Sockets::listen_at(const std::string& server, const asio::ip::address& host) {
  const int main_port = cluster_.addresses.at(server).port;
  for (const int port : {main_port, main_port - kVipOffset}) {
    const tcp::endpoint endpoint(host, static_cast<std::uint16_t>(port));
    const auto acceptor = std::make_shared<tcp::acceptor>(io_, endpoint);
    acceptors_[server].push_back(acceptor);
    accept(server, acceptor);
  }
}

void Sockets::accept(const std::string& server, const Acceptor& acceptor) {
  acceptor->async_accept([this, server, acceptor](error_code error, tcp::socket socket) {
    if (!acceptor->is_open()) return;
    // On macOS, Asio sets an option of the new socket, which may fail if the client has reset it.
    if (!kIsLinux && error == asio::error::invalid_argument) return accept(server, acceptor);
    if (error)
      throw boost::system::system_error(error,
                                        "a test server cannot accept a connection; lower --jobs");
    ++accepted_;
    connections_[server].remove_if([](const auto& connection) { return !connection->is_open(); });
    const auto connection =
        std::make_shared<Connection>(std::move(socket), ServerContext{cluster_, server});
    connections_[server].push_back(connection);
    connection->resume_stream();
    accept(server, acceptor);
  });
}

void Sockets::close(const std::string& server) {
  stop_listening(server);
  for (const auto& connection : std::exchange(connections_[server], {})) connection->abort();
}

void Sockets::stop_listening(const std::string& server) {
  refusal_counters_.erase(server);
  for (const Acceptor& acceptor : std::exchange(acceptors_[server], {})) {
    // A program that is just starting may still have a copy of the socket, and would keep the port.
    ::shutdown(acceptor->native_handle(), SHUT_RDWR);
    acceptor->close();
  }
}

void Sockets::move(const std::string& server) {
  close(server);
  cluster_.addresses[server] = next_address();
}

void Sockets::swap_with_slave(const std::string& broker) {
  const std::string slave = slave_of(broker);
  stop_listening(broker);
  stop_listening(slave);
  std::swap(cluster_.addresses.at(broker), cluster_.addresses.at(slave));
  std::swap(connections_[broker], connections_[slave]);
  for (const std::string& server : {broker, slave})
    for (const auto& connection : connections_[server]) connection->hand_to(server);
  follow_state(slave);
}

void Sockets::follow_state(const std::string& server) {
  const State state = cluster_.state(server);
  if (state == State::killed) {
    close(server);
    if (shares_host_) return;  // other programs connect to that host, too
    const auto host = asio::ip::make_address_v4(cluster_.addresses.at(server).host);
    refusal_counters_.try_emplace(server, io_, host, refused_);
    return;
  }
  refusal_counters_.erase(server);
  const bool machine_recovers = state != State::gone && gone_.erase(server) > 0;
  if (machine_recovers) close(server);
  if (acceptors_[server].empty()) listen(server);
  if (state == State::gone) {
    gone_.insert(server);
    for (const Acceptor& acceptor : acceptors_[server]) discard_packets(*acceptor);
  }
  for (const auto& connection : connections_[server]) {
    if (loses_packets(state))
      connection->drop();
    else if (connection->is_dropped() && state == State::healthy)
      connection->abort();
    else
      connection->resume_stream();
  }
}

std::map<std::string, std::ptrdiff_t> Sockets::open() const {
  std::map<std::string, std::ptrdiff_t> counts;
  for (const auto& [server, connections] : connections_) {
    if (cluster_.state(server) == State::stopping) continue;  // its exit will close them all
    counts[server] = std::ranges::count_if(connections, [](const auto& connection) {
      return connection->is_open() && connection->is_read();
    });
  }
  return counts;
}

}  // namespace sidestep::check
