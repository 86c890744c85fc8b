// Sends requests to name servers, one server at a time. Stays with a server that works.
#pragma once

#include <list>

#include "producer/io/request.h"

namespace sidestep::producer {

/// The name servers, for error messages. Valid until the list changes or a route query ends.
struct NameServerStatus {
  std::span<const Address> list;
  std::string_view errors;  ///< see NameServers::errors()
};

using NameServerResult = std::variant<protocol::Command, RouteQueryFailure>;

/// Whether the query failed because no name server responded.
inline bool is_unreachable(RouteQueryFailure failure) {
  return failure == RouteQueryFailure::connect_failed || failure == RouteQueryFailure::timed_out;
}

/// What a name server's response says about a topic. Unless the response is good, another server
/// may know more.
enum class RouteResponse : std::uint8_t {
  good,
  topic_not_found,
  no_queues,  ///< the route has no queues, and the topic has none so far
  /// the topic would lose its last queue, so slow servers get all the time that is left
  would_remove_all_queues,
  doubtful,     ///< [PR-132] the route is usable, but contradicts the brokers' own responses
  unavailable,  ///< the server is not ready, or busy
  invalid,
};

/// [PR-12] [PR-13] Sends route queries to one name server for as long as it responds, and
/// otherwise fails over to the next one in the list.
class NameServers {
 public:
  /// Begins with a random server of the list. `limit`: ms for a query. `send_timeout`: ms that a
  /// send usually has. `connections` must outlive this object.
  NameServers(Environment& environment, Connections& connections, std::vector<Address> list,
              Millis limit, Millis send_timeout);
  ~NameServers();

  struct Classification {
    RouteResponse kind = RouteResponse::good;
    std::string error;  ///< why the response is invalid
  };
  using Classifier = std::function<Classification(const protocol::Command&)>;

  /// Asks one server after the other until one gives a good response. All of this takes at most
  /// `limit` ms. If no response is good, `done` gets the first doubtful one, or else one without
  /// queues, or else the first valid one, or else the last invalid one. `done` is called once,
  /// never from within async_query().
  void async_query(protocol::Command request, Classifier classify,
                   std::function<void(NameServerResult)> done);
  /// [PR-12] A send with a timeout of `send_timeout` ms needs a route. During that time, each
  /// server first gets a tenth of it.
  void shorten_timeouts(Millis send_timeout);
  /// Replaces the list at once, also for queries in progress. Closes the connections to the servers
  /// that are no longer in it.
  void replace(std::vector<Address> list);
  /// [PR-65] The next query begins with another server.
  void rotate_servers();
  /// Asks no further server. A query in progress ends together with its current server's turn;
  /// later queries fail at once.
  void stop() { stopped_ = true; }
  const std::vector<Address>& list() const { return list_; }
  /// What was wrong with each server during the last query, if no server gave a good response.
  /// Empty if all servers responded, but do not know the topic.
  const std::string& errors() const { return errors_; }
  /// Whether no server responded to the latest query, except that it is unavailable.
  bool are_unreachable() const { return are_unreachable_; }
  /// When the latest such query ended.
  std::optional<Millis> last_unreachable_at() const { return last_unreachable_at_; }

 private:
  struct Query;
  /// All servers, in the order in which they are to be asked. The first one is last.
  std::vector<Address> servers_in_order() const;
  void switch_to_new_list(Query& query);
  bool is_first_try(Query& query) const;
  Millis current_first_try_timeout() const;
  void start_timeout(Query& query);
  void try_next_server(Query& query);
  void on_result(Query& query, Request::Result result);
  void rotate_addresses(const std::string& host);
  void return_to_timed_out_address(Query& query);
  void try_other_address(Query& query);
  static bool accept(Query& query, const protocol::Command& response);
  void finish_try(Query& query, NameServerResult response);
  void set_current(const Address& server, std::size_t offset);

  Environment& environment_;
  Connections& connections_;
  std::vector<Address> list_;
  std::size_t current_ = 0;
  /// By host: the number of the address in use, modulo the number of addresses
  std::map<std::string, std::size_t> address_index_;
  Millis limit_;
  Millis first_try_timeout_;        ///< ms to wait for a server before the next one is asked
  Millis short_timeout_ = 0;        ///< replaces `first_try_timeout_` …
  Millis short_timeout_until_ = 0;  ///< … until this time
  std::list<Query> queries_;
  std::string errors_;
  bool are_unreachable_ = false;
  std::optional<Millis> last_unreachable_at_;
  bool stopped_ = false;
};

}  // namespace sidestep::producer
