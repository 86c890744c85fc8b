// The sockets of a cluster. They carry out the states that a client sees on the network: killed,
// gone, frozen, dropped and pieces.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/udp.hpp>
#include <list>
#include <memory>

#include "tools/check/servers/cluster.h"
#include "tools/check/servers/refusals.h"

namespace sidestep::check {

/// Whether a server can be in this state on this system. Losing packets needs Linux.
bool is_available(State state);
/// Whether this machine has a loopback address for IPv6.
bool has_ipv6();
/// Whether this process can count the connects to a killed server.
bool can_count_refusals();

class Sockets {
 public:
  /// Gives each server a loopback address of its own, and listens there. With host names or IPv6,
  /// and on systems with only one such address, each server gets a port of one host instead. Throws
  /// boost::system::system_error.
  Sockets(boost::asio::io_context& io, Cluster& cluster, Hosts hosts);
  /// Call it after a server's state has changed.
  void follow_state(const std::string& server);
  /// Closes the server's sockets, and gives it a new address. Call follow_state() next.
  void move(const std::string& server);
  /// The broker and its slave exchange their addresses and their open connections. Call
  /// follow_state() next.
  void swap_with_slave(const std::string& broker);

  /// How many connections the servers have accepted.
  std::ptrdiff_t accepted() const { return accepted_; }
  /// How many connects the killed servers have refused, as far as RefusalCounter can tell.
  std::ptrdiff_t refused() const { return refused_; }
  /// By server, how many connections the client keeps open, among those whose end the server would
  /// notice. A stopping server does not count.
  std::map<std::string, std::ptrdiff_t> open() const;

 private:
  class Connection;
  using Acceptor = std::shared_ptr<boost::asio::ip::tcp::acceptor>;

  void choose_addresses();
  protocol::Address next_address();
  void close(const std::string& server);
  void stop_listening(const std::string& server);
  void listen(const std::string& server);
  void listen_at(const std::string& server, const boost::asio::ip::address& host);
  void accept(const std::string& server, const Acceptor& acceptor);

  boost::asio::io_context& io_;
  Cluster& cluster_;
  const Hosts hosts_;
  const bool shares_host_;  ///< the servers differ only in their ports
  /// keeps other runs away from our ports of a shared host, also while a server is killed
  boost::asio::ip::udp::socket port_lock_{io_};
  std::string network_;  ///< the first three numbers of all addresses
  std::uint16_t port_ = 0;
  int given_addresses_ = 0;
  std::ptrdiff_t accepted_ = 0, refused_ = 0;
  std::map<std::string, RefusalCounter> refusal_counters_;
  std::set<std::string> gone_;
  std::map<std::string, std::vector<Acceptor>> acceptors_;
  std::map<std::string, std::list<std::shared_ptr<Connection>>> connections_;
};

}  // namespace sidestep::check
