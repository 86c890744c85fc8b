// The part of a producer that runs on the environment's thread. It owns connections, routes and sends. Private to producer.h.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "net/call.h"
#include "net/detector.h"
#include "net/routes/name_servers.h"
#include "net/sends/backlog.h"
#include "net/sends/sends.h"
#include "net/settings.h"

namespace sidestep::net {

class ClientInstance {
 public:
  ClientInstance(Environment& environment, Settings settings, wire::ClientOrigin origin);
  ~ClientInstance();
  ClientInstance(const ClientInstance&) = delete;
  ClientInstance& operator=(const ClientInstance&) = delete;

  /// Starts the timers. Connections are encrypted unless `tls` is null. Only the first call has an effect. The first send opens the first
  /// connection.
  void start(std::vector<Address> name_servers, std::shared_ptr<const TlsContext> tls);
  /// What start() and refuse_sends() have set.
  struct StartState {
    core::ServiceState service;
    std::vector<Address> name_servers;
    std::shared_ptr<const TlsContext> tls;
  };
  StartState start_state() const { return {service_, name_servers_.list(), connections_.tls()}; }
  /// Brings a new client instance into the state of an earlier one.
  void restore(const StartState& other);
  /// Ends all later sends with `shut_down`.
  void refuse_sends();
  /// Ends every send, unregisters from the brokers, closes all connections, then calls `done`.
  void shut_down(std::function<void()> done);
  /// `called_at`: the time of the user's call, from which on the timeout counts. `after_shutdown`: the call came after a shutdown had
  /// begun.
  void send(Call&& call, Millis called_at, bool after_shutdown, SendCallback done);
  /// Once a second, `report` gets the brokers that are isolated.
  void report_isolated(std::function<void(const std::set<std::string>&)> report) { report_isolated_ = std::move(report); }
  void set_name_servers(std::vector<Address> list) { name_servers_.replace(std::move(list)); }
  /// The number of sends, requests and probes that have not ended.
  std::size_t pending() const { return sends_.in_flight() + connections_.pending() + detector_.in_flight() + selections_.size(); }

 private:
  struct PendingSelection;
  using ShutdownCallbacks = std::vector<std::function<void()>>;  ///< callbacks for the end of a shutdown

  void begin_selection(SendOrder&& order, Call&& call, SendCallback done);
  /// `found` is nullptr if the send timed out.
  void on_route_result(const std::shared_ptr<PendingSelection>& selection, const QueuesResult* found);
  void select(const std::shared_ptr<PendingSelection>& selection, const SharedQueues& queues);
  /// Begins the send, or ends it with an error.
  void finish_selection(const std::shared_ptr<PendingSelection>& selection, std::optional<SendError> error);
  void update_isolated();
  void run_periodic_tasks();
  /// [PR-52] Closes the connections to servers that neither a route nor the list of name servers names any more.
  void close_unused_connections();
  void send_heartbeats();
  void unregister(const std::function<void()>& done);
  /// Sends a request to each broker with an open connection, and returns their number. `on_response` is called for each request that ended;
  /// it is empty for oneway requests.
  std::size_t send_to_brokers(wire::Command command, const std::function<void()>& on_response);

  Environment* environment_;
  Settings settings_;
  core::ServiceState service_ = core::ServiceState::not_started;
  bool was_started_ = false;
  std::string client_id_;
  Preparer preparer_;
  Rule rule_;
  Brokers brokers_;
  Signer signer_;
  Connections connections_;
  ConnectionChecks checks_;
  NameServers name_servers_;
  Routes routes_;
  Sends sends_;
  Backlog backlog_;
  Detector detector_;
  std::set<std::shared_ptr<PendingSelection>> selections_;
  std::set<std::string> isolated_;
  std::unique_ptr<Timer> isolated_timer_;
  std::function<void(const std::set<std::string>&)> report_isolated_;
  std::unique_ptr<Timer> periodic_timer_;
  Millis next_heartbeat_ = 0;
  std::unique_ptr<Timer> unregister_timer_;
  std::weak_ptr<ShutdownCallbacks>
      shutdown_callbacks_;  ///< for the shutdown in progress; owned by its timer, because the callbacks may own this object
};

}  // namespace sidestep::net
