// The send of `strict` (spec/strict/send.md). retry.cpp says what an outcome means for
// the send.
#include <algorithm>
#include <utility>

#include "model/strict/codes.h"
#include "model/strict/model.h"
#include "model/strict/retry.h"

namespace sidestep::model::strict {

namespace {

constexpr std::int64_t kMinRemaining = 10;            // [ST-18]
constexpr std::int64_t kLateTimer = 100;              // [ST-26]
constexpr std::int64_t kMaxLastAckLatency = 1000000;  // [ST-36]
constexpr std::int64_t kOverloadMemory = 10000;       // [ST-39]

// ---- Time and attempts ----

/// The remaining time in ms [ST-18].
std::int64_t left(const Producer& producer, const Send& send) {
  return send.begin.timeout - producer.since(send.started);
}

/// [ST-22]
std::int64_t wait_of(const Producer& producer, const AttemptState& attempt) {
  return producer.since(attempt.waits_since);
}

/// The newest open attempt; nullptr if none is open [ST-22].
const AttemptState* newest_open(const Producer& producer, const Send& send) {
  const AttemptState* newest = nullptr;
  for (const AttemptState& attempt : send.attempts) {
    if (attempt.open &&
        (newest == nullptr || wait_of(producer, attempt) <= wait_of(producer, *newest)))
      newest = &attempt;
  }
  return newest;
}

/// How many more attempts may reach a broker [ST-19].
std::int64_t attempts_left(const Send& send) {
  return attempts_allowed(send.begin) -
         std::ranges::count(send.attempts, true, &AttemptState::counts);
}

bool can_start_attempt(const Producer& producer, const Send& send) {
  if (send.named() && newest_open(producer, send) != nullptr) return false;  // [ST-24]
  return left(producer, send) >= kMinRemaining && attempts_left(send) > 0 && !send.error_is_final;
}

/// [ST-26] Returns the limit of an action. No wait outlasts the timeout.
std::int64_t set_timer(const Producer& producer, Send& send, std::int64_t ms) {
  const std::int64_t limit = std::min(ms, left(producer, send));
  send.timer_at = producer.now + limit;
  return limit;
}

/// [ST-26]
void detect_stall(Producer& producer, Send& send) {
  if (producer.now - send.timer_at <= kLateTimer) return;
  for (AttemptState& attempt : send.attempts) {
    attempt.stalled = true;
  }
}

/// [ST-25] Ends the attempt with this number, and records its result.
void close_attempt(Producer& producer, Send& send, std::size_t number, Result result) {
  AttemptState& attempt = send.attempts[number - 1];
  const std::string& broker = send.brokers[number - 1];
  attempt.open = false;
  if (result == Result::system_error && attempt.tried_before) result = Result::neutral;
  if (result == Result::unanswered && attempt.stalled) result = Result::neutral;  // [ST-26]
  if (send.begin.oneway) {
    if (result == Result::neutral) return;
    record_start(producer, broker, attempt.waits_since);
  }
  // [ST-26]
  const std::int64_t wait = wait_of(producer, attempt);
  const auto witnessed = std::clamp<std::int64_t>(send.awake_at - attempt.waits_since, 0, wait);
  record_result(producer, broker, result, attempt.stalled ? witnessed : wait);
  // [ST-36]
  if (result == Result::stored || result == Result::not_durable)
    producer.last_ack_latency = attempt.stalled ? 0 : std::min(wait, kMaxLastAckLatency);
}

// ---- Actions ----

/// [ST-16]
Action finish(Producer& producer, const Send& send, SendOutcome outcome, std::int32_t code) {
  const Finished finished{outcome, code, send.made(), send.refresh || send.refresh_at_end};
  producer.sends.erase(producer.sends.find(send.begin.slot));
  return finished;
}

/// [ST-27] A store status takes precedence over any error.
Action finish_unless_stored(Producer& producer, const Send& send, SendOutcome outcome,
                            std::int32_t code) {
  if (send.stored_status) return finish(producer, send, SendOutcome::stored, *send.stored_status);
  return finish(producer, send, outcome, code);
}

/// [ST-25]
void abandon_open_attempts(Producer& producer, Send& send) {
  for (std::size_t number = 1; number <= send.attempts.size(); ++number) {
    if (send.attempts[number - 1].open) close_attempt(producer, send, number, Result::unanswered);
  }
}

/// [ST-36] [ST-39]
void record_timeout(Producer& producer, std::int64_t timeout) {
  if (timeout <= 2 * producer.last_ack_latency + producer.settings.tolerance)
    producer.overloaded_at = producer.now;
  producer.last_ack_latency = std::min(timeout, kMaxLastAckLatency);
}

/// [ST-35]
Action fail(Producer& producer, Send& send) {
  if (send.made() == 0) return finish(producer, send, SendOutcome::call_timeout, 0);  // [ST-18]
  const bool unanswered = newest_open(producer, send) != nullptr && !send.error_is_final;
  const LastError error = unanswered ? error_of(AttemptOutcome::timed_out, 0) : send.error;
  // [ST-36]
  const bool ends_with_client_error =
      error.outcome == SendOutcome::client_error && !send.stored_status;
  if (newest_open(producer, send) != nullptr && ends_with_client_error && !send.named())
    record_timeout(producer, send.begin.timeout);
  abandon_open_attempts(producer, send);
  return finish_unless_stored(producer, send, error.outcome, error.code);
}

Action wait_for(const Producer& producer, Send& send, std::int64_t ms) {
  return Waiting{set_timer(producer, send, ms), std::exchange(send.refresh, false)};
}

Action attempt_at(Producer& producer, Send& send, const MessageQueue& queue,
                  const std::string& broker) {
  // [ST-21]
  const bool shrinks = send.made() > 0 && send.begin.attempt_timeout < send.begin.timeout;
  const std::int64_t share = shrinks ? 3 * left(producer, send) / 4 : left(producer, send);
  const std::int64_t limit =
      set_timer(producer, send, std::min(attempt_timeout_of(send.begin), share));
  if (!send.begin.oneway) record_start(producer, broker, producer.now);  // [ST-25]
  // [ST-24]
  const bool tried_before = send.named() ? send.made() > 0 : contains(send.brokers, broker);
  send.attempts.push_back({queue, producer.now, limit, tried_before});
  send.brokers.push_back(broker);
  return Attempt{queue, broker, send.made(), limit, std::exchange(send.refresh, false)};
}

/// [ST-18] How long a route query before the first attempt may still take, in ms.
std::int64_t time_for_first_route(const Producer& producer, const Send& send) {
  return left(producer, send) - (kMinRemaining - 1);
}

/// [ST-53]
Action query_route(Producer& producer, Send& send, RouteQuery query) {
  if (send.begin.queries_routes) return query;
  send.refresh = true;
  return resume(producer, send, RouteQueried{send.begin.slot, RouteQueryFailure::connect_failed});
}

/// [ST-17]
Action query_first_route(Producer& producer, Send& send, SendPhase phase) {
  if (left(producer, send) < kMinRemaining) return fail(producer, send);
  send.phase = phase;
  const bool from_template = phase == SendPhase::template_route;
  return query_route(
      producer, send,
      {from_template, set_timer(producer, send, time_for_first_route(producer, send))});
}

/// Starts a back-off, or the wait for a fresh route, of at most half of the remaining time. Returns
/// its length in ms.
std::int64_t start_delay(const Producer& producer, Send& send, SendPhase phase,
                         std::int64_t longest) {
  send.phase = phase;
  const std::int64_t length = std::min(longest, left(producer, send) / 2);
  send.delayed_until = producer.now + length;
  return length;
}

/// [ST-31]
Action query_fresh_route(Producer& producer, Send& send) {
  send.route_is_stale = false;
  send.refresh = send.refresh_at_end = false;  // [ST-30]
  return query_route(
      producer, send,
      {false,
       set_timer(producer, send, start_delay(producer, send, SendPhase::fresh_route, INT64_MAX))});
}

std::size_t attempts_since_back_off(const Send& send) {
  return send.attempts.size() - send.attempts_before_back_off;
}

/// [ST-32] [ST-37]
Action back_off(Producer& producer, Send& send) {
  if (send.begin.retries == 0 && !send.begin.retry_until_timeout) return fail(producer, send);
  if (send.begin.retry_until_timeout && send.route_is_stale) send.refresh = true;
  const std::int64_t longest = send.throttled && attempts_since_back_off(send) == 1 ? 333 : 1000;
  send.last_back_off = std::clamp<std::int64_t>(2 * send.last_back_off, 100, longest);
  send.attempts_before_back_off = send.attempts.size();
  return wait_for(producer, send,
                  start_delay(producer, send, SendPhase::back_off, send.last_back_off));
}

/// [ST-23]
Action select_again_later(Producer& producer, Send& send) {
  const std::int64_t tenth = std::min(attempt_timeout_of(send.begin), left(producer, send)) / 10;
  return wait_for(producer, send, std::max(tenth, kMinRemaining));
}

// ---- The steps after an event ----

const std::string& broker_of(const Send& send, const AttemptState& attempt) {
  return send.brokers[static_cast<std::size_t>(&attempt - send.attempts.data())];
}

/// [ST-23]
bool is_due(const FaultItem& awaited, std::int64_t wait, std::int64_t margin) {
  if (awaited.last != Result::stored && awaited.last != Result::not_durable) return false;
  return awaited.latest - margin <= wait && wait <= awaited.latest + margin;
}

/// [ST-23]
bool hangs(const Producer& producer, const Send& send, const AttemptState& attempt) {
  const std::string& broker = broker_of(send, attempt);
  const std::optional<Result> last = item_of(producer, broker).last;
  if (last == Result::stored || last == Result::not_durable) return false;
  return expected_cost(producer, broker) >=
         2 * std::min(attempt_timeout_of(send.begin), left(producer, send));
}

/// [ST-23] `open`: the newest open attempt.
bool is_much_faster(const Producer& producer, const Send& send, const std::string& broker,
                    const AttemptState& open) {
  const std::int64_t wait = wait_of(producer, open);
  const FaultItem item = item_of(producer, broker);
  if (wait <= 2 * producer.last_ack_latency + producer.settings.tolerance) return false;
  const auto was_attempted_within = [&](std::int64_t span) {
    return item.attempted_at && producer.now - *item.attempted_at < span;
  };
  const bool was_fast =
      item.last && wait > 2 * expected_cost(producer, broker) + producer.settings.tolerance;
  const bool is_late =
      wait >= 3 * attempt_timeout_of(send.begin) || wait >= 3 * left(producer, send);
  const bool is_spared = was_busy(producer, broker) && !hangs(producer, send, open);
  const bool due =
      is_due(item_of(producer, broker_of(send, open)), wait, expected_cost(producer, broker));
  if (!is_late) return was_fast && was_attempted_within(2 * wait) && !is_spared && !due;
  const bool is_known = item.last == Result::stored || item.last == Result::not_durable ||
                        item.silent_since || was_attempted_within(wait);
  return was_fast || !is_known;
}

/// [ST-38] `open`: the newest open attempt.
bool waits_for_backlog(const Producer& producer, const Send& send, const std::string& broker,
                       const AttemptState& open) {
  const std::int64_t wait = wait_of(producer, open), tolerance = producer.settings.tolerance;
  const FaultItem awaited = item_of(producer, broker_of(send, open));
  if (awaited.last != Result::stored && awaited.last != Result::not_durable) return false;
  if (wait > 2 * awaited.latest + tolerance || 2 * wait >= left(producer, send)) return false;
  return expected_cost(producer, broker) > tolerance || was_busy(producer, broker);
}

/// [ST-39] `open`: the newest open attempt.
bool waits_for_overload(const Producer& producer, const std::string& broker,
                        const AttemptState& open) {
  if (!producer.overloaded_at || producer.since(*producer.overloaded_at) >= kOverloadMemory)
    return false;
  return wait_of(producer, open) < kOverloadMemory ||
         expected_cost(producer, broker) > producer.settings.tolerance;
}

/// [ST-40] `open`: the newest open attempt.
bool replaces_lost_response(const Producer& producer, const Send& send, const std::string& broker,
                            const AttemptState& open) {
  const auto is_confirmed = [](const FaultItem& item) {
    return item.last == Result::stored || item.last == Result::not_durable;
  };
  const FaultItem awaited = item_of(producer, broker_of(send, open));
  if (!is_confirmed(awaited) || awaited.silent_since || !awaited.attempted_at) return false;
  const std::int64_t lead = wait_of(producer, open) - producer.since(*awaited.attempted_at);
  return lead > 2 * awaited.latest + producer.settings.tolerance &&
         is_confirmed(item_of(producer, broker)) &&
         expected_cost(producer, broker) < left(producer, send);
}

/// The route query [ST-31] or the back-off [ST-32] that comes instead of an attempt at a broker, if
/// any. `last_attempt`: the number of the send's last attempt at this broker; 0: none.
std::optional<Action> delay_before_attempt(Producer& producer, Send& send,
                                           std::size_t last_attempt) {
  if (send.failed_last == 0) return std::nullopt;
  const bool failed_last = last_attempt == send.failed_last;
  const bool suspects_stale_route =
      send.error.outcome == SendOutcome::broker_error && send.error.code != kSystemBusy;
  if (send.route_is_stale && failed_last) return query_fresh_route(producer, send);
  if (send.route_is_stale && attempts_left(send) == 1 && suspects_stale_route)
    return query_fresh_route(producer, send);
  if (send.throttled && last_attempt > 0) {  // [ST-37]
    const std::int64_t reserve = std::min(attempt_timeout_of(send.begin), send.begin.timeout / 3);
    if (newest_open(producer, send) == nullptr && left(producer, send) < reserve)
      return fail(producer, send);
    if (last_attempt > send.attempts_before_back_off || attempts_since_back_off(send) >= 3)
      return back_off(producer, send);
  }
  if (last_attempt <= send.attempts_before_back_off) return std::nullopt;
  if (failed_last && send.failure != AttemptOutcome::closed_reused) return back_off(producer, send);
  if (!failed_last && reached_no_broker(send.failure)) return back_off(producer, send);
  return std::nullopt;
}

/// The steps 5 and 6.
Action select_and_attempt(Producer& producer, Send& send) {
  Topic& topic = producer.topics[send.begin.topic];
  std::vector<std::string> no_candidates = send.refused;  // [ST-14]
  for (std::size_t i = 0; i < send.brokers.size(); ++i) {
    if (send.attempts[i].open) no_candidates.push_back(send.brokers[i]);
  }
  const AttemptState* open = newest_open(producer, send);
  const auto may_try = [&](const std::string& broker) {
    if (open == nullptr || replaces_lost_response(producer, send, broker, *open)) return true;
    return is_much_faster(producer, send, broker, *open) &&
           !waits_for_backlog(producer, send, broker, *open) &&
           !waits_for_overload(producer, broker, *open);
  };
  for (const std::string& broker : brokers_in(topic)) {
    if (!may_try(broker) &&
        is_isolated(producer, broker, threshold_of(producer, brokers_in(topic))))
      no_candidates.push_back(broker);
  }
  const std::optional<Choice> choice = select(producer, topic, send, no_candidates);
  if (!choice) {
    if (send.route_is_stale) return query_fresh_route(producer, send);
    if (open != nullptr) return select_again_later(producer, send);
    if (send.begin.retry_until_timeout && attempts_since_back_off(send) > 0)
      return back_off(producer, send);  // [ST-37]
    return fail(producer, send);
  }
  if (!may_try(choice->broker)) return select_again_later(producer, send);
  if (const auto delay =
          delay_before_attempt(producer, send, last_attempt_at(send.brokers, choice->broker)))
    return *delay;
  use_choice(producer, topic, *choice);
  return attempt_at(producer, send, choice->queue, choice->broker);
}

bool is_delayed(const Producer& producer, const Send& send) {
  return (send.phase == SendPhase::back_off || send.phase == SendPhase::fresh_route) &&
         producer.now < send.delayed_until;
}

/// The steps of next() in the specification.
Action continue_send(Producer& producer, Send& send) {
  const AttemptState* open = newest_open(producer, send);
  const bool is_overdue = open != nullptr && wait_of(producer, *open) >= open->limit;
  if (is_overdue && !std::exchange(send.was_overdue, true)) send.refresh = true;  // [ST-30]

  // [ST-34]
  if (left(producer, send) <= 0 || (open == nullptr && !can_start_attempt(producer, send)))
    return fail(producer, send);
  if (is_delayed(producer, send))
    return wait_for(producer, send, send.delayed_until - producer.now);
  send.phase = SendPhase::response;
  if (open != nullptr && !is_overdue)
    return wait_for(producer, send, open->limit - wait_of(producer, *open));
  if (!can_start_attempt(producer, send)) return wait_for(producer, send, left(producer, send));
  if (!send.named()) return select_and_attempt(producer, send);
  // [ST-24]
  if (const auto delay = delay_before_attempt(producer, send, send.attempts.size())) return *delay;
  return attempt_at(producer, send, *send.begin.queue, send.owner_of_named);
}

// ---- Results ----

/// The number of the open attempt that an outcome is about; 0: there is none.
std::size_t observed_attempt(const Send& send, const Report& report) {
  for (std::size_t number = send.attempts.size(); number > 0; --number) {
    if (send.attempts[number - 1].open &&
        (report.attempt == 0 || std::cmp_equal(report.attempt, number)))
      return number;
  }
  return 0;
}

/// [ST-33]
Action repeat(Producer& producer, Send& send, std::size_t number) {
  send.attempts[number - 1].counts = false;
  const MessageQueue queue = send.attempts[number - 1].queue;
  const std::string broker = send.brokers[number - 1];
  const Action repetition = attempt_at(producer, send, queue, broker);
  send.attempts.back().is_repetition = true;
  send.attempts.back().tried_before = send.attempts[number - 1].tried_before;
  return repetition;
}

void remember_failure(Send& send, std::size_t number, AttemptOutcome what, std::int32_t code) {
  note_copy(send, what, code);
  send.failed_last = number;
  send.failure = what;
  send.throttled = is_throttled(send.begin, what, code);
  if (reached_no_broker(what) || send.throttled)
    send.attempts[number - 1].counts = false;                                         // [ST-19]
  if (refuses_message(what, code)) send.refused.push_back(send.brokers[number - 1]);  // [ST-29]
  if (is_connect_failure(what)) send.refresh = true;                                  // [ST-30]
  if (suggests_stale_route(what, code)) {
    send.route_is_stale = true;  // [ST-31]
    const bool can_wait =
        what == AttemptOutcome::broker_error && (code == kSystemError || code == kSystemBusy);
    (can_wait ? send.refresh_at_end : send.refresh) = true;  // [ST-30]
  }
  if (what == AttemptOutcome::response) send.stored_status = code;      // [ST-27]
  if (what == AttemptOutcome::response || send.error_is_final) return;  // [ST-28]
  send.error = error_of(what, code);
  send.error_is_final = is_final(what, code, send.named());
}

/// [ST-52]
bool is_overrun(const Producer& producer, const Send& send, const Report& report) {
  return send.begin.blocking && producer.now > send.timer_at &&
         std::ranges::count(send.attempts, true, &AttemptState::open) == 1 &&
         (report.what == AttemptOutcome::response || report.what == AttemptOutcome::timed_out);
}

/// [ST-27]
bool is_success(const Send& send, const Report& report) {
  return report.what == AttemptOutcome::response &&
         (report.code == kSuccess || !send.begin.retry_not_ok);
}

Action resume_after_overrun(Producer& producer, Send& send, std::size_t number,
                            const Report& report) {
  const std::int64_t now = std::exchange(producer.now, send.timer_at);
  close_attempt(producer, send, number, result_of(report.what, report.code));
  remember_failure(send, number, report.what, report.code);
  const bool goes_on = !is_success(send, report) && can_start_attempt(producer, send);
  // A wait that needs no selection counts from the deadline.
  if (goes_on && (send.named() || is_delayed(producer, send))) continue_send(producer, send);
  producer.now = now;
  if (goes_on) return resume(producer, send, Timer{});
  return fail(producer, send);  // a store status takes precedence
}

bool has_list(Producer& producer, const Send& send) {
  return !producer.topics[send.begin.topic].list.queues.empty();
}

/// [QL-16] A newer route may have moved the named queue to another broker.
void follow_named_queue(Producer& producer, Send& send) {
  if (send.named())
    send.owner_of_named = owner_of(producer.topics[send.begin.topic], *send.begin.queue);
}

}  // namespace

Action start(Producer& producer, Send& send) {
  follow_key(producer, send);
  follow_named_queue(producer, send);
  if (send.named() || has_list(producer, send)) return continue_send(producer, send);  // [ST-17]
  return query_first_route(producer, send, SendPhase::route);
}

Action resume(Producer& producer, Send& send, const RouteQueried& response) {
  if (!send.waits_for_route()) return NoAction{};
  if (const auto query = wait_for_queues(producer, send, response.failure)) return *query;
  if (send.begin.queries_routes) follow_key(producer, send);  // otherwise this is no new event
  follow_named_queue(producer, send);
  detect_stall(producer, send);
  const bool has_queues = !response.failure && has_list(producer, send);
  if (send.phase == SendPhase::fresh_route) {
    if (has_queues) send.refused.clear();  // [ST-29]
    send.phase = SendPhase::response;
    return continue_send(producer, send);
  }
  if (has_queues) return continue_send(producer, send);
  if (response.failure == RouteQueryFailure::unknown_topic && send.phase == SendPhase::route)
    return query_first_route(producer, send, SendPhase::template_route);
  const std::int32_t code =
      response.failure == RouteQueryFailure::no_name_server ? kClientNoNameServer : kClientNoRoute;
  return finish(producer, send, SendOutcome::client_error, code);  // [ST-17]
}

Action resume(Producer& producer, Send& send, const Report& report) {
  const std::size_t number = observed_attempt(send, report);
  const std::optional<SendOutcome> aborted = outcome_if_aborted(report.what);
  if (number == 0 && !report.is_cancel()) return NoAction{};  // [ST-50]
  if (is_overrun(producer, send, report))
    return resume_after_overrun(producer, send, number, report);
  follow_named_queue(producer, send);
  detect_stall(producer, send);
  if (aborted) {  // [ST-34]
    abandon_open_attempts(producer, send);
    return finish_unless_stored(producer, send, *aborted, 0);
  }
  if (report.what == AttemptOutcome::written) {  // [ST-22]
    if (send.begin.oneway) {
      record_write(producer, send.brokers[number - 1]);
      return finish(producer, send, SendOutcome::written, 0);
    }
    send.attempts[number - 1].waits_since = producer.now;
    return continue_send(producer, send);
  }
  close_attempt(producer, send, number, result_of(report.what, report.code));
  if (is_success(send, report)) {
    abandon_open_attempts(producer, send);
    return finish(producer, send, SendOutcome::stored, report.code);
  }
  const bool may_repeat = !send.attempts[number - 1].is_repetition && !send.error_is_final &&
                          left(producer, send) >= kMinRemaining;
  if (is_go_away(report.what, report.code) && may_repeat) return repeat(producer, send, number);
  remember_failure(send, number, report.what, report.code);
  return continue_send(producer, send);
}

Action resume(Producer& producer, Send& send, const Timer&) {
  if (const auto query = wait_for_queues(producer, send, std::nullopt)) return *query;
  follow_key(producer, send);
  follow_named_queue(producer, send);
  detect_stall(producer, send);
  if (producer.now - send.timer_at <= kLateTimer) send.awake_at = producer.now;  // [ST-26]
  if (send.made() > 0) return continue_send(producer, send);
  return left(producer, send) < kMinRemaining
             ? fail(producer, send)
             : wait_for(producer, send, time_for_first_route(producer, send));
}

}  // namespace sidestep::model::strict
