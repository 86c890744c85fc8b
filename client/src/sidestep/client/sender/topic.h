// What the producer knows about a topic. Routes keeps it up to date.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "route_choice.h"
#include "sidestep/send_types.h"

namespace sidestep::client {

struct Topic {
  bool has_queues() const { return !route.list.queues.empty(); }
  /// Whether a send can choose its queue without a query.
  bool is_usable() const { return has_queues() && !is_outdated; }

  /// Why the topic has no queues.
  SendError error() const {
    if (query_error) return *query_error;
    return {SendErrorKind::expired_unsent, 0, "name_servers",
            "the send timed out before a name server gave the route of topic " + name};
  }

  std::string name;
  TopicRoute route{};
  std::optional<RouteQueryFailure> failure{};  ///< of the latest query
  /// [PR-66] The latest query has shown that waiting for a route will not help.
  bool has_final_error = false;
  std::optional<SendError> query_error{};  ///< of the latest query, also if it found no queues
  bool is_outdated = false;  ///< the route dates from before a long time without sends
  bool has_stored = false;   ///< a broker has confirmed one of its messages
  /// [PR-19] Where requests stay although the route names another master.
  std::set<Address> worth_waiting{};
  /// [PR-155] The brokers that update_timed_list() has left out. Unset: the rule has no such list.
  std::optional<std::set<std::string>> timed_list_lacks{};
};

}  // namespace sidestep::client
