// Invariants of a send in `strict`: the promises S8, S9 and S10 (formal/properties/strict.md).
#include <algorithm>

#include "model/invariants_step.h"
#include "model/retry_strict.h"

namespace sidestep::model {

using namespace core;

std::int64_t Invariants::attempts_allowed(const SendHistory& send) {
  const bool once = send.begin.mode == Mode::oneway || send.begin.retries < 0;
  return once ? 1 : 1 + std::int64_t{send.begin.retries};
}

std::optional<Observe> Invariants::observation_of_attempt(const Event& event, const SendHistory& send) const {
  if (!send.in_flight) return std::nullopt;
  Observe seen;
  if (const auto* observed = std::get_if<Observe>(&event)) {
    seen.what = observed->what;
    seen.code = observed->code;
  } else if (std::holds_alternative<Timer>(event) && now_ - send.started >= send.limit) {
    seen.what = What::silent;
  } else {
    return std::nullopt;
  }
  seen.broker = send.brokers.back();
  seen.sent = seen.what == What::silent ? send.started : send.handed.value_or(send.started);
  return seen;
}

std::optional<Observe> Invariants::observation_in(const Event& event) const {
  if (const auto* seen = std::get_if<Observe>(&event); seen && seen->broker) return *seen;
  const std::optional<std::int32_t> slot = slot_of(event);
  if (!slot || !sends_.contains(*slot)) return std::nullopt;
  return observation_of_attempt(event, sends_.at(*slot));
}

void Invariants::update_history(const CheckedStep& step, SendHistory& send) const {
  const auto* route = std::get_if<SetRoute>(&step.event);
  if (route && route->route && send.attempts > 0) send.had_fresh_route = true;
  const std::optional<Observe> seen = observation_of_attempt(step.event, send);
  if (!seen) return;
  if (seen->what == What::handed_off) {
    send.handed = now_;
    return;
  }
  send.in_flight = false;
  send.last = *seen;
  const auto* again = std::get_if<Attempt>(&step.outcome);
  send.resends = is_go_away(seen->what, seen->code) && !send.resends && again && again->limit <= send.limit - (now_ - send.started);
  if (!send.resends && !reached_no_broker(seen->what, send.handed.has_value())) ++send.arrived;
  if (refuses_message(seen->what, seen->code)) send.refused.push_back(*seen->broker);
  if (seen->what == What::answer) send.stored = seen->code;
}

void Invariants::check_strict_attempt(CheckedStep& step, SendHistory& send, const Attempt& attempt) const {
  const std::int64_t left = send.begin.timeout - (now_ - send.began);
  step.expect(send.arrived < attempts_allowed(send), "at most 1 + retries attempts may reach a broker [S9]");
  step.expect(left >= 10, "no attempt starts with less than 10 ms left [S9]");
  step.expect(attempt.limit <= left, "the limit of an attempt is at most the rest of the timeout [S9]");
  if (send.begin.queue) {
    step.expect(attempt.queue == *send.begin.queue, "an attempt goes to the queue that the user named");
  } else if (!send.resends) {
    step.expect(is_mock(attempt.queue.broker) || send.had_fresh_route || !contains(send.refused, attempt.queue.broker),
                "a send makes no attempt at a broker that has refused the message [S3]");
    check_attempt_choice(step, send, attempt);
  }
  send.brokers.push_back(attempt.queue.broker);
  send.in_flight = true;
  send.started = now_;
  send.limit = attempt.limit;
  send.handed.reset();
}

void Invariants::check_strict_finish(CheckedStep& step, const SendHistory& send, const Finished& finished) const {
  const bool is_stored = finished.ending == Ending::answered;
  step.expect(is_stored == send.stored.has_value(), "a send reports \"stored\" if and only if a broker said so [S10]");
  step.expect(!is_stored || finished.code == send.stored, "the result is the latest store status [S10]");
  step.expect(finished.ending != Ending::handed_over || send.handed, "a send reports \"handed over\" only if it was [S10]");
  if (send.attempts == 0) return;

  const bool fails =
      finished.ending == Ending::client_error || finished.ending == Ending::broker_error || finished.ending == Ending::call_timeout;
  if (!fails) return;
  const bool no_time = send.begin.timeout - (now_ - send.began) < 10;
  const std::vector<QueueName> list = topic_in(step.after, *send.begin.message.topic).queues;
  const bool hidden = std::any_of(send.refused.begin(), send.refused.end(), is_mock);  // any broker may be the one that refused
  const bool no_candidate = !send.begin.queue && std::all_of(list.begin(), list.end(), [&](const QueueName& queue) {
    return hidden || contains(send.refused, queue.broker) || is_mock(queue.broker);
  });
  const bool is_final = model::is_final(send.last.what, send.last.code, send.begin.queue.has_value());
  step.expect(no_time || is_final || no_candidate || send.arrived >= attempts_allowed(send),
              "a send fails only if its time is over, its attempts are used up, no candidate is left, or the error is final [S8]");
}

}  // namespace sidestep::model
