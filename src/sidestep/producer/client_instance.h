// The part of a producer that runs on the environment's thread. It owns connections, routes and
// sends. Private to producer.h.
#pragma once

#include "producer/routes/name_servers.h"
#include "producer/sends/dispatcher.h"
#include "producer/sends/prepare.h"
#include "producer/sends/send_queue.h"
#include "producer/settings.h"

namespace sidestep::producer {

class ClientInstance {
 public:
  /// `environment`, `queue` and `monitor` must outlive this object.
  ClientInstance(Environment& environment, SendQueue& queue, ServerMonitor& monitor,
                 Settings settings, protocol::ClientOrigin origin);

  /// Starts the timers. Connections are encrypted unless `tls` is null. Later calls only replace
  /// these two.
  void start(std::vector<Address> name_servers, std::shared_ptr<const TlsContext> tls);
  /// [PR-120] Signs all later requests with these credentials.
  void set_credentials(const Credentials& credentials);
  /// Ends every send, unregisters from the brokers, closes all connections, then calls `done`.
  void shut_down(std::function<void()> done);
  bool was_shut_down() const { return was_shut_down_; }
  Dispatcher& dispatcher() { return dispatcher_; }
  /// The number of requests and probes that have not ended.
  std::size_t open_requests() const { return connections_.pending(); }

 private:
  void update_monitor();
  void log_failed_sends();
  void run_periodic_tasks();
  /// [PR-52] Closes the connections to servers that neither a route nor the list of name servers
  /// names any more.
  void close_unused_connections();
  void send_heartbeats();
  void unregister(std::function<void()> done);
  /// The connections to brokers that take requests.
  std::vector<std::shared_ptr<Connection>> broker_connections() const;

  Environment& environment_;
  Settings settings_;
  SendQueue& queue_;
  ServerMonitor& monitor_;
  bool is_started_ = false, was_shut_down_ = false;
  std::string client_id_;
  std::unique_ptr<Rule> rule_;
  Brokers brokers_;
  Signer signer_;
  Preparer preparer_;
  Connections connections_;
  ConnectionProbes probes_;
  NameServers name_servers_;
  Routes routes_;
  Dispatcher dispatcher_;
  std::unique_ptr<Timer> monitor_timer_;
  std::unique_ptr<Timer> periodic_timer_;
  Millis next_heartbeat_ = 0;
  std::unique_ptr<Timer> unregister_timer_;
};

}  // namespace sidestep::producer
