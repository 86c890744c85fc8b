// The memory of strict::Send, and the caller of the proved send loop. Not part of the public
// interface. formal/strict/Producer.v models drive() and select_and_step() by hand, without the
// additions of spec/strict/caller.md, which are tested against the model instead.
#pragma once

#include <memory>
#include <span>

#include "../send_types.h"
#include "strict_state.h"

namespace sidestep::detail {

/// strict::Send documents the calls. The constructor and the destructor lock the mutex. Lock it
/// yourself for everything else.
class StrictSendState {
 public:
  StrictSendState(std::shared_ptr<StrictState> strategy, std::string_view topic,
                  const SendOptions& options)
      : strategy_(std::move(strategy)),
        named_(options.queue),
        blocking_(options.blocking),
        queries_routes_(options.queries_routes) {
    const Lock lock(mutex());
    if (!queries_routes_) strategy_->known(topic);
    check_options(options);
    core::SendRequest& request = state_.request;
    request.retries = options.retries;
    request.timeout = millis(options.timeout, "timeout");
    request.attempt_timeout = millis(options.attempt_timeout, "attempt_timeout");
    // [ST-51] A blocking transport abandons an attempt at its deadline.
    if (blocking_ && request.attempt_timeout == 0) request.attempt_timeout = request.timeout;
    request.mode = options.oneway ? core::Mode::oneway : core::Mode::sync;
    request.retry_not_ok = options.retry_not_ok;
    request.retry_until_timeout = options.retry_until_timeout;
    request.explicit_queue = named_.has_value();
    attempts_.reserve(3);  // enough for a send without a retry
    make_room();
    topic_ = strategy_->add(topic);
    if (named_)
      request.queue = {strategy_->hold(entry().route.owner_of(*named_)), named_->queue_id};
    ++entry().sends;
  }
  StrictSendState(StrictSendState&&) = delete;
  /// Cancels an open send. Otherwise its attempts would count as the brokers' silence forever.
  ~StrictSendState() {
    const Lock lock(mutex());
    if (!end_) step_rule(core::send_observed(AttemptOutcome::cancelled, 0));
    for (const core::AttemptState& attempt : made()) strategy_->release(attempt.queue.broker);
    if (named_) strategy_->release(state_.request.queue.broker);
    --entry().sends;
    strategy_->erase_if_unused(topic_);
  }

  Mutex& mutex() const { return strategy_->mutex; }

  Step start(core::Millis now) {
    require(state_.phase == core::SendPhase::idle, "send",
            "has already started; create a new Send for each message");
    follow_named_queue();
    core::SendRequest request = state_.request;
    request.cached = entry().list.empty() ? core::Cached::empty : core::Cached::queues;
    return drive(core::send_begin(request), now);
  }

  Step report(std::int32_t attempt, AttemptOutcome what, std::int32_t code, core::Millis now) {
    check_report(attempt, state_.attempts, what, code);
    // [ST-50] The loop would take `cancelled` from an aborted socket for the end of the whole send.
    if (!made()[static_cast<std::size_t>(attempt - 1)].open) return current_step();
    const core::SendEvent event = core::send_observed(what, code, attempt);
    return is_overrun(what, now) ? drive_after_overrun(event, now) : drive(event, now);
  }

  /// [ST-52] Whether a blocking transport has waited for its attempt beyond the deadline.
  bool is_overrun(AttemptOutcome what, core::Millis now) const {
    const bool has_waited = what == AttemptOutcome::response || what == AttemptOutcome::timed_out;
    return has_waited && blocking_ && state_.open == 1 && now > state_.timer_at;
  }

  Step timer(core::Millis now) {
    require_started();
    return drive(core::send_timer(), now);
  }

  Step on_route(core::Millis now, std::optional<RouteQueryFailure> failure = {}) {
    if (!core::waits_for_route(state_)) return timer(now);
    return drive(failure ? core::send_route_query_failed(*failure)
                         : core::send_route_query_succeeded(!entry().list.empty()),
                 now);
  }

  Step cancel(core::Millis now) {
    require_started();
    return drive(core::send_observed(AttemptOutcome::cancelled, 0), now);
  }

  const core::SendState& state() const { return state_; }
  StrictTopic& entry() const { return topic_->second; }
  std::span<const core::AttemptState> made() const {
    return {attempts_.data(), static_cast<std::size_t>(state_.attempts)};
  }

 private:
  /// Each step of the rule needs a free slot for an attempt. The second slot is for the step in the
  /// destructor, which must not allocate.
  void make_room() { attempts_.resize(static_cast<std::size_t>(state_.attempts) + 2); }
  void require_started() const {
    require(state_.phase != core::SendPhase::idle, "send", "has not started; call start() first");
  }
  /// [QL-16] A newer route may have moved the named queue to another broker.
  void follow_named_queue() {
    core::BrokerId& broker = state_.request.queue.broker;
    if (named_)
      strategy_->release(std::exchange(broker, strategy_->hold(entry().route.owner_of(*named_))));
  }

  Step current_step() const { return {.deadline = time_of(state_.timer_at), .end = end_}; }

  /// [ST-52] The loop would take an overrun for a stall of the client, and never isolate a broker
  /// that hangs. So it gets the event at the deadline, and then a timer event with the true time.
  Step drive_after_overrun(const core::SendEvent& event, core::Millis now) {
    now_ = state_.timer_at;
    const core::SendAction action = step_rule(event);
    Step step = drive(core::send_timer(), now);
    step.refresh_route |= action.refresh;
    return step;
  }

  Step drive(const core::SendEvent& event, core::Millis now) {
    using enum core::SendActionKind;
    now_ = now;
    follow_named_queue();
    make_room();
    core::SendAction action = step_rule(event);
    Step next;
    while (action.kind == select || (action.kind == route_query && !queries_routes_)) {
      next.refresh_route |= action.kind == route_query;
      // [ST-53] The caller queries no routes, so the send goes on with the route that it has.
      const auto failure = core::RouteQueryFailure::connect_failed;
      action = action.kind == select ? select_and_step()
                                     : step_rule(core::send_route_query_failed(failure));
    }
    if (action.kind == route_query)
      next.query = action.from_template ? Query::template_topic : Query::topic;
    if (action.kind == attempt) {
      const core::AttemptState& last = made().back();
      strategy_->names.hold(last.queue.broker);
      if (!named_ && last.repeats > 0)  // [ST-33] a resend keeps its queue
        queues_.push_back(queues_[static_cast<std::size_t>(last.repeats - 1)]);
      next.queue = named_ ? *named_ : queues_.back();
      next.broker = strategy_->names.name(last.queue.broker);
      next.attempt = state_.attempts;
    }
    next.deadline = time_of(state_.timer_at);
    // [ST-30] The send's own route query makes a background refresh redundant.
    next.refresh_route |= action.refresh && next.query == Query::none;
    next.end = end_;
    return next;
  }

  core::SendAction select_and_step() {
    const core::Rotation rotation = entry().rotation->view();
    if (rotation.size == 0) return step_rule(core::send_none_selected());
    std::vector<core::BrokerAttempts>& broker_attempts = strategy_->broker_attempts;
    for (std::int32_t number = 0; const core::AttemptState& attempt : made())
      broker_attempts[attempt.queue.broker] = core::broker_attempts_after(attempt, ++number);
    const std::int32_t cursor = strategy_->cursor_of(entry());
    core::SelectionView view = strategy_->view_of(rotation, !made().empty(), now_);
    if (state_.request.retry_until_timeout) view.rested = state_.backed_off_after;  // [ST-37]
    // Only a hedged request can pass over a broker, so other selections skip this linear scan.
    const bool hedges = state_.open > 0;
    if (hedges) exclude_passed_over(view);
    const core::Choice choice = core::select_strict(view, core::position_of(cursor, rotation.size));
    core::SendEvent event = core::send_none_selected();
    if (choice.position != core::kNoPosition) {
      const core::Queue queue = entry().list[rotation.entries[choice.position].list_position];
      event = core::send_selected(queue, broker_attempts[queue.broker].tried);
    }
    for (const core::AttemptState& attempt : made()) broker_attempts[attempt.queue.broker] = {};
    if (hedges) std::ranges::fill(broker_attempts, core::BrokerAttempts{});
    const core::SendAction action = step_rule(event);
    if (action.kind == core::SendActionKind::attempt) {
      // [ST-15] The cursor moves only now, so a send that waits instead does not skip a queue.
      entry().cursor = static_cast<std::int32_t>(choice.next_cursor);
      queues_.push_back(entry().route.queues[rotation.entries[choice.position].list_position]);
    }
    return action;
  }

  /// [ST-14]
  void exclude_passed_over(const core::SelectionView& view) {
    const core::Millis threshold = core::threshold_of(view);
    for (const core::RotationBroker& broker : entry().rotation->brokers())
      strategy_->broker_attempts[broker.id].excluded |= rule().passes_over(broker.id, threshold);
  }

  core::StrictSend rule() { return {state_, attempts_.data(), strategy_->table, now_}; }

  core::SendAction step_rule(const core::SendEvent& event) {
    const core::SendAction action = rule().step(event);
    if (action.kind == core::SendActionKind::finish) end_ = action.end;
    return action;
  }

  std::shared_ptr<StrictState> strategy_;
  StrictState::Topics::iterator topic_;
  std::optional<MessageQueue> named_;
  bool blocking_, queries_routes_;
  std::vector<MessageQueue> queues_;  ///< of each attempt, unless the queue is named
  core::SendState state_;
  std::vector<core::AttemptState> attempts_;
  core::Millis now_ = 0;  ///< of the latest event
  std::optional<core::SendSummary> end_;
};

}  // namespace sidestep::detail
