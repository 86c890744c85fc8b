// The send loop of `strict` (spec/strict.md, ST-16 to ST-24). retry_strict.cpp says what an observation means for the send.
#include <algorithm>

#include "model/codes.h"
#include "model/names.h"
#include "model/retry_strict.h"
#include "model/world.h"

namespace sidestep::model {

using namespace core;

namespace {

constexpr std::int64_t kLeastTime = 10;  // [ST-18]

// ---- Time ----

/// The time in ms since a moment. It is 0 if the clock was set back meanwhile.
std::int64_t since(const World& world, std::int64_t moment) { return std::max<std::int64_t>(0, world.now - moment); }

/// The rest of the budget in ms [ST-18].
std::int64_t left(const World& world, const Send& send) { return send.begin.timeout - since(world, send.started); }

/// [ST-20]
std::int64_t cap_of(const Begin& begin, std::int64_t attempts) {
  const bool gets_whole_timeout = begin.mode == Mode::sync && begin.queue;
  const std::int64_t share = begin.timeout / (gets_whole_timeout ? 1 : attempts);
  return std::max(kLeastTime, begin.cap > 0 ? begin.cap : share);
}

// ---- The next attempt ----

Outcome end_with_last_error(World& world, Send& send) { return finish_unless_stored(world, send, send.error, send.error_code); }
/// [ST-18]
Outcome no_time_left(World& world, Send& send) {
  return send.attempts == 0 ? finish(world, send, Ending::call_timeout, 0) : end_with_last_error(world, send);
}

Outcome look_up_route(World& world, Send& send, SendPhase phase) {
  if (left(world, send) < kLeastTime) return no_time_left(world, send);
  send.phase = phase;
  if (phase == SendPhase::template_route) return Lookup{template_topic(world), true};
  return Lookup{*send.begin.message.topic, false};
}

void wait_at_most(const World& world, Send& send, std::int64_t length) {
  send.strict.waits_since = world.now;
  send.strict.longest_wait = std::min(length, left(world, send));
}

/// [ST-31] Waits for a fresh route. This look-up replaces the early refresh that the next attempt would ask for.
Outcome look_up_again(World& world, Send& send) {
  send.strict.route_is_stale = false;
  send.strict.refresh_at_end = false;
  send.refresh = false;
  wait_at_most(world, send, send.strict.cap);
  return look_up_route(world, send, SendPhase::fresh_route);
}

Outcome pause(World& world, Send& send) {
  constexpr std::int64_t kLengths[] = {100, 200, 400, 800, 1000};  // [ST-32]
  StrictSendState& strict = send.strict;
  wait_at_most(world, send, std::min(kLengths[std::min<std::int64_t>(strict.pauses, 4)], left(world, send) / 2));
  ++strict.pauses;
  strict.since_pause.clear();
  send.phase = SendPhase::pause;
  return Waiting{};
}

/// Whether the send pauses before an attempt at `broker` [ST-32]. `again`: the last attempt was at this broker, too.
bool needs_pause(const StrictSendState& strict, const std::string& broker, bool again) {
  const bool tried = again ? !strict.since_pause.empty() : contains(strict.since_pause, broker);
  return tried && !strict.was_closed && (again || strict.reached_none);
}

/// The queue for the next attempt; nullopt if there is no candidate.
std::optional<QueueName> choose(World& world, Send& send) {
  if (send.named()) return send.begin.queue;  // [ST-24]
  PublishInfo& info = *world.topics[*send.begin.message.topic].info;
  const auto selected = select(world, info, SelectionRequest{send.begin.slot, std::nullopt, false, send.brokers, send.strict.refused});
  if (!selected) return std::nullopt;
  return selected->queue;
}

/// Starts an attempt at the broker that owns the queue. It may be a trial [FT-28].
Outcome attempt(World& world, Send& send, const QueueName& queue, const std::string& broker, std::int64_t limit) {
  note_attempt(world, broker, send.begin.mode, limit);
  return start_attempt(world, send, queue, limit);
}

/// Starts the next attempt, or the look-up or the pause that must come before it. Ends the send if no attempt is possible.
Outcome continue_send(World& world, Send& send) {
  StrictSendState& strict = send.strict;
  if (strict.arrived >= strict.allowed) return end_with_last_error(world, send);  // [ST-19]
  if (left(world, send) < kLeastTime) return no_time_left(world, send);           // [ST-18]
  const std::optional<QueueName> queue = choose(world, send);
  if (!queue && !strict.route_is_stale) {
    world.record_branch("send.no_candidate");
    return end_with_last_error(world, send);  // [ST-34]
  }
  if (!queue) {
    world.record_branch("send.looks_up_for_candidate");
    return look_up_again(world, send);
  }
  const std::string broker = owner_of(world, *send.begin.message.topic, *queue);
  const bool again = send.attempts > 0 && (send.named() || send.brokers.back() == broker);
  const bool is_last = strict.arrived + 1 == strict.allowed;
  const bool is_likely_stale = send.error == Ending::broker_error && send.error_code != kSystemError && send.error_code != kSystemBusy;
  if (strict.route_is_stale && (again || (is_last && is_likely_stale))) {
    world.record_branch(again ? "send.looks_up_for_other" : "send.looks_up_for_last_attempt");
    return look_up_again(world, send);
  }
  if (needs_pause(strict, broker, again)) {
    world.record_branch(again ? "send.pauses_for_last" : "send.pauses_for_tried");
    return pause(world, send);
  }
  strict.since_pause.push_back(broker);
  return attempt(world, send, *queue, broker, is_last ? left(world, send) : std::min(left(world, send), strict.cap));  // [ST-21]
}

// ---- After an attempt ----

/// [ST-25]
void book_observation(World& world, const Send& send, What what, std::int32_t code) {
  const AttemptState& last_attempt = *send.last_attempt;
  Observe seen;
  seen.broker = send.brokers.back();
  seen.sent = what == What::silent ? last_attempt.started : last_attempt.handed_off.value_or(last_attempt.started);
  seen.what = what;
  seen.code = code;
  seen.cap = send.strict.cap;
  observe(world, seen);
}

/// [ST-33] Sends the message to the same queue and broker again, in the time that the attempt has left.
Outcome resend(World& world, Send& send, std::int64_t limit) {
  world.record_branch("send.resends");
  const std::string broker = send.brokers.back();
  const Outcome again = attempt(world, send, send.last_attempt->queue, broker, limit);
  send.brokers.back() = broker;  // a route that came meanwhile may name another owner of the queue
  send.last_attempt->resent = true;
  return again;
}

/// Updates the state of the send after an attempt has ended.
void record_attempt_result(Send& send, What what, std::int32_t code) {
  StrictSendState& strict = send.strict;
  strict.reached_none = reached_no_broker(what, send.last_attempt->handed_off.has_value());
  strict.was_closed = what == What::closed_reused;
  if (!strict.reached_none) ++strict.arrived;
  if (refuses_message(what, code)) strict.refused.push_back(send.brokers.back());
  if (failed_to_connect(what, send.last_attempt->handed_off.has_value())) send.refresh = true;
  if (!suggests_stale_route(what, code)) return;
  strict.route_is_stale = true;
  const bool can_wait = what == What::broker_error && (code == kSystemError || code == kSystemBusy);
  (can_wait ? strict.refresh_at_end : send.refresh) = true;  // [ST-30]
}

Outcome answered(World& world, Send& send, std::int32_t status) {
  if (status == kSuccess || !send.begin.retry_not_ok) return finish(world, send, Ending::answered, status);  // [ST-27]
  send.stored_status = status;                                                                               // [ST-27]
  return continue_send(world, send);
}

}  // namespace

Outcome strict_begin(World& world, Send& send) {
  const bool once = send.begin.mode == Mode::oneway || send.begin.retries < 0;
  send.strict.allowed = once ? 1 : 1 + std::int64_t{send.begin.retries};
  send.strict.cap = cap_of(send.begin, send.strict.allowed);
  const std::string& topic = *send.begin.message.topic;
  const bool has_list = world.topics.contains(topic) && !world.topics[topic].info->queues.empty();
  if (send.named() || has_list) return continue_send(world, send);  // [ST-17]
  return look_up_route(world, send, SendPhase::route);
}

Outcome strict_looked_up(World& world, Send& send, const SetRoute& answer) {
  const Outcome route_outcome = answer.route ? apply_route(world, answer.topic, *answer.route, answer.default_queue_nums) : Done{};
  const auto* published = std::get_if<Published>(&route_outcome);
  if (send.phase == SendPhase::fresh_route) {
    world.record_branch(published != nullptr ? "send.fresh_route" : "send.no_fresh_route");
    if (published != nullptr) send.strict.refused.clear();
    return continue_send(world, send);
  }
  send.lookup_failure = answer.failure;
  if (published != nullptr && !published->queues.empty()) return continue_send(world, send);
  if (answer.failure == LookupFailure::unknown_topic && send.phase == SendPhase::route)
    return look_up_route(world, send, SendPhase::template_route);
  const std::int32_t code = answer.failure == LookupFailure::no_name_server ? kClientNoNameServer : kClientNoRoute;
  const auto* fault = std::get_if<Fault>(&route_outcome);
  return finish(world, send, Ending::client_error, code, fault == nullptr ? std::nullopt : std::optional(*fault));  // [ST-17]
}

Outcome strict_observed(World& world, Send& send, What what, std::int32_t code) {
  const std::optional<Ending> aborted = ending_if_aborted(what);
  if (send.phase != SendPhase::answer) {
    if (!aborted) return bad_event("slot");
    world.record_branch(send.phase == SendPhase::pause ? "send.given_up_in_pause" : "send.given_up_in_look_up");
    return finish_unless_stored(world, send, *aborted, 0);  // [ST-34]
  }
  if (what == What::handed_off) {
    if (send.begin.mode == Mode::oneway) return finish(world, send, Ending::handed_over, 0);  // [ST-22]
    send.last_attempt->handed_off = world.now;
    return Waiting{};
  }
  book_observation(world, send, what, code);
  const std::int64_t rest = send.last_attempt->limit - since(world, send.last_attempt->started);
  if (is_go_away(what, code) && !send.last_attempt->resent && rest >= kLeastTime) return resend(world, send, rest);
  record_attempt_result(send, what, code);
  if (what == What::answer) return answered(world, send, code);
  if (aborted) return finish_unless_stored(world, send, *aborted, 0);
  const LastError error = error_of(what, code);
  send.error = error.ending;
  send.error_code = error.code;
  return is_final(what, code, send.named()) ? end_with_last_error(world, send) : continue_send(world, send);
}

Outcome strict_timer(World& world, Send& send) {
  if (send.phase == SendPhase::answer) {
    if (since(world, send.last_attempt->started) < send.last_attempt->limit) return Waiting{};
    return strict_observed(world, send, What::silent, 0);  // [ST-23]
  }
  if (send.phase == SendPhase::pause || send.phase == SendPhase::fresh_route) {
    if (since(world, send.strict.waits_since) < send.strict.longest_wait) return Waiting{};
    world.record_branch(send.phase == SendPhase::pause ? "send.ends_pause" : "send.late_route");
    return continue_send(world, send);
  }
  return left(world, send) < kLeastTime ? no_time_left(world, send) : Outcome{Waiting{}};
}

}  // namespace sidestep::model
