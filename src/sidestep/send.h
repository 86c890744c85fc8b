// Send: one message with Java's route lookup, retries and timeouts, on top of fault_strategy.h. It
// performs no I/O, and send_types.h shows its loop. The header needs no compiled library.
//
//   sidestep::Send send(strategy, orders, {.timeout = 3s, .retries = 2});
//   sidestep::Step step = send.start(now());
//
// Every selection, update and retry is made by the proved functions in core/, which reproduce
// Java's defects. Two differences are only tested: when sends overlap on one counter, a retry first
// moves that counter past the brokers that its send has tried [IX-12], and no retry starts with
// 0 ms left [SL-62]. Spec: spec/send.md.
//
// Errors: an invalid argument throws FaultStrategyError and leaves the state unchanged.
// After an exception from an allocation or from one of your functions, all objects can still be
// used and destroyed. But a Send whose call has thrown such an exception may count an attempt that
// it has not returned to you, so destroy it.
// Thread safety: use a Send from one thread at a time.
#pragma once

#include "fault_strategy.h"
#include "send_types.h"

namespace sidestep {

/// One message, from its route to its result: Java's sendDefaultImpl without validation and I/O.
/// It has the same calls as strict::Send, and the contract in send_types.h. It may also outlive its
/// topic.
template <class Rule>
class Send {
 public:
  /// The send advances the counter of `thread`, which may run several sends at once [IX-12].
  /// Throws FaultStrategyError for an option that is invalid, or that the rule does not support.
  Send(MQFaultStrategy<Rule>& strategy, TopicPublishInfo<Rule>& topic,
       const SendParameters& options = {}, const ThreadKey& thread = ThreadKey::current())
      : topic_(topic.topic_), options_(options), thread_(thread) {
    topic.check_belongs_to(strategy);
    detail::check_options(options);
    progress().timeout = detail::millis(options.timeout, "timeout");
    progress().retry_times_when_send_failed = options.retries;
    progress().retry_another_broker_when_not_store_ok = options.retry_not_ok;
    progress().oneway = options.oneway;
    const core::Millis attempt_timeout = detail::millis(options.attempt_timeout, "attempt_timeout");
    if constexpr (detail::kIsClassic<Rule>)
      detail::require(attempt_timeout == 0, "attempt_timeout",
                      "is not supported by Classic; use 0");
    else if (attempt_timeout > 0)
      send_.send_msg_max_timeout_per_request = attempt_timeout;
  }
  Send(Send&&) noexcept = default;
  Send& operator=(Send&&) noexcept = default;

  /// Starts the send; call it once. An empty route ends it with client error 10005, no route
  /// [SL-18].
  Step start(Time now) {
    detail::check_not_moved(topic_, "send");
    detail::require(!started_, "send", "has already started; create a new Send for each message");
    const core::Millis time = detail::millis(now);
    const detail::Lock lock(state().mutex);
    started_ = true;
    progress().begin_timestamp_first = time;
    if (!options_.queue) return try_to_find_topic_publish_info(time);
    return only_attempt(time);
  }

  /// Reports the outcome of an attempt [SL-50]. `code` is the store status of a `response` (0, 10,
  /// 11 or 12), the response code of a `broker_error`, and otherwise 0. A report is ignored if the
  /// attempt has already ended, or if it is `written` and the send is not oneway. [SL-61] After "go
  /// away", Java's transport first resends the request once; yours must do that itself.
  Step report(std::int32_t attempt, AttemptOutcome what, std::int32_t code, Time now) {
    detail::check_not_moved(topic_, "send");
    detail::check_report(attempt, attempts(), what, code);
    const core::Millis time = detail::millis(now);
    const bool stays_open = what == AttemptOutcome::written && !options_.oneway;
    if (end_ || attempt != attempts() || stays_open) return current_step();
    if (options_.queue) {  // [SL-53] Java bypasses the fault strategy for a named queue
      progress() = end_only_attempt(progress(), what, code);
      return finish(progress().outcome, progress().code);
    }
    const detail::Lock lock(state().mutex);
    state().prepare_update(progress().mq.broker, time);
    std::tie(send_, state().table) =
        detail::pure::report(state().config, send_, std::move(state().table), {what, code}, time);
    return next_attempt(time);
  }

  /// [SL-25] Reports the attempt as `timed_out` once its deadline is reached. Safe to call earlier.
  Step timer(Time now) {
    if (checked_time(now) < deadline_ || end_) return current_step();
    // Without an attempt, the send waits for a route, or an exception has kept it from making one.
    if (attempts() == 0) return finish(SendOutcome::call_timeout, 0);
    const std::int32_t abandoned = attempts();
    Step step = report(abandoned, AttemptOutcome::timed_out, 0, now);
    step.abandoned = abandoned;
    return step;
  }

  /// Completes Step::query, after set_route() or with a failure. From the deadline on, it acts as
  /// timer().
  Step on_route(Time now, std::optional<RouteQueryFailure> failure = {}) {
    const core::Millis time = checked_time(now);
    if (end_ || query_ == Query::none || time >= deadline_) return timer(now);
    const detail::Lock lock(state().mutex);
    return try_to_find_topic_publish_info(time, failure);
  }

  /// Ends the send as `cancelled`, without an update of the fault table.
  Step cancel(Time now) {
    checked_time(now);
    return end_ ? current_step() : finish(SendOutcome::cancelled, 0);
  }

 private:
  detail::SharedState<Rule>& state() { return *topic_->shared; }
  core::java::SendLoop& progress() { return send_.progress; }
  std::int32_t attempts() { return static_cast<std::int32_t>(progress().times); }
  core::Millis checked_time(Time now) const {
    detail::check_not_moved(topic_, "send");
    detail::require(started_, "send", "has not started; call start() first");
    return detail::millis(now);
  }

  /// [SL-13] [SL-16] [SL-18] Tries the cached route, then the topic's, then the template topic's.
  Step try_to_find_topic_publish_info(core::Millis now,
                                      std::optional<RouteQueryFailure> failure = {}) {
    const Query completed = std::exchange(query_, Query::none);
    if (!topic_->info->list().empty()) {
      info_ = topic_->info;
      if (options_.key) {  // [SL-63] from here on, like a send to a named queue
        const std::vector<MessageQueue>& queues = info_->route.queues;
        options_.queue = queues[position_of_key(*options_.key, queues.size())];
        return only_attempt(now);
      }
      return next_attempt(now);
    }
    if (completed == Query::none && options_.queries_routes) return query(Query::topic);
    if (completed == Query::topic && failure == RouteQueryFailure::unknown_topic)
      return query(Query::template_topic);
    const bool has_no_server = failure == RouteQueryFailure::no_name_server;
    return finish(SendOutcome::client_error,
                  has_no_server ? core::kClientNoNameServer : core::kClientNoRoute);
  }

  /// [SL-12] A send to one queue needs no selection. A route query has used a part of its time.
  Step only_attempt(core::Millis now) {
    const core::Millis used = core::elapsed(progress().begin_timestamp_first, now);
    progress() = begin_attempt(progress(), {}, progress().timeout - used, now);
    return attempt_at(*options_.queue);
  }

  /// Runs the rule's selection on the counters of this send's thread, or ends the send.
  Step next_attempt(core::Millis now) {
    if (is_over(progress())) return finish(progress().outcome, progress().code);
    const bool is_retry = attempts() > 0;
    std::int32_t& counter = info_->counter_of(thread_);
    if (is_retry) prepare_retry(counter);
    if constexpr (detail::kIsClassic<Rule>) {
      std::int32_t& pick_counter = state().pick_counter_of(thread_);
      const core::Millis time = state().selection_time(now);
      send_.counters = {{counter}, {pick_counter}};
      std::tie(send_, state().table, info_->tp_info) = core::classic::next_attempt(
          state().config, send_, std::move(state().table), std::move(info_->tp_info), time);
      state().store_pick_counter(pick_counter, send_.counters.which_item_worst);
      counter = send_.counters.send_which_queue.value;
    } else {
      const core::java::SendLoop before = progress();
      send_.send_which_queue = {counter};
      send_ = core::modern::next_attempt(
          state().config, send_, state().table, info_->tp_info,
          {.random_number = is_retry ? state().random() : 0, .now = now});
      counter = send_.send_which_queue.value;
      // [SL-62] Java makes this attempt, which can only time out and isolate a healthy broker.
      if (is_retry && now == before.begin_timestamp_first + before.timeout)
        progress() = with_error(before, SendOutcome::call_timeout, 0, /*is_final=*/true);
      if (!has_attempt(send_)) return finish(progress().outcome, progress().code);
    }
    counter_ = counter;
    return attempt_at(info_->named(progress().mq));
  }

  /// [IX-12] Without isolation, only the counter keeps a retry from returning to a failed broker.
  /// Java can rely on it, because a thread runs one send at a time.
  void prepare_retry(std::int32_t& counter) {
    tried_.insert(progress().mq.broker);
    shares_counter_ = shares_counter_ || counter != counter_;
    if (shares_counter_ && !state().config.send_latency_fault_enable)
      info_->skip_brokers(counter, tried_);
  }

  Step attempt_at(MessageQueue queue) {
    deadline_ = progress().begin_timestamp_prev + progress().attempt_timeout;
    Step step = current_step();
    step.broker = topic_->info->route.owner_of(queue);
    step.queue = std::move(queue);
    step.attempt = attempts();
    return step;
  }
  Step query(Query whose) {
    deadline_ = progress().begin_timestamp_first + progress().timeout;
    Step step = current_step();
    query_ = whose;
    step.query = whose;
    return step;
  }
  Step finish(SendOutcome outcome, std::int32_t code) {
    end_ = {.outcome = outcome, .code = code, .attempts = attempts()};
    return current_step();
  }
  Step current_step() const { return {.deadline = detail::time_of(deadline_), .end = end_}; }

  std::shared_ptr<detail::TopicState<Rule>> topic_;
  std::shared_ptr<detail::RouteVersion<Rule>> info_;  ///< [SL-19] the first route used
  SendParameters options_;
  ThreadKey thread_;
  typename Rule::SendState send_;
  std::int32_t counter_ = 0;        ///< the thread's counter after this send's latest selection
  bool shares_counter_ = false;     ///< another call has moved the counter during this send
  std::set<core::BrokerId> tried_;  ///< the brokers of the attempts that were retried
  bool started_ = false;
  Query query_ = Query::none;  ///< the route that the send waits for
  core::Millis deadline_ = 0;
  std::optional<core::SendSummary> end_;
};

}  // namespace sidestep
