// The model of `strict`: a second implementation of spec/strict, as simple as possible and not
// fast. It works with broker names, and shares only types with the library.
#pragma once

#include <algorithm>
#include <utility>

#include "model/strict/errors.h"

namespace sidestep::model::strict {

inline constexpr Millis kMaxSpan = 1000000;  ///< [ST-1] longer latencies count as this one
inline constexpr Millis kMinRemaining = 10;  ///< [ST-18] nothing starts with less time left

inline bool contains(const std::vector<std::string>& names, const std::string& name) {
  return std::ranges::find(names, name) != names.end();
}

struct Topic {
  QueueList list;
  bool has_route = false;
  std::optional<std::int32_t> cursor;  ///< [ST-13] drawn at its first use
};

/// The fault item of one broker [ST-1].
struct FaultItem {
  Result last = Result::none;
  std::int32_t rejections = 0;
  Millis last_cost = 0;
  Millis sustained_cost = 0;
  std::optional<Millis> attempted_at;
  std::int64_t selections = 0;
  std::optional<Millis> silent_since;
  std::optional<Millis> busy_at;

  bool is_confirmed() const { return last == Result::stored || last == Result::not_durable; }
  bool is_failing() const { return last == Result::failed || last == Result::busy; }
};

enum class SendPhase { looking_up, looking_up_template, sending, refreshing };

struct AttemptState {
  std::string broker;
  Millis waits_since = 0;  ///< its start, or its latest write [ST-22]
  Millis hedging_delay = 0;
  bool is_revisit = false;
  bool open = true;
  bool charged = true;   ///< it counts against the limit on attempts [ST-19]
  bool refused = false;  ///< the broker has refused the message [ST-29]
  bool stalled = false;  ///< the client stalled while it was open [ST-26]
};

/// "The state of a send" in spec/strict/send.md describes the members.
struct Send {
  Begin begin;
  Millis started = 0;
  SendPhase phase = SendPhase::sending;
  Millis timer_at = 0;
  std::vector<AttemptState> attempts{};
  std::optional<Millis> refusals_expire_at{};
  bool reconnects = false;
  bool has_final_error = false;
  std::optional<Millis> revisit_at{};
  bool is_throttled = false;
  bool doubts_route = false;
  Millis refreshing_until = 0;
  bool wants_refresh = false;
  bool was_overdue = false;
  std::optional<std::int32_t> stored_status{};  ///< the latest one; it outranks the error [ST-27]
  SendOutcome error = SendOutcome::call_timeout;
  std::int32_t error_code = 0;

  std::string owner_of_named{};  ///< of the named queue, at the latest event [QL-16]
  bool may_be_stored = false;    ///< by an attempt that has ended [ST-57]

  bool named() const { return begin.queue.has_value(); }
  bool retries_until_timeout() const { return begin.retry_until_timeout; }
  bool waits_for_route() const { return phase != SendPhase::sending; }
  bool is_looking_up() const { return waits_for_route() && phase != SendPhase::refreshing; }

  std::int32_t made() const { return static_cast<std::int32_t>(attempts.size()); }
  bool has_open_attempt() const { return std::ranges::any_of(attempts, &AttemptState::open); }
  bool has_tried(const std::string& broker) const {
    return std::ranges::count(attempts, broker, &AttemptState::broker) > 0;
  }
  std::int64_t revisits() const {
    return std::ranges::count_if(attempts, &AttemptState::is_revisit);
  }
  std::int64_t max_attempts() const { return begin.oneway ? 1 : std::int64_t{begin.retries} + 1; }
  std::int64_t attempts_left() const {
    return max_attempts() - std::ranges::count_if(attempts, &AttemptState::charged);
  }

  Millis attempt_timeout() const {
    const bool is_set = begin.attempt_timeout > 0;
    return std::max(is_set ? begin.attempt_timeout : begin.timeout / max_attempts(), kMinRemaining);
  }
  Millis reserve() const { return std::min(attempt_timeout(), begin.timeout / 3); }
};

struct Producer {
  Settings settings;
  std::int64_t now = 0;
  std::map<std::string, Topic> topics{};
  std::map<std::string, FaultItem> items{};     ///< the fault table, by broker
  std::int64_t selections = 0;                  ///< how many selections were used [ST-15]
  Millis recent_wait = 0;                       ///< [ST-36] of the latest confirmation or timeout
  std::optional<std::int64_t> overloaded_at{};  ///< [ST-39] the latest sign of an overload
  std::map<std::int32_t, Send> sends{};         ///< the open ones, by slot

  /// The time in ms since a moment. It is 0 if the clock was set back meanwhile [ST-1].
  std::int64_t since(std::int64_t moment) const { return std::max<std::int64_t>(0, now - moment); }
  /// Whether the moment is set, and less than `span` ms ago.
  bool is_recent(std::optional<Millis> moment, Millis span) const {
    return moment && since(*moment) < span;
  }
  bool backs_off(const Send& send) const { return send.revisit_at && now < *send.revisit_at; }
  Millis remaining(const Send& send) const { return send.begin.timeout - since(send.started); }
  Millis attempt_time(const Send& send) const {
    return std::min(send.attempt_timeout(), remaining(send));
  }
};

/// Executes one event.
Action step(Producer& producer, const Event& event);

// ---- fault_table.cpp ----
/// The fault item of the broker, or a new one.
FaultItem item_of(const Producer& producer, const std::string& broker);
void record_start(Producer& producer, const std::string& broker, std::int64_t started);
void record_result(Producer& producer, const std::string& broker, Result result,
                   std::int64_t latency);
void record_write(Producer& producer, const std::string& broker);
Millis silence(const Producer& producer, const std::string& broker);
Millis unsmoothed_cost(const Producer& producer, const std::string& broker);
std::int64_t current_cost(const Producer& producer, const std::string& broker);
std::int64_t expected_cost(const Producer& producer, const std::string& broker);
/// The threshold of a topic with these brokers; nullopt if none of them is a baseline.
std::optional<std::int64_t> threshold_of(const Producer& producer,
                                         const std::vector<std::string>& brokers);
bool is_isolated(const Producer& producer, const std::string& broker,
                 std::optional<std::int64_t> threshold);

// ---- selection.cpp ----
/// The broker that has a queue. A queue of a static topic names another broker [QL-16].
std::string owner_of(const Topic& topic, const MessageQueue& queue);
/// The brokers of the list, in the order in which they first occur.
std::vector<std::string> brokers_in(const Topic& topic);
struct Choice {
  MessageQueue queue;
  std::string broker;            ///< the owner of the queue
  std::int32_t next_cursor = 0;  ///< the cursor, once the queue is used
};
/// Gives the topic a random cursor, if it has queues and no cursor yet.
void draw_cursor(const Producer& producer, Topic& topic);
/// Chooses a queue, but does not use it yet. Returns nullopt if there is none.
std::optional<Choice> select(const Producer& producer, const Topic& topic, const Send& send);

// ---- hedge.cpp ----
/// The open attempt whose wait began last; nullptr if none is open.
const AttemptState* newest_open(const Send& send);
bool is_worth_hedging(const Producer& producer, const Send& send, const std::string& broker);
void record_timeout(Producer& producer, Millis timeout);

// ---- caller.cpp ----
/// Names the queue that the send's key has now, if the key may move.
void follow_key(Producer& producer, Send& send);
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
