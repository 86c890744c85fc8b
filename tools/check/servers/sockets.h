// The sockets of a cluster. They carry out the states that a client sees on the network: killed,
// frozen and dropped.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <list>
#include <memory>

#include "check/servers/cluster.h"

namespace sidestep::check {

class Sockets {
 public:
  /// Gives each server a loopback address of its own, and listens there. Throws
  /// boost::system::system_error.
  Sockets(boost::asio::io_context& io, Cluster& cluster);
  /// Call it after a server's state has changed.
  void follow_state(const std::string& server);

 private:
  class Connection;
  using Acceptor = std::shared_ptr<boost::asio::ip::tcp::acceptor>;

  void listen(const std::string& server);
  void accept(const std::string& server, const Acceptor& acceptor);

  boost::asio::io_context& io_;
  Cluster& cluster_;
  std::map<std::string, std::vector<Acceptor>> acceptors_;
  std::map<std::string, std::list<std::shared_ptr<Connection>>> connections_;
};

}  // namespace sidestep::check
