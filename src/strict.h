// The rule `strict` for your own transport: a send without I/O. A Send says where to try, and when
// to call again. You tell it what has happened. The header needs no compiled library.
//
//   sidestep::strict::Strategy strategy;
//   strategy.set_route("orders", {{"broker-a", 4}, {"broker-b", 4}});
//
//   sidestep::strict::Send send(strategy, "orders");
//   sidestep::strict::Step step = send.start(now());
//   while (!step.end) {
//     if (step.queue) {
//       const auto [what, code] = my_transport(*step.queue, step.deadline);
//       step = send.report(step.attempt, what, code, now());
//     } else {
//       std::this_thread::sleep_until(step.deadline);
//       step = send.timer(now());
//     }
//   }
//
// These classes check arguments and own the memory. StrictSend of core/strict/send.h makes each
// decision, and Send::drive() is `drive` of formal/strict/Producer.v. Spec: spec/strict.
//
// Errors. A bad argument throws FaultStrategyError, and changes nothing.
// Threads. Lock one mutex around each call of a strategy and of its sends, also around a send's
// constructor and destructor. Read the clock while you hold the mutex.
#pragma once

#include <optional>
#include <random>
#include <span>
#include <string_view>
#include <utility>

#include "core/strict/send.h"
#include "core/turn_table.h"
#include "strategy_types.h"

namespace sidestep::strict {

using core::Ending;           ///< how a send ended: answered, client_error and so on
using core::ObservationKind;  ///< how an attempt ended: answer, connect_refused, silent and so on

struct Settings {
  /// [ST-8] A smaller difference between brokers means nothing; 1 ms to 1000 s.
  Duration tolerance = std::chrono::milliseconds(core::kDefaultTolerance);
  /// The same seed and the same calls give the same results. Unset: a random seed.
  std::optional<std::uint32_t> seed{};
};

/// The routes and the fault table of one producer. It keeps each broker name that it has seen.
class Strategy {
 public:
  explicit Strategy(const Settings& settings = {})
      : table_{.tolerance = detail::millis(settings.tolerance, "tolerance")},
        random_(settings.seed ? *settings.seed : std::random_device()()) {
    detail::require(table_.tolerance >= 1 && table_.tolerance <= core::kMaxCost, "tolerance",
                    "is out of range; give 1 ms to 1000 s");
  }
  Strategy(Strategy&&) = delete;  // its sends refer to it

  /// Adds a topic, or changes its route. Open sends use the new route at once. The topic keeps its
  /// cursor. A broker that no topic has any more loses its fault item [ST-6].
  void set_route(std::string_view topic, const Route& route) {
    detail::check_route(route);
    const auto [place, is_new] = topics_.try_emplace(std::string(topic));
    Topic& entry = place->second;
    if (is_new) entry.cursor = static_cast<std::int32_t>(random_() / 2);  // [ST-13]
    entry.list = detail::queue_list(route, names_);
    entry.turn.emplace().build(entry.list);
    items_.resize(names_.size());
    marks_.resize(names_.size());
    routes_with_.resize(names_.size());
    table_.items = items_.data();
    for (const auto& [name, queues] : route) ++routes_with_[names_.id(name)];
    for (const auto& [name, queues] : std::exchange(entry.route, route)) {
      const core::BrokerId broker = names_.id(name);
      if (--routes_with_[broker] == 0) items_[broker] = {};
    }
  }

  /// [ST-10] The rule compares the brokers within a topic, so the answer depends on the topic.
  /// False if the topic has no queue on the broker.
  bool is_isolated(std::string_view topic, std::string_view broker_name, Time now) const {
    const Topic& entry = find(topics_, topic);
    const core::SelectionView view = view_of(entry.turn->view(), false, detail::millis(now));
    const auto broker = entry.route.find(std::string(broker_name));
    return broker != entry.route.end() && broker->second > 0 &&
           core::is_isolated(fault_item(broker_name), core::threshold_of(view), view.now);
  }

  /// [ST-1] What the rule knows about the broker, in ms. An unknown broker has the default item.
  core::FaultItem fault_item(std::string_view broker_name) const {
    const std::optional<core::BrokerId> broker = names_.find(broker_name);
    return broker ? items_[*broker] : core::FaultItem{};
  }

  /// [ST-13] The topic's counter. Modulo the number of queues, it is the next place in the turn.
  std::int32_t cursor(std::string_view topic) const { return find(topics_, topic).cursor; }
  void set_cursor(std::string_view topic, std::int32_t value) {
    find(topics_, topic).cursor = value;
  }

 private:
  friend class Send;
  struct Topic {
    Route route;
    std::vector<core::Queue> list;
    std::optional<core::TurnTable> turn;
    std::int32_t cursor = 0;
  };

  template <class Topics>
  static auto find(Topics& topics, std::string_view topic) -> decltype((topics.begin()->second)) {
    const auto found = topics.find(topic);
    detail::require(found != topics.end(), "topic", "is unknown; call set_route() first");
    return found->second;
  }
  core::SelectionView view_of(core::Turn turn, bool is_retry, core::Millis now) const {
    const core::Now moment{now, table_.selections};
    return {turn, items_.data(), marks_.data(), is_retry, moment, table_.tolerance};
  }

  core::BrokerNames names_;
  std::vector<core::FaultItem> items_;     ///< by broker
  std::vector<core::Mark> marks_;          ///< by broker; set only during a selection
  std::vector<std::int32_t> routes_with_;  ///< by broker: how many routes have it
  core::FaultTable table_;
  std::map<std::string, Topic, std::less<>> topics_;
  std::mt19937 random_;
};

struct SendOptions {
  Duration timeout = std::chrono::seconds(3);  ///< [ST-18] for the whole send
  std::int32_t retries = 2;  ///< [ST-19] further attempts that may reach a broker; 0 or more
  /// True: your transport waits for one attempt, and gives it up at the deadline. False: an event
  /// loop calls timer() at the deadline, and the attempt stays open beside the next one [ST-23].
  bool blocking = true;
  /// [ST-20] The longest time from an attempt's start to its deadline. 0: `timeout` if `blocking`,
  /// so that slow brokers can still answer; otherwise timeout / (1 + retries).
  Duration attempt_timeout{};
};

/// What you do next.
struct Step {
  std::optional<MessageQueue> queue{};  ///< if set: send the message to this queue now
  std::int32_t attempt = 0;             ///< the number of that attempt, for report()
  /// Call report() or timer() by then. If you are over 100 ms late, the rule assumes that your
  /// process was paused, and blames no broker [ST-26]. report() names the one exception.
  Time deadline{};
  bool refresh_route = false;          ///< [ST-30] the route may be out of date; see set_route()
  std::optional<core::SendEnd> end{};  ///< if set: the send is over, with this ending and code

  /// Whether the send is over, and a broker has confirmed the message.
  bool stored() const { return end && end->ending == Ending::answered; }
};

/// One message, from its first attempt to its result. The strategy must outlive the send.
class Send {
 public:
  Send(Strategy& strategy, std::string_view topic, const SendOptions& options = {})
      : strategy_(strategy),
        topic_(Strategy::find(strategy.topics_, topic)),
        blocking_(options.blocking) {
    detail::require(options.retries >= 0, "retries", "is negative; give 0 or more");
    core::SendRequest& request = state_.request;
    request.retries = options.retries;
    request.timeout = detail::millis(options.timeout, "timeout");
    request.cap = detail::millis(options.attempt_timeout, "attempt_timeout");
    detail::require(request.cap > 0 || options.attempt_timeout == Duration::zero(),
                    "attempt_timeout", "is less than 1 ms; give more, or 0 for the default");
    if (blocking_ && request.cap == 0) request.cap = request.timeout;
  }
  Send(Send&&) = delete;
  /// Cancels an open send. Otherwise its attempts would count as the brokers' silence for ever.
  ~Send() { step_rule(core::send_observed(ObservationKind::cancelled, 0)); }

  /// Call it once. If the route has no queue, the send ends with the client error 10005 [ST-17].
  Step start(Time now) {
    detail::require(state_.phase == core::SendPhase::idle, "send",
                    "has started already; make a new Send for each message");
    core::SendRequest request = state_.request;
    request.cached = topic_.list.empty() ? core::Cached::empty : core::Cached::queues;
    return drive(core::send_begin(request), topic_.turn->view(), detail::millis(now));
  }

  /// Says how an attempt has ended [ST-2]. `code` is the store status of an `answer` (0, 10, 11 or
  /// 12), the response code of a `broker_error`, and otherwise 0. A report about an attempt that
  /// has ended changes nothing. If a blocking transport overruns the timeout of the whole send,
  /// its `answer` or `silent` counts as reported at the deadline.
  Step report(std::int32_t attempt, ObservationKind what, std::int32_t code, Time now) {
    detail::require(attempt >= 1 && attempt <= state_.attempts, "attempt",
                    "was not made; give Step::attempt of a step with a queue");
    check_observation(what, code);
    const core::SendEvent event = core::send_observed(what, code, attempt);
    const core::Millis time = detail::millis(now);
    const bool has_waited = what == ObservationKind::answer || what == ObservationKind::silent;
    // The rule would take the overrun for a pause, and never isolate a broker that hangs. The turn
    // is empty here, because no time is left for another attempt.
    if (blocking_ && has_waited && time - state_.started >= state_.request.timeout)
      return drive(event, core::Turn{}, core::min(time, state_.timer_at));
    return drive(event, topic_.turn->view(), time);
  }

  /// Says that time has passed. Call it at the deadline; an earlier call does no harm.
  Step timer(Time now) {
    detail::require(state_.phase != core::SendPhase::idle, "send", "is new; call start() first");
    return drive(core::send_timer(), topic_.turn->view(), detail::millis(now));
  }

 private:
  static void check_observation(ObservationKind what, std::int32_t code) {
    detail::require(what <= ObservationKind::handed_off, "what", "is no ObservationKind");
    const bool is_status = code == core::kSuccess ||
                           (code >= core::kFlushDiskTimeout && code <= core::kFlushSlaveTimeout);
    if (what == ObservationKind::answer)
      detail::require(is_status, "code", "is no store status; report a broker_error");
    else if (what == ObservationKind::broker_error)
      detail::require(!is_status, "code", "is a store status; report an answer");
    else
      detail::require(code == 0, "code", "belongs only to an answer or a broker_error; give 0");
  }

  Step drive(const core::SendEvent& event, core::Turn turn, core::Millis now) {
    using enum core::SendActionKind;
    now_ = now;
    attempts_.resize(static_cast<std::size_t>(state_.attempts) + 1);  // room for one more
    core::SendAction action = step_rule(event);
    Step next;
    while (action.kind == select || action.kind == route_query) {
      next.refresh_route |= action.kind == route_query;
      // No name server can be reached from here, so the send goes on with the route that it has.
      const auto failure = core::RouteQueryFailure::connect_failed;
      action = action.kind == select ? select_and_step(turn)
                                     : step_rule(core::send_route_query_failed(failure));
    }
    if (action.kind == finish) end_ = action.end;
    if (action.kind == attempt) {
      const core::Queue queue = attempts_.back().queue;
      next.queue = {strategy_.names_.name(queue.broker), queue.id};
      next.attempt = state_.attempts;
    }
    next.deadline = detail::time_of(state_.timer_at);
    next.refresh_route |= action.refresh;
    next.end = end_;
    return next;
  }

  core::SendAction select_and_step(core::Turn turn) {
    if (turn.size == 0) return step_rule(core::send_none_selected());
    std::vector<core::Mark>& marks = strategy_.marks_;
    const std::span made(attempts_.data(), static_cast<std::size_t>(state_.attempts));
    for (std::int32_t number = 0; const core::AttemptState& attempt : made)
      marks[attempt.queue.broker] = core::mark_after(attempt, ++number);
    const core::Choice choice = core::select_strict(strategy_.view_of(turn, !made.empty(), now_),
                                                    core::place_of(topic_.cursor, turn.size));
    core::SendEvent event = core::send_none_selected();
    if (choice.place != core::kNoPosition) {
      const core::Queue queue = topic_.list[turn.entries[choice.place].position];
      event = core::send_selected(queue, marks[queue.broker].tried);
    }
    for (const core::AttemptState& attempt : made) marks[attempt.queue.broker] = {};
    const core::SendAction action = step_rule(event);
    if (action.kind == core::SendActionKind::attempt)  // [ST-15]
      topic_.cursor = static_cast<std::int32_t>(choice.next_cursor);
    return action;
  }

  core::SendAction step_rule(const core::SendEvent& event) {
    return core::StrictSend{state_, attempts_.data(), strategy_.table_, now_}.step(event);
  }

  Strategy& strategy_;
  Strategy::Topic& topic_;
  bool blocking_;
  core::SendState state_;
  std::vector<core::AttemptState> attempts_;
  core::Millis now_ = 0;  ///< of the latest event
  std::optional<core::SendEnd> end_;
};

}  // namespace sidestep::strict
