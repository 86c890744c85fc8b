// Test brokers and a name server that listen on 127.0.0.1 and run on their own thread.
#pragma once

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "tools/test_cluster/asio_environment.h"
#include "tools/test_cluster/broker.h"
#include "tools/test_cluster/name_server.h"

namespace sidestep::test_cluster {

class Cluster {
 public:
  /// Starts the brokers a, b, c, … (at most 26) on free ports. The name server listens on `port`,
  /// or on a free port if `port` is 0. Throws std::system_error if a server cannot listen. Like
  /// real servers, these close a connection after `idle_timeout` ms without a request.
  explicit Cluster(std::size_t brokers, std::uint16_t port = 0, Millis idle_timeout = 120000);
  ~Cluster();
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;

  /// The name server's address as `host:port`: the value for Settings::name_servers.
  std::string name_servers() const { return protocol::text(name_server_.address()); }
  /// Runs `work` on the servers' thread and waits until it is done. Call the functions below only
  /// from inside `work`.
  void with(const std::function<void(Cluster&)>& work);

  /// Creates or replaces the route of a topic: `queues` message queues on each broker.
  void publish(const std::string& topic, std::int32_t queues);
  NameServer& name_server() { return name_server_; }
  Broker& broker(std::size_t i) { return *brokers_.at(i); }
  std::size_t size() const { return brokers_.size(); }

 private:
  void close_idle();

  boost::asio::io_context context_;
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard_{
      context_.get_executor()};
  AsioEnvironment environment_{context_};
  NameServer name_server_;
  std::vector<std::unique_ptr<Broker>> brokers_;
  Millis idle_timeout_;
  std::thread thread_;
};

}  // namespace sidestep::test_cluster
