// The route cache. Each topic that is in use has one coroutine that asks the name servers, so it
// never has two queries in flight [PR-14]. A failed query leaves the cached route in use [PR-16].
#pragma once

#include "producer/centre/name_servers.h"
#include "producer/centre/rule.h"

namespace sidestep::producer {

/// What the producer knows about a topic. A send holds it, which keeps it up to date.
class Topic {
 public:
  Topic(Network& network, std::string_view topic) : name(topic), poller_(network) {}

  bool has_queues() const { return !route.list.queues.empty(); }
  /// Why the topic has no queues.
  SendError error() const;

  const std::string name;
  TopicRoute route;
  /// Why the latest query has failed, if it has. `unknown_topic` is reliable, whereas any other
  /// failure may pass.
  std::optional<RouteQueryFailure> failure;
  bool is_outdated = false;  ///< the route dates from before a long time without sends
  bool is_behind_proxy = false;
  bool has_stored = false;  ///< a broker has confirmed one of its messages

 private:
  friend class Routes;
  std::optional<SendError> error_;  ///< of the latest query
  WaitList waiting_;
  Signal poller_;
  Time used_at_{}, queried_at_{};
  bool is_polled_ = false, needs_refresh_ = false;
  bool has_route_ = false, has_own_route_ = false;  ///< the first may be that of the template
};

class Routes {
 public:
  /// `rule` gets the queues of each route.
  Routes(Context& context, const std::vector<Address>& name_servers, Rule& rule)
      : context_(context), rule_(rule), name_servers_(context, name_servers) {}

  /// Returns a topic for a send, and looks it up unless it is being polled.
  std::shared_ptr<Topic> use(std::string_view name);
  /// Looks the topic up soon. Then `mailbox` gets an Event::route.
  void query(Topic& topic, Mailbox& mailbox);
  /// [ST-30] Looks the topic up within a second.
  void refresh(Topic& topic);

  /// A master counts as failing from `time` on, unless it has confirmed a message by then.
  void suspect(const Address& master, Time time);
  void on_confirmed(const Address& master) { suspects_.erase(master); }

  void stop();

 private:
  awaitable<void> poll(std::shared_ptr<Topic> topic);
  awaitable<void> update(Topic& topic);
  void apply(Topic& topic, std::span<const TopicRoute> offers);
  void record_failure(Topic& topic, const RouteResponses& responses);

  Context& context_;
  Rule& rule_;
  NameServers name_servers_;
  std::map<std::string, std::shared_ptr<Topic>, std::less<>> topics_;
  std::map<Address, Time> suspects_;
  /// Until then, "unknown topic" may only mean that the brokers have not registered yet.
  Time recovering_until_{};
  bool is_stopped_ = false;
};

}  // namespace sidestep::producer
