// What the servers of one run know and decide, whatever protocol the client speaks. No I/O.
#pragma once

#include "sidestep/protocol/address.h"
#include "tools/check/servers/consumer.h"
#include "tools/test_cluster/response_writer.h"

namespace sidestep::check {

/// The only name that each machine resolves to itself.
inline const std::string kHostName = "localhost";
inline const std::string kIpv6Host = "::1";

/// What a broker does with a request that has messages.
struct Reply {
  enum class Kind : std::uint8_t {
    confirm,
    busy,
    unavailable,
    error,
    forbidden,
    go_away,
    illegal,
    no_topic,
    no_queue,
    silence,
    close
  };
  Kind kind = Kind::confirm;
  Millis delay = 0;
  bool is_flushed = true;  ///< if false, the confirmation has the status 10, 11 or 12
};

class Cluster {
 public:
  /// All servers are healthy, and each broker has four queues of the usual topics. Writes
  /// what happens to `record`.
  Cluster(Record& record, test_cluster::ServerSeries routes);

  void apply(const SetState& set);
  void apply(const SetRoute& route);
  /// The broker's master becomes its slave, and the other way round. Sockets swaps their addresses.
  void fail_over(const std::string& broker);
  State state(const std::string& server) const { return states_.at(server).state; }
  /// What a client meets that announces this version of the remoting protocol.
  State state_for(const std::string& server, std::int32_t version) const;
  std::vector<std::string> unhealthy_servers() const;
  /// Gives a topic the usual route, unless the topic has a writable queue.
  void make_writable(const std::string& topic);
  /// The writable queues of the healthy brokers.
  std::set<MessageQueue> usable(const std::string& topic) const;

  /// From now on only brokers count, not queues: a real proxy chooses the queue itself.
  void record_grpc() { record_.is_grpc = true; }
  /// A server refuses a request, or cannot read it.
  void record_refusal(std::string_view reason);
  /// `request` is its code, or the name of its method.
  void record_unknown(const std::string& server, const std::string& request) {
    record_.unknown_requests.insert(request +
                                    (is_name_server(server) ? " to NAMESRV_ADDR" : " to a broker"));
  }
  void record_route_query() { record_.route_queries.push_back(record_.now()); }
  /// The brokers that the name server knows.
  const std::vector<RouteEntry>& registered() const { return routes_.at(kTopic); }
  /// How long the response to a route query takes. Call it once for each query.
  Millis route_delay(const std::string& topic);
  /// Responds to a client's route query. Null: there is no such topic.
  const std::vector<RouteEntry>* query_route(const std::string& topic);
  /// `messages` has one element, or those of a batch. `version` is that of state_for(), and 0 for
  /// gRPC.
  Reply receive(const std::string& topic, const MessageQueue& queue,
                const std::vector<Arrival>& messages, std::int32_t version);

  std::map<std::string, protocol::Address> addresses;  ///< by server
  const test_cluster::ServerSeries series;             ///< whose routes the name server writes

 private:
  void record_change(const std::string& server);
  /// In the order of the route.
  std::vector<MessageQueue> writable(const std::string& topic) const;
  std::optional<std::size_t> send_of(const std::string& topic, const Arrival& message) const;
  Reply decide(const std::string& topic, const MessageQueue& queue, const SetState& set) const;

  Record& record_;
  std::map<std::string, SetState> states_;                 ///< by server
  std::map<std::string, std::vector<RouteEntry>> routes_;  ///< by topic, like the next three
  std::map<std::string, std::set<MessageQueue>> offered_;
  std::map<std::string, std::optional<std::size_t>> last_read_;  ///< indices of Record::routes
  std::set<std::string> queried_topics_;
  /// a broker keeps its queues when it leaves the route
  std::map<std::string, std::map<std::string, RouteEntry>> known_;
};

}  // namespace sidestep::check
