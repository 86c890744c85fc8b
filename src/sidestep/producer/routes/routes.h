// Looks up the routes of topics, and keeps them up to date.
#pragma once

#include "producer/routes/brokers.h"
#include "producer/routes/name_servers.h"
#include "producer/routes/query_limiter.h"
#include "producer/routes/route_log.h"
#include "producer/rule.h"
#include "publish_info.h"

namespace sidestep::producer {

/// The result of a route query.
using RouteResult = std::variant<RouteData, RouteQueryFailure>;

inline bool is_unknown_topic(const RouteResult& found) {
  const auto* failure = std::get_if<RouteQueryFailure>(&found);
  return failure && *failure == RouteQueryFailure::unknown_topic;
}

/// [PR-49] A queue list that many sends and their selectors can hold without copying it.
using SharedQueues = std::shared_ptr<const std::vector<MessageQueue>>;

/// The message queues of a topic, or why there are none. The pointer is null if nothing is known.
using QueuesResult = std::variant<SharedQueues, RouteQueryFailure, RouteError>;

class Routes {
 public:
  /// All callers that wait for a route query get the same result. [PR-49]
  using RouteCallback = std::function<void(RouteResult&)>;
  using QueuesCallback = std::function<void(const QueuesResult&)>;
  /// See watch(). It may outlive this object.
  using Watch = std::shared_ptr<void>;

  struct Intervals {
    Millis poll = 30000;  ///< ms between two route queries of a known topic [PR-15]
    /// the shortest time between two route queries of one topic, in ms …
    Millis min_between = 1000;
    Millis min_for_sends = 100;  ///< … and the same if a send waits for the route query [PR-27] …
    Millis min_unknown = 250;    ///< … and if the topic is unknown [PR-66]
  };

  /// A template's route replaces that of an unknown topic, with at most `template_queues` message
  /// queues on each broker.
  Routes(Environment& environment, Rule& rule, Brokers& brokers, NameServers& name_servers,
         const Signer& signer, Intervals intervals, std::int32_t template_queues);

  void set_log(Log log) { log_.set_log(std::move(log)); }
  /// `moved` is called after a route has changed the address of a master.
  void on_move(std::function<void()> moved) { moved_ = std::move(moved); }
  /// `changed` gets each topic that has a new, non-empty queue list, before any waiting caller.
  void on_new_queues(std::function<void(const std::string&)> changed) {
    queues_changed_ = std::move(changed);
  }
  /// Looks up a topic's route for a send. Calls `done` once, never from within this function. A
  /// topic has at most one route query in progress, and all callers share its result [PR-14]. The
  /// rule gets a found route before `done` is called. From then on, the topic is polled. A topic
  /// that was unknown a moment ago is not looked up again [PR-66].
  void query_route(const std::string& topic, RouteCallback done);
  /// Looks up a topic, and passes its message queues to `done`. The template replaces an unknown
  /// topic [PR-25].
  void query_queues(const std::string& topic, QueuesCallback done);
  /// The same for a send whose route may be out of date. A route query that is already in progress
  /// may bring the outdated route, so the send waits for the next one [PR-27].
  void fresh_queues(const std::string& topic, QueuesCallback done);
  /// Null unless has_queues().
  SharedQueues known_queues(const std::string& topic) const;
  bool has_queues(const std::string& topic) const;
  bool has_writable_topic() const;
  /// [PR-72] Whether the topic has a route of its own, but no writable queue there.
  bool is_unwritable(const std::string& topic) const;
  /// [PR-72] Whether a route query has left the topic without queues for a reason that may pass.
  bool is_outage(const std::string& topic, const QueuesResult& found) const;
  /// [PR-25] Whether the topic has only other queues than this one, and is not an ordered topic.
  bool is_replaced(const std::string& topic, const MessageQueue& queue) const;
  /// [PR-130] Refreshes the topic's route again and again, while any result of this call exists.
  Watch watch(const std::string& topic);
  /// Requests an early route query of a topic. No send waits for the result.
  void refresh(const std::string& topic);
  enum class MasterState : std::uint8_t { working, busy, failed };
  /// [PR-132] Records how the latest attempt for the topic found this master.
  void observe(const std::string& topic, const Address& master, MasterState state);
  /// Brings the next poll of each topic with queues forward.
  void poll_now();
  /// [PR-12] A send with a timeout of so many ms begins, and may need a route query.
  void expect_query(Millis timeout) { name_servers_.shorten_timeouts(timeout); }
  /// The name servers, and what was wrong with them during the last route query.
  NameServerStatus name_server_status() const {
    return {name_servers_.list(), name_servers_.errors()};
  }
  /// The entries of the topic's order configuration that were left out because they are
  /// invalid, or an empty text [QL-15].
  std::string skipped_entries(const std::string& topic) const;
  /// Stops polling.
  void stop();

 private:
  struct TopicState {
    std::string topic;
    std::vector<RouteCallback> waiting;  ///< for the route query in progress, or for the next one
    std::vector<RouteCallback> waiting_for_next;  ///< for the route query after the one in progress
    bool in_flight = false;
    bool polled = false;
    bool is_unknown = false;  ///< the latest route query did not find the topic
    Millis responded_at = 0;  ///< the end of the latest route query
    /// a send has asked for a fresh route since the latest route query began
    bool refresh_requested = false;
    /// the latest route query was for such a send, and brought the same route again
    bool route_unchanged = false;
    std::size_t fingerprint = 0;               ///< of the latest response
    bool uses_template = false;                ///< the topic has the route of the template topic
    std::optional<Millis> last_route_query{};  ///< when the latest route query began
    int misses = 0;         ///< number of route queries in a row that did not find the topic …
    Millis first_miss = 0;  ///< … and the time of the first one
    std::unique_ptr<Timer> next;  ///< for the next route query
    std::weak_ptr<void> watch;
    std::set<std::string> writable;  ///< the brokers with a master and a queue in its own route
    std::map<Address, Millis> failed_at;   ///< the masters whose latest attempt has failed
    std::map<Address, Millis> busy_since;  ///< those that have stored nothing since they were busy

    bool is_template() const { return topic == core::kTemplateTopic; }
    bool has_own_route() const { return polled && !uses_template; }
  };
  /// What a topic's latest route has given.
  struct Published {
    QueuesResult queues;  ///< the rule's queue list, or why the route is invalid
    bool is_ordered = false;
    std::vector<std::string> skipped_entries;
  };
  /// The effect of a route query's result.
  struct Update {
    bool is_applied = false;  ///< a route was found and accepted
    bool has_moved = false;   ///< a broker's master has changed
  };

  TopicState& state_of(const std::string& topic);
  bool has_own_route(const std::string& topic) const;
  NameServers::Classification classify(const std::string& topic, const protocol::Command& response);
  bool is_doubtful(const TopicState& entry, const RouteData& route) const;
  /// Passes the result of a topic's query to `done`, or that of the template if it is unknown.
  void resolve(const std::string& topic, const RouteResult& found, const QueuesCallback& done);
  void notify_if_changed(const std::string& topic, const SharedQueues& before);
  /// Starts a route query as soon as the limiter allows.
  void enqueue_query(TopicState& entry);
  void start_queued_queries();
  void start_query(TopicState& entry);
  /// Begins a route query for the sends that wait, as soon as the minimum interval allows.
  void start_for_sends(TopicState& entry);
  /// Decides after a route query when the next one begins. Forgets the topic if there will be none.
  void schedule_next(TopicState& entry);
  /// How long the topic's next route query has to wait, if two route queries are at least
  /// `min_interval` ms apart.
  Millis delay_until_next(const TopicState& entry, Millis min_interval) const;
  /// [PR-25] Sets the queue list of the rule and the selectors. Returns false if the route is
  /// invalid; the previous list stays then [RT-7].
  bool publish(const std::string& topic, const RouteData& route);
  /// Polls a topic that uses the template's route, because a broker will soon create the topic.
  /// Until then, the template is polled, too, because its brokers may change [PR-17].
  void poll_with_template(const std::string& topic);
  /// [ST-17] Looks up the template, and gives its queues to a topic without queues of its own.
  void use_template(const std::string& topic, RouteCallback done);
  void on_route_response(const std::string& topic, const NameServerResult& response,
                         bool is_refresh);
  void on_template_result(const std::string& topic, const RouteResult& found);
  Update apply(TopicState& entry, const RouteResult& found);
  /// Whether a known topic was deleted. One route query is not enough to know, because a name
  /// server that was just started knows no topics yet. [PR-18]
  bool is_deleted(const TopicState& entry) const;
  void count_miss(TopicState& entry, const RouteResult& found) const;
  /// Forgets a topic. The next send looks it up again.
  void drop(TopicState& entry);
  /// Forgets the template's brokers, unless a topic still uses the template.
  void drop_template();
  void schedule(TopicState& entry, Millis delay);

  Environment& environment_;
  Rule& rule_;
  Brokers& brokers_;
  NameServers& name_servers_;
  const Signer& signer_;
  Intervals intervals_;
  std::int32_t template_queues_;
  std::map<std::string, TopicState> topics_;
  std::map<std::string, Published> published_;  ///< by topic
  bool stopped_ = false;
  QueryLimiter limiter_;
  RouteLog log_;
  std::function<void()> moved_;
  std::function<void(const std::string&)> queues_changed_;
  LifetimeToken alive_;
};

}  // namespace sidestep::producer
