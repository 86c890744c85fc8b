// The send of `strict`, with the functions of spec/strict/send.md.
#include <algorithm>
#include <array>
#include <utility>

#include "model/strict/codes.h"
#include "model/strict/model.h"

namespace sidestep::model::strict {
namespace {

constexpr Millis kLateTimer = 100;
/// [ST-32] Before the first revisit, the second, and all others.
constexpr std::array<Millis, 3> kBackOffs{100, 200, 333};

// ---- Bookkeeping ----

bool may_start(const Producer& producer, const Send& send) {
  return send.attempts_left() > 0 && !send.has_final_error &&
         producer.remaining(send) >= kMinRemaining;
}

/// [ST-26] Returns the limit of an action. No wait outlasts the timeout.
Millis set_timer(const Producer& producer, Send& send, Millis delay) {
  const Millis limit = std::min(delay, producer.remaining(send));
  send.timer_at = producer.now + limit;
  return limit;
}

/// What precedes each event: the send looks at the current route, and at its timer.
void wake_up(Producer& producer, Send& send) {
  Topic& topic = producer.topics[send.begin.topic];
  // [QL-16] A newer route may have moved the named queue to another broker.
  if (send.named())
    send.owner_of_named = owner_of(topic, *send.begin.queue);
  else
    draw_cursor(producer, topic);
  if (producer.now - send.timer_at <= kLateTimer) return;
  for (AttemptState& attempt : send.attempts) attempt.stalled = true;
}

/// [ST-25] Ends an attempt, and records its result.
void close(Producer& producer, const Send& send, AttemptState& attempt, Result result) {
  attempt.open = false;
  if (result == Result::rejected && attempt.is_revisit) result = Result::none;
  Millis latency = producer.since(attempt.waits_since);
  if (attempt.stalled) {  // [ST-26] the time was not the broker's fault
    if (result == Result::unanswered) result = Result::none;
    latency = std::min(latency, item_of(producer, attempt.broker).last_cost);
  }
  if (send.begin.oneway) {
    if (result == Result::none) return;
    record_start(producer, attempt.broker, attempt.waits_since);
  }
  record_result(producer, attempt.broker, result, latency);
  if (result == Result::stored || result == Result::not_durable)
    producer.recent_wait = attempt.stalled ? 0 : std::min(latency, kMaxSpan);
}

Millis back_off_of(const Producer& producer, const Send& send) {
  const auto index = std::min(static_cast<std::size_t>(send.revisits()), kBackOffs.size() - 1);
  return std::min(kBackOffs[index], producer.remaining(send) / 2);
}

/// The second half of on_report().
void remember_failure(const Producer& producer, Send& send, AttemptState& attempt, AttemptEnd end) {
  const bool has_code = end.what == AttemptOutcome::broker_error;
  send.error = has_code ? SendOutcome::broker_error : SendOutcome::client_error;
  send.error_code = has_code ? end.code : end.client_code();
  send.has_final_error = end.is_final();
  send.wants_refresh = !end.is_final();
  send.is_throttled = send.retries_until_timeout() && end.has_throttling_code();
  attempt.charged = !send.is_throttled && !end.is_never_charged();
  if ((end.needs_fresh_route() || end.is_refusal()) && !send.is_throttled) send.doubts_route = true;
  send.reconnects = end.needs_new_connection() && send.revisits() == 0;
  send.revisit_at = producer.now + back_off_of(producer, send);
  if (send.reconnects) send.revisit_at.reset();

  // [ST-29] Refusals count for half of the time, and for the last attempt until the reserve.
  const Millis remaining = producer.remaining(send);
  attempt.refused = end.is_refusal();
  if (attempt.refused) send.refusals_expire_at = producer.now + remaining / 2;
  if (send.refusals_expire_at && send.attempts_left() == 1)
    send.refusals_expire_at =
        std::max(*send.refusals_expire_at, producer.now + remaining - send.reserve());
}

// ---- Actions ----

/// [ST-16] Ends the send with this result, unless a broker has stored the message [ST-27].
Action finish(Producer& producer, Send& send, SendOutcome outcome, std::int32_t code = 0) {
  for (AttemptState& attempt : send.attempts) {
    if (attempt.open) close(producer, send, attempt, Result::unanswered);
  }
  const Finished finished{send.stored_status ? SendOutcome::stored : outcome,
                          send.stored_status.value_or(code), send.made(), send.wants_refresh};
  producer.sends.erase(producer.sends.find(send.begin.slot));
  return finished;
}

/// [ST-35] Ends the send with its last error. An open attempt counts as "no response".
Action give_up(Producer& producer, Send& send) {
  if (send.has_open_attempt() && !send.has_final_error) {
    send.error = SendOutcome::client_error;
    send.error_code = kClientTimeout;
    send.wants_refresh = true;
  }
  const bool has_timed_out = send.has_open_attempt() && send.error == SendOutcome::client_error &&
                             !send.stored_status && !send.named();
  if (has_timed_out) record_timeout(producer, send.begin.timeout);
  return finish(producer, send, send.error, send.error_code);
}

Action wait_for(const Producer& producer, Send& send, Millis delay) {
  return Waiting{set_timer(producer, send, delay), std::exchange(send.wants_refresh, false)};
}

Action select_later(const Producer& producer, Send& send) {
  return wait_for(producer, send, std::max(producer.attempt_time(send) / 10, kMinRemaining));
}

Action start_attempt(Producer& producer, Send& send, const Choice& choice) {
  if (!send.named()) {
    producer.topics[send.begin.topic].cursor = choice.next_cursor;
    ++producer.selections;
  }
  if (!send.begin.oneway) record_start(producer, choice.broker, producer.now);
  // [ST-21] Later attempts leave time for a further broker.
  const bool shrinks = send.made() > 0 && send.begin.attempt_timeout < send.begin.timeout;
  const Millis share = shrinks ? 3 * producer.remaining(send) / 4 : producer.remaining(send);
  const Millis delay = set_timer(producer, send, std::min(send.attempt_timeout(), share));
  send.attempts.push_back({choice.broker, producer.now, delay, send.has_tried(choice.broker)});
  return Attempt{choice.queue, choice.broker, send.made(), delay,
                 std::exchange(send.wants_refresh, false)};
}

Action query_route(Producer& producer, Send& send, SendPhase phase, Millis limit) {
  send.phase = phase;
  const RouteQuery query{phase == SendPhase::looking_up_template, set_timer(producer, send, limit)};
  send.wants_refresh = !send.begin.queries_routes;
  if (send.begin.queries_routes) return query;
  // [ST-53] Nobody would make the query, so it fails at once.
  return resume(producer, send, RouteQueried{send.begin.slot, RouteQueryFailure::connect_failed});
}

/// [ST-18] How long a route query before the first attempt may still take.
Millis time_to_look_up(const Producer& producer, const Send& send) {
  return producer.remaining(send) - (kMinRemaining - 1);
}

Action look_up(Producer& producer, Send& send, SendPhase phase) {
  if (producer.remaining(send) < kMinRemaining) return give_up(producer, send);
  return query_route(producer, send, phase, time_to_look_up(producer, send));
}

// ---- Decisions ----

Action try_queue(Producer& producer, Send& send, const Choice& choice) {
  if (send.has_open_attempt() && !is_worth_hedging(producer, send, choice.broker))
    return select_later(producer, send);
  const Millis remaining = producer.remaining(send);
  const bool is_revisit = send.has_tried(choice.broker);
  if (send.doubts_route && (is_revisit || send.attempts_left() == 1)) {
    send.doubts_route = false;
    send.refreshing_until = producer.now + remaining / 2;
    return query_route(producer, send, SendPhase::refreshing, remaining / 2);
  }
  if (is_revisit && send.is_throttled && !send.has_open_attempt() && remaining < send.reserve())
    return give_up(producer, send);
  if (is_revisit && producer.backs_off(send)) {
    if (send.begin.retries == 0 && !send.retries_until_timeout()) return give_up(producer, send);
    return wait_for(producer, send, *send.revisit_at - producer.now);
  }
  return start_attempt(producer, send, choice);
}

Action next(Producer& producer, Send& send) {
  const AttemptState* const open = newest_open(send);
  if (!may_start(producer, send) && (open == nullptr || producer.remaining(send) <= 0))
    return give_up(producer, send);
  if (send.is_looking_up()) return wait_for(producer, send, time_to_look_up(producer, send));
  if (send.phase == SendPhase::refreshing && producer.now < send.refreshing_until)
    return wait_for(producer, send, send.refreshing_until - producer.now);
  send.phase = SendPhase::sending;

  if (open != nullptr) {
    const Millis wait = producer.since(open->waits_since);
    if (wait < open->hedging_delay) return wait_for(producer, send, open->hedging_delay - wait);
    if (!send.was_overdue) send.wants_refresh = true;
    send.was_overdue = true;
    if (!may_start(producer, send) || send.named())
      return wait_for(producer, send, producer.remaining(send));
  }

  if (send.named()) return try_queue(producer, send, {*send.begin.queue, send.owner_of_named});
  if (const auto choice = select(producer, producer.topics[send.begin.topic], send))
    return try_queue(producer, send, *choice);
  if (open != nullptr || send.retries_until_timeout()) return select_later(producer, send);
  return give_up(producer, send);
}

// ---- Reports ----

/// The open attempt that a report is about; nullptr if there is none.
AttemptState* reported_attempt(Send& send, const Report& report) {
  for (std::size_t number = send.attempts.size(); number > 0; --number) {
    const bool is_meant = report.attempt == 0 || std::cmp_equal(report.attempt, number);
    if (is_meant && send.attempts[number - 1].open) return &send.attempts[number - 1];
  }
  return nullptr;
}

/// Records the end of an attempt. Returns whether the send has succeeded [ST-27].
bool record_end(Producer& producer, Send& send, AttemptState& attempt, AttemptEnd end) {
  close(producer, send, attempt, end.result());
  if (end.may_leave_copy()) send.may_be_stored = true;
  if (end.what == AttemptOutcome::response) {
    send.stored_status = end.code;
    if (end.code == kSuccess || !send.begin.retry_not_ok) return true;
  }
  if (!send.has_final_error) remember_failure(producer, send, attempt, end);
  return false;
}

/// [ST-52] Whether a blocking transport has waited for its attempt beyond the deadline.
bool is_overrun(const Producer& producer, const Send& send, const Report& report) {
  return send.begin.blocking && producer.now > send.timer_at &&
         std::ranges::count_if(send.attempts, &AttemptState::open) == 1 &&
         (report.what == AttemptOutcome::response || report.what == AttemptOutcome::timed_out);
}

/// [ST-52] Records the end at the deadline, and goes on at the real time.
Action on_overrun(Producer& producer, Send& send, AttemptState& attempt, AttemptEnd end) {
  const Millis now = std::exchange(producer.now, send.timer_at);
  const bool has_succeeded = record_end(producer, send, attempt, end);
  const bool is_hopeless = !may_start(producer, send);
  producer.now = now;
  if (has_succeeded) return finish(producer, send, SendOutcome::stored);
  if (is_hopeless) return give_up(producer, send);
  wake_up(producer, send);
  return next(producer, send);
}

/// [ST-22] The wait starts anew, or a oneway send ends.
Action on_written(Producer& producer, Send& send, AttemptState& attempt) {
  attempt.waits_since = producer.now;
  if (!send.begin.oneway) return next(producer, send);
  attempt.open = false;
  record_write(producer, attempt.broker);
  return finish(producer, send, SendOutcome::written);
}

bool has_queues(Producer& producer, const Send& send) {
  return !producer.topics[send.begin.topic].list.queues.empty();
}

}  // namespace

Action start(Producer& producer, Send& send) {
  follow_key(producer, send);
  wake_up(producer, send);
  if (send.named() || has_queues(producer, send)) return next(producer, send);
  return look_up(producer, send, SendPhase::looking_up);
}

Action resume(Producer& producer, Send& send, const RouteQueried& response) {
  if (!send.waits_for_route()) return NoAction{};
  if (const auto query = wait_for_queues(producer, send, response.failure)) return *query;
  if (send.begin.queries_routes) follow_key(producer, send);  // otherwise this is no new event
  wake_up(producer, send);
  if ((!response.failure && has_queues(producer, send)) || !send.is_looking_up()) {
    send.phase = SendPhase::sending;
    return next(producer, send);
  }
  // [ST-17] The brokers of the template topic create topics on demand.
  if (response.failure == RouteQueryFailure::unknown_topic && send.phase == SendPhase::looking_up)
    return look_up(producer, send, SendPhase::looking_up_template);
  const std::int32_t code =
      response.failure == RouteQueryFailure::no_name_server ? kClientNoNameServer : kClientNoRoute;
  return finish(producer, send, SendOutcome::client_error, code);
}

Action resume(Producer& producer, Send& send, const Report& report) {
  AttemptState* const attempt = reported_attempt(send, report);
  if (attempt == nullptr && !report.is_cancel()) return NoAction{};  // [ST-50] it has ended
  const AttemptEnd end{report.what, report.code};
  if (is_overrun(producer, send, report)) return on_overrun(producer, send, *attempt, end);
  if (report.is_cancel()) follow_key(producer, send);
  wake_up(producer, send);
  if (end.what == AttemptOutcome::cancelled) return finish(producer, send, SendOutcome::cancelled);
  if (end.what == AttemptOutcome::interrupted)
    return finish(producer, send, SendOutcome::interrupted);
  if (end.what == AttemptOutcome::written) return on_written(producer, send, *attempt);
  const bool has_succeeded = record_end(producer, send, *attempt, end);
  return has_succeeded ? finish(producer, send, SendOutcome::stored) : next(producer, send);
}

Action resume(Producer& producer, Send& send, const Timer&) {
  if (const auto query = wait_for_queues(producer, send, std::nullopt)) return *query;
  follow_key(producer, send);
  wake_up(producer, send);
  return next(producer, send);
}

}  // namespace sidestep::model::strict
