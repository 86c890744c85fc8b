// Invariants of a send (spec/send-loop.md).
#include "model/codes.h"
#include "model/invariants.h"

#include <algorithm>

#include "model/invariants_step.h"
#include "model/retry_strict.h"

namespace sidestep::model {

using namespace core;

namespace {

/// Whether the send goes on after a status other than OK.
bool keeps_answer(const Event& event, const Outcome& outcome) {
  const auto* seen = std::get_if<Observe>(&event);
  return seen && seen->what == What::answer && seen->code != kSuccess && std::holds_alternative<Attempt>(outcome);
}

bool is_bad_event(const Outcome& outcome) {
  const auto* fault = std::get_if<Fault>(&outcome);
  return fault && fault->kind == FaultKind::bad_event;
}

/// The caller slot of the send that the event is about; nullopt: the event is about no send.
std::optional<std::int32_t> slot_of(const Event& event) {
  if (const auto* begin = std::get_if<Begin>(&event)) return begin->slot;
  if (const auto* timer = std::get_if<Timer>(&event)) return timer->slot;
  if (const auto* route = std::get_if<SetRoute>(&event); route && route->for_send) return route->slot;
  if (const auto* seen = std::get_if<Observe>(&event); seen && !seen->broker) return seen->slot;
  return std::nullopt;
}

}  // namespace

void Invariants::check_send(CheckedStep& step) {
  if (list_is_safe() && !std::holds_alternative<SetRoute>(step.event)) {
    for (const auto& [topic, state] : step.before.topics)
      step.expect(topic_in(step.after, topic).queues == state.queues, "only a route changes a queue list");
  }
  const std::optional<std::int32_t> slot = slot_of(step.event);
  if (!slot || is_bad_event(step.outcome)) return;
  if (const auto* begin = std::get_if<Begin>(&step.event)) {
    step.expect(!sends_.contains(*slot), "a caller slot has at most one send in progress");
    SendHistory& send = sends_[*slot] = SendHistory{};
    send.begin = *begin;
    send.began = now_;
  }
  step.expect(sends_.contains(*slot), "a send ends once and has no outcome afterwards");
  if (!sends_.contains(*slot)) return;
  SendHistory& send = sends_[*slot];
  if (revision_.strict()) {
    follow_observation(step, send);
    check_strict_action(step, send);
  }
  if (keeps_answer(step.event, step.outcome)) send.kept = true;
  if (const auto* attempt = std::get_if<Attempt>(&step.outcome)) {
    step.expect(attempt->attempt == send.attempts + 1, "the number of an attempt is one more than that of the previous attempt");
    if (send.attempts == 0) send.list = topic_in(step.after, *send.begin.message.topic).queues;
    revision_.strict() ? check_strict_attempt(step, send, *attempt) : check_attempt(step, send, *attempt);
    send.attempts = attempt->attempt;
  }
  if (const auto* finished = std::get_if<Finished>(&step.outcome)) {
    check_finish(step, send, *finished);
    sends_.erase(*slot);
  }
}

void Invariants::check_attempt(CheckedStep& step, const SendHistory& send, const Attempt& attempt) const {
  const SendChoices& choices = revision_.send->choices;
  const Begin& begin = send.begin;
  const bool one_only = begin.mode == Mode::oneway || (begin.queue && begin.mode == Mode::sync);
  const std::int64_t rounds = one_only ? 1 : 1 + std::max<std::int64_t>(0, begin.retries);
  const bool resends = choices.go_away != GoAway::error;
  step.expect(attempt.attempt <= (resends ? 2 : 1) * rounds, "a send makes no more attempts than allowed");

  const std::int64_t left = begin.timeout - (now_ - send.began);
  const bool same_time_again = choices.dispatch == Dispatch::throws && begin.mode == Mode::async;
  if (choices.budget == Budget::total) {
    step.expect(same_time_again || attempt.limit <= std::max<std::int64_t>(0, left),
                "the limit of an attempt is at most the rest of the timeout");
  } else {
    step.expect(attempt.limit <= std::max<std::int64_t>(0, begin.timeout), "the limit of an attempt is at most the timeout");
  }
  const auto* seen = std::get_if<Observe>(&step.event);
  const bool resend = resends && seen && is_go_away(seen->what, seen->code);
  if (begin.queue) {
    step.expect(attempt.queue == *begin.queue, "an attempt goes to the queue that the user named");
  } else if (list_is_safe() && !resend) {
    step.expect(std::find(send.list.begin(), send.list.end(), attempt.queue) != send.list.end(), "an attempt goes to a queue of the list");
  }
}

void Invariants::check_finish(CheckedStep& step, const SendHistory& send, const Finished& finished) const {
  step.expect(finished.attempts == send.attempts, "the finish has the number of all attempts");
  step.expect(finished.brokers.size() == static_cast<std::size_t>(send.attempts), "the finish names the broker of every attempt");
  if (revision_.strict()) check_strict_finish(step, send, finished);
  if (revision_.strict() || send.begin.mode != Mode::async) step.expect(finished.callbacks == 1, "a finish calls the callback once");
  const bool leaves_at_once = !revision_.strict() && (finished.ending == Ending::interrupted || finished.ending == Ending::cancelled ||
                                                      finished.ending == Ending::unchecked);
  if (send.kept && !leaves_at_once)
    step.expect(finished.ending == Ending::answered, "after a status other than OK, a later error is not the result");
}

}  // namespace sidestep::model
