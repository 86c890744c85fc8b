// The model of `strict`: a second implementation of spec/strict, as simple as possible and not
// fast. It works with broker names, and shares only types with the library.
#pragma once

#include <algorithm>
#include <utility>

#include "model/strict/events.h"

namespace sidestep::model::strict {

using namespace events;

inline bool contains(const std::vector<std::string>& names, const std::string& name) {
  return std::ranges::find(names, name) != names.end();
}

struct Topic {
  QueueList list;
  bool has_route = false;
  std::optional<std::int32_t> cursor;  ///< [ST-13]
};

/// The result of an attempt [ST-2].
enum class Result {
  stored,
  not_durable,
  system_error,
  busy,
  connect_refused,
  unreachable,
  failed,
  unanswered,
  message_error,
  neutral
};

/// The fault item of one broker [ST-1].
struct FaultItem {
  std::optional<Result> last;
  std::int32_t message_errors = 0;
  std::int64_t latest = 0;
  std::int64_t cost = 0;
  std::optional<std::int64_t> attempted_at;
  std::int64_t selections = 0;
  std::optional<std::int64_t> silent_since;
  std::optional<std::int64_t> busy_at;
};

/// What a send is waiting for. It waits for a fresh route [ST-31] and for the end of a back-off
/// [ST-32] even with open attempts.
enum class SendPhase { route, template_route, response, fresh_route, back_off };

/// An attempt. Send::brokers has its broker.
struct AttemptState {
  MessageQueue queue;
  std::int64_t waits_since = 0;  ///< its start, or its latest write [ST-22]
  std::int64_t limit = 0;        ///< in ms [ST-21]
  bool tried_before = false;     ///< the send had tried this broker before [ST-25]
  bool open = true;
  bool counts = true;          ///< it may reach a broker [ST-19]
  bool stalled = false;        ///< the client stalled while it was open [ST-26]
  bool is_repetition = false;  ///< [ST-33]
};

/// The error with which the send ends if there is no next attempt.
struct LastError {
  SendOutcome outcome = SendOutcome::client_error;
  std::int32_t code = -1;
};

struct Send {
  Begin begin;
  std::int64_t started = 0;
  SendPhase phase = SendPhase::route;
  std::vector<AttemptState> attempts{};
  std::vector<std::string> brokers{};           ///< of each attempt
  std::string owner_of_named{};                 ///< of the named queue, at the latest event [QL-16]
  std::optional<std::int32_t> stored_status{};  ///< the latest status other than OK
  LastError error{};
  bool refresh = false;         ///< the next action asks for an early refresh of the route
  std::int64_t timer_at = 0;    ///< when the send needs a timer [ST-26]
  std::int64_t awake_at = 0;    ///< its latest timer event that was not late [ST-26]
  std::size_t failed_last = 0;  ///< the number of the attempt that failed last; 0: none
  AttemptOutcome failure = AttemptOutcome::response;  ///< how this attempt failed
  bool throttled = false;                             ///< this attempt was throttled [ST-37]
  bool error_is_final = false;                        ///< [ST-28]
  std::vector<std::string> refused{};  ///< the brokers that have refused the message [ST-29]
  bool refresh_at_end = false;  ///< the finish asks for an early refresh of the route [ST-30]
  bool was_overdue = false;     ///< the newest open attempt has waited for its limit before [ST-30]
  bool route_is_stale = false;  ///< [ST-31]
  /// how many attempts the send had made when its last back-off began [ST-32]
  std::size_t attempts_before_back_off = 0;
  std::int64_t last_back_off = 0;  ///< the full length of this back-off, in ms
  /// when the latest back-off, or the latest wait for a fresh route, ends
  std::int64_t delayed_until = 0;
  bool may_be_stored = false;  ///< by an attempt that has ended [ST-57]

  bool named() const { return begin.queue.has_value(); }
  std::int32_t made() const { return static_cast<std::int32_t>(attempts.size()); }
  bool waits_for_route() const {
    return phase != SendPhase::response && phase != SendPhase::back_off;
  }
};

struct Producer {
  Settings settings;
  std::int64_t now = 0;
  std::map<std::string, Topic> topics{};
  std::map<std::string, FaultItem> items{};     ///< the fault table, by broker
  std::int64_t selections = 0;                  ///< how many selections were used [ST-15]
  std::int64_t last_ack_latency = 0;            ///< [ST-36]
  std::optional<std::int64_t> overloaded_at{};  ///< [ST-39]
  std::map<std::int32_t, Send> sends{};         ///< the open ones, by slot

  /// The time in ms since a moment. It is 0 if the clock was set back meanwhile [ST-1].
  std::int64_t since(std::int64_t moment) const { return std::max<std::int64_t>(0, now - moment); }
};

/// Executes one event.
Action step(Producer& producer, const Event& event);

// ---- fault_table.cpp ----
/// The fault item of the broker, or a new one.
FaultItem item_of(const Producer& producer, const std::string& broker);
Result result_of(AttemptOutcome what, std::int32_t code);
void record_start(Producer& producer, const std::string& broker, std::int64_t started);
void record_result(Producer& producer, const std::string& broker, Result result,
                   std::int64_t latency);
void record_write(Producer& producer, const std::string& broker);
bool is_failing(const Producer& producer, const std::string& broker);
bool was_busy(const Producer& producer, const std::string& broker);
std::int64_t current_cost(const Producer& producer, const std::string& broker);
std::int64_t expected_cost(const Producer& producer, const std::string& broker);
/// The threshold of a topic with these brokers; nullopt if all of them are failing.
std::optional<std::int64_t> threshold_of(const Producer& producer,
                                         const std::vector<std::string>& brokers);
bool is_isolated(const Producer& producer, const std::string& broker,
                 std::optional<std::int64_t> threshold);

// ---- selection.cpp ----
/// The broker that has a queue. A queue of a static topic names another broker [QL-16].
std::string owner_of(const Topic& topic, const MessageQueue& queue);
/// The brokers of the list, in the order in which they first occur.
std::vector<std::string> brokers_in(const Topic& topic);
/// The number of the last attempt at the broker; 0: none. `tried`: the brokers of the attempts, in
/// order.
std::size_t last_attempt_at(const std::vector<std::string>& tried, const std::string& broker);
struct Choice {
  MessageQueue queue;
  std::string broker;              ///< the owner of the queue
  std::int32_t next_position = 0;  ///< the position after the queue in the rotation
};
/// Chooses a queue, but does not use it yet. Returns nullopt if there is no candidate.
std::optional<Choice> select(Producer& producer, Topic& topic, const Send& send,
                             const std::vector<std::string>& no_candidates);
void use_choice(Producer& producer, Topic& topic, const Choice& choice);

// ---- caller.cpp ----
/// Names the queue that the send's key has now, if the key may move.
void follow_key(Producer& producer, Send& send);
/// Records whether an attempt that has ended like this may have stored the message.
void note_copy(Send& send, AttemptOutcome what, std::int32_t code);
/// The route query that comes instead of a timer or a route, while the topic has no queue.
std::optional<Action> wait_for_queues(Producer& producer, const Send& send,
                                      std::optional<RouteQueryFailure> failure);
/// Adds jitter and the watch of the route to the action of the send in this slot.
Action adjust(const Producer& producer, std::int32_t slot, Action action);

// ---- send.cpp ----
Action start(Producer& producer, Send& send);
Action resume(Producer& producer, Send& send, const RouteQueried& response);
Action resume(Producer& producer, Send& send, const Report& report);
Action resume(Producer& producer, Send& send, const Timer&);

}  // namespace sidestep::model::strict
