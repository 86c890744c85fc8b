// What the servers of one run know and decide, whatever protocol the client speaks. No I/O.
#pragma once

#include "sidestep/protocol/address.h"
#include "tools/check/record.h"

namespace sidestep::check {

/// The only name that each machine resolves to itself.
inline const std::string kHostName = "localhost";

/// What a broker does with a request that has messages.
struct Reply {
  enum class Kind : std::uint8_t {
    confirm,
    busy,
    unavailable,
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

/// A message as a request carries it.
struct Arrival {
  std::optional<std::string> body;  ///< absent: compressed in a way that the check cannot read
  std::string id;                   ///< the client's message id; may be empty
};

class Cluster {
 public:
  /// All servers are healthy, and each broker has four queues of the usual topics. Writes
  /// what happens to `record`.
  explicit Cluster(Record& record);

  void apply(const SetState& set);
  void apply(const SetRoute& route);
  State state(const std::string& server) const { return states_.at(server).state; }
  std::vector<std::string> unhealthy_servers() const;
  /// Gives a topic the usual route, unless the topic has a writable queue.
  void make_writable(const std::string& topic);
  /// The writable queues of the healthy brokers.
  std::set<MessageQueue> usable(const std::string& topic) const;

  /// From now on only brokers count, not queues: a real proxy chooses the queue itself.
  void record_grpc() { record_.is_grpc = true; }
  /// The client has sent bytes that the server cannot read.
  void record_violation(const std::string& server, const std::string& what) {
    record_.note("sidestep: " + server + " closes a connection: " + what + "\n");
  }
  /// How long the response to a route query takes. Call it once for each query.
  Millis route_delay(const std::string& topic);
  /// Responds to a client's route query. Null: there is no such topic.
  const std::vector<RouteEntry>* query_route(const std::string& topic);
  /// `messages` has one element, or those of a batch.
  Reply receive(const std::string& topic, const MessageQueue& queue,
                const std::vector<Arrival>& messages);

  std::map<std::string, protocol::Address> addresses;  ///< by server

 private:
  void record_change(const std::string& server);
  /// In the order of the route.
  std::vector<MessageQueue> writable(const std::string& topic) const;
  std::optional<std::size_t> send_of(const std::string& topic, const Arrival& message) const;
  Reply decide(const std::string& topic, const MessageQueue& queue) const;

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
