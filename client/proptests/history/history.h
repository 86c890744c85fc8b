// What the user and the servers have seen in one run of a scenario. All times are in ms.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <set>
#include <string>
#include <vector>

#include "client/proptests/history/scenario.h"
#include "sidestep/client/counters.h"

namespace sidestep::proptests::history {

/// Where a broker has stored a message.
struct Copy {
  std::string host;  ///< test brokers do not replicate, so each master has its own offsets
  std::string topic;
  MessageQueue queue;
  std::int64_t offset = 0;
};

/// What has happened to the servers up to some moment.
struct ClusterState {
  int faults = 0;  ///< so far; also routes that are stale or have no queues
  int route_changes = 0;
  bool has_c_refused = false;  ///< an illegal message, for which a rule may isolate it
  Millis healthy_for = 0;  ///< how long the routes have been stable, and their servers have worked
};

/// One call of a send function, with one message.
struct SendRecord {
  Send call;
  std::size_t number = 0;  ///< its index in History::sends
  std::string id{};
  std::string topic{};
  Millis called_at = 0;
  Millis timeout = 0;
  int ahead = 0;            ///< the sends in progress at the call
  int batchable_ahead = 0;  ///< those of them that is_batchable()
  bool is_after_shutdown = false;
  bool is_control = false;  ///< made before the first step, or long after the last fault
  /// When the user or the limit of a shutdown cancels it, if it is still in progress.
  Millis cancelled_at = INT64_MAX;

  int results = 0;  ///< the calls of its callback
  client::SendResult result{};
  Millis ended_at = 0;
  ClusterState cluster{};  ///< at its end
  int requests = 0;        ///< that had left the producer with its message by then

  int refusals_as_illegal = 0;  ///< of requests with its message
  std::vector<Copy> copies{};

  Millis duration() const { return ended_at - called_at; }
  bool is_async() const { return call.mode == Mode::async || call.mode == Mode::batch; }
  bool has_key() const { return call.target == Target::key_0 || call.target == Target::key_3; }
  bool is_batchable() const {
    return call.mode == Mode::async &&
           (call.content == Content::plain || call.content == Content::tagged);
  }
  bool failed_with(auto... kinds) const {
    return result.error && ((result.error->kind == kinds) || ...);
  }
};

/// A flush or a shutdown.
struct WaitRecord {
  bool is_shutdown = false;
  std::size_t earlier_sends = 0;
  Millis called_at = 0;
  int results = 0;
  Millis ended_at = 0;
  bool has_overtaken_a_send = false;  ///< its callback ran before that of an earlier send
};

struct History {
  Setup setup;
  std::deque<SendRecord> sends{};
  std::deque<WaitRecord> waits{};
  std::vector<client::QueuesResult> queue_lists{};
  std::size_t max_pending = 0;       ///< the highest pending() after an async send was admitted
  std::set<std::string> isolated{};  ///< the brokers that the log has ever called so
  std::set<std::string> faulty{};    ///< the brokers that ever had a fault, or left a route
  std::map<std::string, int> refusals_as_illegal{};  ///< by broker
  bool has_corruption = false;  ///< so a response or a route may have been false

  // After the last send and a long idle time.
  client::Counters counters{};
  std::size_t open_connections = 0;
  bool is_freed = false;  ///< the destroyed producer has released its network
};

/// Runs the steps through the public class, in virtual time. Then it ends all faults, sends again,
/// idles, and destroys the producer.
History run(const Scenario& scenario);

}  // namespace sidestep::proptests::history
