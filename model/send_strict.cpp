// The send of `strict` (spec/strict/send.md). retry_strict.cpp says what an observation means for
// the send.
#include <algorithm>
#include <utility>

#include "model/codes.h"
#include "model/names.h"
#include "model/producer_state.h"
#include "model/retry_strict.h"

namespace sidestep::model {

using namespace core;

namespace {

constexpr std::int64_t kLeastTime = 10;              // [ST-18]
constexpr std::int64_t kLatestEvent = 100;           // [ST-26]
constexpr std::int64_t kLongestUsualWait = 1000000;  // [ST-36]

// ---- Time and attempts ----

/// The remaining time in ms [ST-18].
std::int64_t left(const ProducerState& producer, const Send& send) {
  return send.begin.timeout - producer.since(send.started);
}

/// [ST-22]
std::int64_t wait_of(const ProducerState& producer, const StrictAttempt& attempt) {
  return producer.since(attempt.waits_since);
}

/// The newest open attempt; nullptr if none is open [ST-22].
const StrictAttempt* newest_open(const ProducerState& producer, const Send& send) {
  const StrictAttempt* newest = nullptr;
  for (const StrictAttempt& attempt : send.strict.attempts) {
    if (attempt.open &&
        (newest == nullptr || wait_of(producer, attempt) <= wait_of(producer, *newest)))
      newest = &attempt;
  }
  return newest;
}

/// How many more attempts may reach a broker [ST-19].
std::int64_t attempts_left(const Send& send) {
  return attempts_allowed(send.begin) -
         std::ranges::count(send.strict.attempts, true, &StrictAttempt::counts);
}

bool can_start_attempt(const ProducerState& producer, const Send& send) {
  if (send.named() && newest_open(producer, send) != nullptr) return false;  // [ST-24]
  return left(producer, send) >= kLeastTime && attempts_left(send) > 0 &&
         !send.strict.error_is_final;
}

/// [ST-26] Returns the limit of an action. No wait outlasts the timeout.
std::int64_t set_timer(const ProducerState& producer, Send& send, std::int64_t ms) {
  const std::int64_t limit = std::min(ms, left(producer, send));
  send.strict.timer_at = producer.now + limit;
  return limit;
}

/// [ST-26]
void notice_hold_up(ProducerState& producer, Send& send) {
  if (producer.now - send.strict.timer_at <= kLatestEvent) return;
  for (StrictAttempt& attempt : send.strict.attempts) {
    attempt.stalled = true;
  }
}

/// [ST-25] Ends the attempt with this number, and records its result.
void close_attempt(ProducerState& producer, Send& send, std::size_t number, Result result) {
  StrictAttempt& attempt = send.strict.attempts[number - 1];
  const std::string& broker = send.brokers[number - 1];
  attempt.open = false;
  if (result == Result::rejected && attempt.tried_before) result = Result::neutral;
  if (result == Result::unanswered && attempt.stalled) result = Result::neutral;  // [ST-26]
  if (send.begin.mode == Mode::oneway) {
    if (result == Result::neutral) return;
    record_start(producer, broker, attempt.waits_since);
  }
  const std::int64_t latency = attempt.stalled ? 0 : wait_of(producer, attempt);
  record_result(producer, broker, result, latency);
  // [ST-36]
  if (result == Result::stored || result == Result::unsafe)
    producer.usual_wait = std::min(latency, kLongestUsualWait);
}

// ---- Actions ----

/// [ST-25]
void give_up_open_attempts(ProducerState& producer, Send& send) {
  for (std::size_t number = 1; number <= send.strict.attempts.size(); ++number) {
    if (send.strict.attempts[number - 1].open)
      close_attempt(producer, send, number, Result::unanswered);
  }
}

/// [ST-35]
Outcome fail(ProducerState& producer, Send& send) {
  if (send.attempts == 0) return finish(producer, send, Ending::call_timeout, 0);  // [ST-18]
  const bool unanswered = newest_open(producer, send) != nullptr && !send.strict.error_is_final;
  const LastError error =
      unanswered ? error_of(ObservationKind::silent, 0) : LastError{send.error, send.error_code};
  // [ST-36]
  const bool ends_with_client_error = error.ending == Ending::client_error && !send.stored_status;
  if (newest_open(producer, send) != nullptr && ends_with_client_error)
    producer.usual_wait = std::min(send.begin.timeout, kLongestUsualWait);
  give_up_open_attempts(producer, send);
  return finish_unless_stored(producer, send, error.ending, error.code);
}

Outcome wait_for(const ProducerState& producer, Send& send, std::int64_t ms) {
  return Waiting{set_timer(producer, send, ms), std::exchange(send.refresh, false)};
}

Outcome attempt_at(ProducerState& producer, Send& send, const QueueName& queue,
                   const std::string& broker) {
  // [ST-21]
  const std::int64_t share =
      send.attempts == 0 ? left(producer, send) : 3 * left(producer, send) / 4;
  const std::int64_t limit =
      set_timer(producer, send, std::min(attempt_timeout_of(send.begin), share));
  if (send.begin.mode != Mode::oneway) record_start(producer, broker, producer.now);  // [ST-25]
  // [ST-24]
  const bool tried_before = send.named() ? send.attempts > 0 : contains(send.brokers, broker);
  send.strict.attempts.push_back({queue, producer.now, limit, tried_before});
  send.brokers.push_back(broker);
  return Attempt{queue, limit, ++send.attempts, std::exchange(send.refresh, false)};
}

/// [ST-18] How long a route query before the first attempt may still take, in ms.
std::int64_t time_for_first_route(const ProducerState& producer, const Send& send) {
  return left(producer, send) - (kLeastTime - 1);
}

/// [ST-17]
Outcome query_first_route(ProducerState& producer, Send& send, SendPhase phase) {
  if (left(producer, send) < kLeastTime) return fail(producer, send);
  send.phase = phase;
  const bool from_template = phase == SendPhase::template_route;
  return RouteQuery{from_template ? template_topic(producer) : *send.begin.message.topic,
                    from_template, set_timer(producer, send, time_for_first_route(producer, send))};
}

/// Starts a back-off, or the wait for a fresh route, of at most half of the remaining time. Returns
/// its length in ms.
std::int64_t start_delay(const ProducerState& producer, Send& send, SendPhase phase,
                         std::int64_t longest) {
  send.phase = phase;
  const std::int64_t length = std::min(longest, left(producer, send) / 2);
  send.strict.delayed_until = producer.now + length;
  return length;
}

/// [ST-31]
Outcome query_fresh_route(ProducerState& producer, Send& send) {
  send.strict.route_is_stale = false;
  send.refresh = send.strict.refresh_at_end = false;  // [ST-30]
  return RouteQuery{
      *send.begin.message.topic, false,
      set_timer(producer, send, start_delay(producer, send, SendPhase::fresh_route, kEndOfTime))};
}

/// [ST-32]
Outcome back_off(ProducerState& producer, Send& send) {
  if (send.begin.retries <= 0) return fail(producer, send);
  StrictSendState& strict = send.strict;
  strict.last_back_off = std::clamp<std::int64_t>(2 * strict.last_back_off, 100, 1000);
  strict.attempts_before_back_off = strict.attempts.size();
  return wait_for(producer, send,
                  start_delay(producer, send, SendPhase::back_off, strict.last_back_off));
}

/// [ST-23]
Outcome select_again_later(ProducerState& producer, Send& send) {
  const std::int64_t tenth = std::min(attempt_timeout_of(send.begin), left(producer, send)) / 10;
  return wait_for(producer, send, std::max(tenth, kLeastTime));
}

// ---- The steps after an event ----

/// [ST-23]
bool hangs(const ProducerState& producer, const Send& send, const StrictAttempt& attempt) {
  const auto index = static_cast<std::size_t>(&attempt - send.strict.attempts.data());
  const std::string& broker = send.brokers[index];
  const std::optional<Result> last = strict_item(producer, broker).last;
  if (last == Result::stored || last == Result::unsafe) return false;
  return expected_cost(producer, broker) >=
         2 * std::min(attempt_timeout_of(send.begin), left(producer, send));
}

/// [ST-23] `open`: the newest open attempt.
bool is_much_faster(const ProducerState& producer, const Send& send, const std::string& broker,
                    const StrictAttempt& open) {
  const std::int64_t wait = wait_of(producer, open);
  const StrictItem item = strict_item(producer, broker);
  if (wait <= 2 * producer.usual_wait + producer.settings.tolerance) return false;
  const auto was_attempted_within = [&](std::int64_t span) {
    return item.attempted_at && producer.now - *item.attempted_at < span;
  };
  const bool was_quick =
      item.last && wait > 2 * expected_cost(producer, broker) + producer.settings.tolerance;
  const bool is_late =
      wait >= 3 * attempt_timeout_of(send.begin) || wait >= 3 * left(producer, send);
  const bool is_spared = was_busy(producer, broker) && !hangs(producer, send, open);
  if (!is_late) return was_quick && was_attempted_within(2 * wait) && !is_spared;
  const bool is_known = item.last == Result::stored || item.last == Result::unsafe ||
                        item.silent_since || was_attempted_within(wait);
  return was_quick || !is_known;
}

/// The route query [ST-31] or the back-off [ST-32] that comes instead of an attempt at a broker, if
/// any. `last_attempt`: the number of the send's last attempt at this broker; 0: none.
std::optional<Outcome> delay_before_attempt(ProducerState& producer, Send& send,
                                            std::size_t last_attempt) {
  const StrictSendState& strict = send.strict;
  if (strict.failed_last == 0) return std::nullopt;
  const bool failed_last = last_attempt == strict.failed_last;
  const bool doubts_route = send.error == Ending::broker_error && send.error_code != kSystemBusy;
  if (strict.route_is_stale && failed_last) return query_fresh_route(producer, send);
  if (strict.route_is_stale && attempts_left(send) == 1 && doubts_route)
    return query_fresh_route(producer, send);
  if (last_attempt <= strict.attempts_before_back_off) return std::nullopt;
  if (failed_last && strict.failure != ObservationKind::closed_reused)
    return back_off(producer, send);
  if (!failed_last && reached_no_broker(strict.failure)) return back_off(producer, send);
  return std::nullopt;
}

/// The steps 5 and 6.
Outcome select_and_attempt(ProducerState& producer, Send& send) {
  PublishInfo& info = *producer.topics[*send.begin.message.topic].info;
  std::vector<std::string> no_candidates = send.strict.refused;  // [ST-14]
  for (std::size_t i = 0; i < send.brokers.size(); ++i) {
    if (send.strict.attempts[i].open) no_candidates.push_back(send.brokers[i]);
  }
  const std::optional<StrictChoice> choice =
      select_strict(producer, info, send.brokers, no_candidates);
  const StrictAttempt* open = newest_open(producer, send);
  if (!choice) {
    if (send.strict.route_is_stale) return query_fresh_route(producer, send);
    if (open != nullptr) return select_again_later(producer, send);
    return fail(producer, send);
  }
  if (open != nullptr && !is_much_faster(producer, send, choice->broker, *open))
    return select_again_later(producer, send);
  if (const auto delay =
          delay_before_attempt(producer, send, last_attempt_at(send.brokers, choice->broker)))
    return *delay;
  use_choice(producer, info, *choice);
  return attempt_at(producer, send, choice->queue, choice->broker);
}

/// The steps at the end of the page.
Outcome continue_send(ProducerState& producer, Send& send) {
  StrictSendState& strict = send.strict;
  const StrictAttempt* open = newest_open(producer, send);
  const bool is_overdue = open != nullptr && wait_of(producer, *open) >= open->limit;
  if (is_overdue && !std::exchange(strict.was_overdue, true)) send.refresh = true;  // [ST-30]

  // [ST-34]
  if (left(producer, send) <= 0 || (open == nullptr && !can_start_attempt(producer, send)))
    return fail(producer, send);
  if (send.phase == SendPhase::back_off || send.phase == SendPhase::fresh_route) {
    if (producer.now < strict.delayed_until)
      return wait_for(producer, send, strict.delayed_until - producer.now);
  }
  send.phase = SendPhase::answer;
  if (open != nullptr && !is_overdue)
    return wait_for(producer, send, open->limit - wait_of(producer, *open));
  if (!can_start_attempt(producer, send)) return wait_for(producer, send, left(producer, send));
  if (!send.named()) return select_and_attempt(producer, send);
  // [ST-24]
  if (const auto delay = delay_before_attempt(producer, send, strict.attempts.size()))
    return *delay;
  return attempt_at(producer, send, *send.begin.queue,
                    owner_of(producer, *send.begin.message.topic, *send.begin.queue));
}

// ---- Results ----

/// The number of the open attempt that an observation is about; 0: there is none.
std::size_t observed_attempt(const Send& send, const Observe& seen) {
  for (std::size_t number = send.strict.attempts.size(); number > 0; --number) {
    if (send.strict.attempts[number - 1].open &&
        (seen.attempt == 0 || std::cmp_equal(seen.attempt, number)))
      return number;
  }
  return 0;
}

/// [ST-33]
Outcome repeat(ProducerState& producer, Send& send, std::size_t number) {
  send.strict.attempts[number - 1].counts = false;
  const QueueName queue = send.strict.attempts[number - 1].queue;
  const std::string broker = send.brokers[number - 1];
  const Outcome repetition = attempt_at(producer, send, queue, broker);
  send.strict.attempts.back().is_repetition = true;
  send.strict.attempts.back().tried_before = send.strict.attempts[number - 1].tried_before;
  return repetition;
}

void remember_failure(Send& send, std::size_t number, ObservationKind what, std::int32_t code) {
  StrictSendState& strict = send.strict;
  strict.failed_last = number;
  strict.failure = what;
  if (reached_no_broker(what)) strict.attempts[number - 1].counts = false;              // [ST-19]
  if (refuses_message(what, code)) strict.refused.push_back(send.brokers[number - 1]);  // [ST-29]
  if (is_connect_failure(what)) send.refresh = true;                                    // [ST-30]
  if (suggests_stale_route(what, code)) {
    strict.route_is_stale = true;  // [ST-31]
    const bool can_wait =
        what == ObservationKind::broker_error && (code == kSystemError || code == kSystemBusy);
    (can_wait ? strict.refresh_at_end : send.refresh) = true;  // [ST-30]
  }
  if (what == ObservationKind::answer) send.stored_status = code;        // [ST-27]
  if (what == ObservationKind::answer || strict.error_is_final) return;  // [ST-28]
  const LastError error = error_of(what, code);
  send.error = error.ending;
  send.error_code = error.code;
  strict.error_is_final = is_final(what, code, send.named());
}

}  // namespace

Outcome strict_begin(ProducerState& producer, Send& send) {
  const std::string& topic = *send.begin.message.topic;
  const bool has_list =
      producer.topics.contains(topic) && !producer.topics[topic].info->queues.empty();
  if (send.named() || has_list) return continue_send(producer, send);  // [ST-17]
  return query_first_route(producer, send, SendPhase::route);
}

Outcome strict_looked_up(ProducerState& producer, Send& send, const SetRoute& answer) {
  notice_hold_up(producer, send);
  const Outcome route_outcome =
      answer.route ? apply_route(producer, answer.topic, *answer.route, answer.default_queue_nums)
                   : Done{};
  const auto* published = std::get_if<Published>(&route_outcome);
  const bool has_queues = published != nullptr && !published->queues.empty();
  if (send.phase == SendPhase::fresh_route) {
    if (has_queues) send.strict.refused.clear();  // [ST-29]
    send.phase = SendPhase::answer;
    return continue_send(producer, send);
  }
  send.route_query_failure = answer.failure;
  if (has_queues) return continue_send(producer, send);
  if (answer.failure == RouteQueryFailure::unknown_topic && send.phase == SendPhase::route)
    return query_first_route(producer, send, SendPhase::template_route);
  const std::int32_t code =
      answer.failure == RouteQueryFailure::no_name_server ? kClientNoNameServer : kClientNoRoute;
  const auto* fault = std::get_if<Fault>(&route_outcome);
  // [ST-17]
  return finish(producer, send, Ending::client_error, code,
                fault == nullptr ? std::nullopt : std::optional(*fault));
}

Outcome strict_observed(ProducerState& producer, Send& send, const Observe& seen) {
  const std::size_t number = observed_attempt(send, seen);
  const std::optional<Ending> aborted = ending_if_aborted(seen.what);
  if (number == 0 && !aborted) return bad_event("slot");
  notice_hold_up(producer, send);
  if (aborted) {  // [ST-34]
    give_up_open_attempts(producer, send);
    return finish_unless_stored(producer, send, *aborted, 0);
  }
  if (seen.what == ObservationKind::handed_off) {  // [ST-22]
    if (send.begin.mode == Mode::oneway) {
      record_hand_over(producer, send.brokers[number - 1]);
      return finish(producer, send, Ending::handed_over, 0);
    }
    send.strict.attempts[number - 1].waits_since = producer.now;
    return continue_send(producer, send);
  }
  close_attempt(producer, send, number, result_of(seen.what, seen.code));
  // [ST-27]
  if (seen.what == ObservationKind::answer && (seen.code == kSuccess || !send.begin.retry_not_ok)) {
    give_up_open_attempts(producer, send);
    return finish(producer, send, Ending::answered, seen.code);
  }
  const bool may_repeat = !send.strict.attempts[number - 1].is_repetition &&
                          !send.strict.error_is_final && left(producer, send) >= kLeastTime;
  if (is_go_away(seen.what, seen.code) && may_repeat) return repeat(producer, send, number);
  remember_failure(send, number, seen.what, seen.code);
  return continue_send(producer, send);
}

Outcome strict_timer(ProducerState& producer, Send& send) {
  notice_hold_up(producer, send);
  if (send.attempts > 0) return continue_send(producer, send);
  return left(producer, send) < kLeastTime
             ? fail(producer, send)
             : wait_for(producer, send, time_for_first_route(producer, send));
}

}  // namespace sidestep::model
