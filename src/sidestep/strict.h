// The rule `strict` for your own transport. A Send performs no I/O: it returns the queue to try and
// a deadline, and you report the outcome. The header needs no compiled library.
//
//   sidestep::strict::Strategy strategy;
//   strategy.set_route("orders", {{"broker-a", 4}, {"broker-b", 4}});
//
//   sidestep::strict::Send send(strategy, "orders");
//   sidestep::Step step = send.start(now());  // send_types.h shows the loop that follows
//
// These classes check arguments and own the memory. StrictSend of core/strict/send.h makes each
// decision, and Send::drive() is `drive` of formal/strict/Producer.v. Spec: spec/strict.
//
// Errors: an invalid argument throws FaultStrategyError and leaves the state unchanged.
// Thread safety: guard all calls on a strategy and its sends with one mutex, including a send's
// constructor and destructor, and read the clock while holding it.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "detail/strict_state.h"
#include "send_types.h"

namespace sidestep::strict {

struct Settings {
  /// [ST-8] Smaller latency differences between brokers are ignored; 1 ms to 1000 s.
  Duration tolerance = std::chrono::milliseconds(core::kDefaultTolerance);
  /// The same seed and the same calls give the same results. Unset: a random seed.
  std::optional<std::uint32_t> seed{};
  /// If set, the rule takes its random numbers from here, and ignores the seed.
  std::function<std::int32_t()> random{};
};

/// The routes and the fault table of one producer. It forgets a broker that neither a topic nor a
/// send uses any more [PR-52].
class Strategy {
 public:
  explicit Strategy(const Settings& settings = {}) {
    const core::Millis tolerance = detail::millis(settings.tolerance, "tolerance");
    detail::require(tolerance >= 1 && tolerance <= core::kMaxCost, "tolerance",
                    "is out of range; expected 1 ms to 1000 s");
    state_.table.tolerance = tolerance;
    state_.random = settings.random ? settings.random : detail::random_source(settings.seed);
  }
  Strategy(Strategy&&) = delete;  // its sends refer to it

  /// Adds a topic, or changes its route. Open sends use the new route at once. The topic keeps its
  /// cursor. A broker that no topic has any more loses its fault item [ST-6].
  void set_route(std::string_view topic, const Route& route) {
    set_queues(topic, detail::queues_of(route));
  }

  /// Does the same for any list of queues.
  void set_queues(std::string_view topic, QueueList list) {
    detail::check_queues(list);
    detail::StrictTopic& entry = state_.add(topic)->second;
    entry.has_route = true;
    state_.set_queues(entry, std::move(list));
  }

  /// Forgets a topic, if it is known. Its open sends have no queue to choose until it gets a route.
  void remove_topic(std::string_view topic) {
    const auto entry = state_.add(topic);
    entry->second.has_route = false;
    state_.set_queues(entry->second, {});
    state_.erase_if_unused(entry);
  }

  /// [ST-10] The brokers that are isolated for some topic.
  std::set<std::string> isolated(Time now) const {
    const core::Millis time = detail::millis(now);
    std::set<std::string> brokers;
    for (const auto& [name, topic] : state_.topics) brokers.merge(state_.isolated(topic, time));
    return brokers;
  }

  /// [ST-10] Brokers are compared within a topic, so the result depends on the topic. Returns false
  /// if the topic has no queue on the broker.
  bool is_isolated(std::string_view topic, std::string_view broker_name, Time now) const {
    const detail::StrictTopic& entry = state_.known(topic);
    return state_.isolated(entry, detail::millis(now)).contains(std::string(broker_name));
  }

  /// [ST-1] What the rule knows about the broker, in ms. An unknown broker has the default item.
  core::FaultItem fault_item(std::string_view broker_name) const {
    const std::optional<core::BrokerId> broker = state_.names.find(broker_name);
    return broker ? state_.items[*broker] : core::FaultItem{};
  }

  /// [ST-13] The topic's cursor: modulo the number of queues, the next position in the rotation.
  std::int32_t cursor(std::string_view topic) const {
    return state_.cursor_of(state_.known(topic));
  }
  void set_cursor(std::string_view topic, std::int32_t value) {
    state_.known(topic).cursor = value;
  }

 private:
  friend class Send;
  friend class Driver;   // of the property tests
  friend class Fixture;  // of the unit tests
  detail::StrictState state_;
};

/// One message, from its first attempt to its result. The strategy must outlive the send.
class Send {
 public:
  Send(Strategy& strategy, std::string_view topic, const SendOptions& options = {})
      : strategy_(strategy.state_),
        named_(options.queue),
        blocking_(options.blocking),
        queries_routes_(options.queries_routes) {
    if (!queries_routes_) strategy_.known(topic);
    detail::check_options(options);
    core::SendRequest& request = state_.request;
    request.retries = options.retries;
    request.timeout = detail::millis(options.timeout, "timeout");
    request.cap = detail::millis(options.attempt_timeout, "attempt_timeout");
    if (blocking_ && request.cap == 0) request.cap = request.timeout;
    request.mode = options.oneway ? core::Mode::oneway : core::Mode::sync;
    request.retry_not_ok = options.retry_not_ok;
    request.explicit_queue = named_.has_value();
    attempts_.reserve(3);  // enough for a send without a retry
    make_room();
    topic_ = strategy_.add(topic);
    if (named_) request.queue = {strategy_.hold(entry().route.owner_of(*named_)), named_->queue_id};
    ++entry().sends;
  }
  Send(Send&&) = delete;
  /// Cancels an open send. Otherwise its attempts would count as the brokers' silence forever.
  ~Send() {
    if (!end_) step_rule(core::send_observed(ObservationKind::cancelled, 0));
    for (const core::AttemptState& attempt : made()) strategy_.release(attempt.queue.broker);
    if (named_) strategy_.release(state_.request.queue.broker);
    --entry().sends;
    strategy_.erase_if_unused(topic_);
  }

  /// Starts the send; call it once. An empty route ends it with client error 10005 [ST-17].
  Step start(Time now) {
    detail::require(state_.phase == core::SendPhase::idle, "send",
                    "has already started; create a new Send for each message");
    follow_named_queue();
    core::SendRequest request = state_.request;
    request.cached = entry().list.empty() ? core::Cached::empty : core::Cached::queues;
    return drive(core::send_begin(request), entry().turn->view(), detail::millis(now));
  }

  /// Reports the outcome of an attempt [ST-2]. `code` is the store status of a `response` (0, 10,
  /// 11 or 12), the response code of a `broker_error`, and otherwise 0. A report is ignored if the
  /// attempt has already ended. If a blocking transport overruns the timeout of the whole send, its
  /// `response` or `silent` counts as reported at the deadline.
  Step report(std::int32_t attempt, ObservationKind what, std::int32_t code, Time now) {
    detail::check_report(attempt, state_.attempts, what, code);
    const core::SendEvent event = core::send_observed(what, code, attempt);
    const core::Millis time = detail::millis(now);
    const bool has_waited = what == ObservationKind::response || what == ObservationKind::silent;
    // The rule would take the overrun for a pause, and never isolate a broker that hangs. The turn
    // is empty here, because no time is left for another attempt.
    if (blocking_ && has_waited && time - state_.started >= state_.request.timeout)
      return drive(event, core::Turn{}, core::min(time, state_.timer_at));
    return drive(event, entry().turn->view(), time);
  }

  /// Advances the send to `now`. Call it at the deadline; calling it earlier is safe.
  Step timer(Time now) {
    require_started();
    return drive(core::send_timer(), entry().turn->view(), detail::millis(now));
  }

  /// Completes Step::query, after set_route() or with a failure. A late call is ignored.
  Step looked_up(Time now, std::optional<RouteQueryFailure> failure = {}) {
    if (!core::waits_for_route(state_)) return timer(now);
    return drive(failure ? core::send_route_query_failed(*failure)
                         : core::send_looked_up(!entry().list.empty()),
                 entry().turn->view(), detail::millis(now));
  }

  /// [ST-34] Ends the send now.
  Step cancel(Time now) {
    require_started();
    return drive(core::send_observed(ObservationKind::cancelled, 0), {}, detail::millis(now));
  }

 private:
  friend class Driver;
  detail::StrictTopic& entry() const { return topic_->second; }
  std::span<const core::AttemptState> made() const {
    return {attempts_.data(), static_cast<std::size_t>(state_.attempts)};
  }
  /// Each step of the rule needs a free slot for an attempt. The second slot is for the step in the
  /// destructor, which must not allocate.
  void make_room() { attempts_.resize(static_cast<std::size_t>(state_.attempts) + 2); }
  void require_started() const {
    detail::require(state_.phase != core::SendPhase::idle, "send",
                    "has not started; call start() first");
  }
  /// [QL-16] A newer route may have moved the named queue to another broker.
  void follow_named_queue() {
    core::BrokerId& broker = state_.request.queue.broker;
    if (named_)
      strategy_.release(std::exchange(broker, strategy_.hold(entry().route.owner_of(*named_))));
  }

  Step drive(const core::SendEvent& event, core::Turn turn, core::Millis now) {
    using enum core::SendActionKind;
    now_ = now;
    follow_named_queue();
    make_room();
    core::SendAction action = step_rule(event);
    Step next;
    while (action.kind == select || (action.kind == route_query && !queries_routes_)) {
      next.refresh_route |= action.kind == route_query;
      // No name server can be reached from here, so the send goes on with the route that it has.
      const auto failure = core::RouteQueryFailure::connect_failed;
      action = action.kind == select ? select_and_step(turn)
                                     : step_rule(core::send_route_query_failed(failure));
    }
    if (action.kind == finish) end_ = action.end;
    if (action.kind == route_query)
      next.query = action.from_template ? Query::template_topic : Query::topic;
    if (action.kind == attempt) {
      const core::AttemptState& last = made().back();
      strategy_.names.hold(last.queue.broker);
      if (!named_ && last.repeats > 0)  // [ST-33] a resend keeps its queue
        queues_.push_back(queues_[static_cast<std::size_t>(last.repeats - 1)]);
      next.queue = named_ ? *named_ : queues_.back();
      next.broker = strategy_.names.name(last.queue.broker);
      next.attempt = state_.attempts;
    }
    next.deadline = detail::time_of(state_.timer_at);
    // [ST-30] The send's own route query makes a background refresh redundant.
    next.refresh_route |= action.refresh && next.query == Query::none;
    next.end = end_;
    return next;
  }

  core::SendAction select_and_step(core::Turn turn) {
    if (turn.size == 0) return step_rule(core::send_none_selected());
    std::vector<core::Mark>& marks = strategy_.marks;
    for (std::int32_t number = 0; const core::AttemptState& attempt : made())
      marks[attempt.queue.broker] = core::mark_after(attempt, ++number);
    const std::int32_t cursor = strategy_.cursor_of(entry());
    const core::Choice choice = core::select_strict(strategy_.view_of(turn, !made().empty(), now_),
                                                    core::place_of(cursor, turn.size));
    core::SendEvent event = core::send_none_selected();
    if (choice.place != core::kNoPosition) {
      const core::Queue queue = entry().list[turn.entries[choice.place].position];
      event = core::send_selected(queue, marks[queue.broker].tried);
    }
    for (const core::AttemptState& attempt : made()) marks[attempt.queue.broker] = {};
    const core::SendAction action = step_rule(event);
    if (action.kind == core::SendActionKind::attempt) {
      // [ST-15] The cursor moves only now, so a send that waits instead does not skip a queue.
      entry().cursor = static_cast<std::int32_t>(choice.next_cursor);
      queues_.push_back(entry().route.queues[turn.entries[choice.place].position]);
    }
    return action;
  }

  core::SendAction step_rule(const core::SendEvent& event) {
    return core::StrictSend{state_, attempts_.data(), strategy_.table, now_}.step(event);
  }

  detail::StrictState& strategy_;
  detail::StrictState::Topics::iterator topic_;
  std::optional<MessageQueue> named_;
  bool blocking_, queries_routes_;
  std::vector<MessageQueue> queues_;  ///< of each attempt, unless the queue is named
  core::SendState state_;
  std::vector<core::AttemptState> attempts_;
  core::Millis now_ = 0;  ///< of the latest event
  std::optional<core::SendEnd> end_;
};

}  // namespace sidestep::strict
