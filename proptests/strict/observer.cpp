#include "proptests/strict/observer.h"

#include <utility>

namespace sidestep::proptests {
namespace {

bool aborts_send(ObservationKind what) {
  return what == ObservationKind::cancelled || what == ObservationKind::interrupted;
}

void note_start(BrokerNotes& broker, Millis time, std::int64_t selections) {
  broker.tried_at = std::max(broker.tried_at, time);
  broker.tried_after = selections;
  if (broker.asked_at == core::kNever) broker.asked_at = time;
}

/// What the end of an attempt says about the broker.
struct BrokerFeedback {
  enum Kind : std::uint8_t { result, declined, unanswered, nothing } kind = nothing;
  BrokerResult value{};
};

BrokerFeedback feedback_of(const AttemptNotes& attempt, AttemptEnd end, Millis wait) {
  const auto result = [](BrokerResult::Kind kind) {
    return BrokerFeedback{BrokerFeedback::result, {kind}};
  };
  switch (end.what) {
    case ObservationKind::response:
      return {BrokerFeedback::result,
              {end.code == 0 ? BrokerResult::stored : BrokerResult::unsafe,
               attempt.stalled ? 0 : wait, wait}};
    case ObservationKind::broker_error:
      // the same message again says nothing
      if (end.code == 1) return attempt.returns ? BrokerFeedback{} : result(BrokerResult::rejected);
      if (end.code == 2) return result(BrokerResult::busy);
      return end.code == 14 ? result(BrokerResult::failed)
                            : BrokerFeedback{BrokerFeedback::declined};
    case ObservationKind::send_failed:
    case ObservationKind::undecodable:
    case ObservationKind::closed_fresh: return result(BrokerResult::failed);
    case ObservationKind::silent:
      return {attempt.stalled ? BrokerFeedback::nothing : BrokerFeedback::unanswered};
    default: return no_connection(end.what) ? result(BrokerResult::failed) : BrokerFeedback{};
  }
}

void note_feedback(BrokerNotes& broker, BrokerFeedback feedback, Millis wait, Millis now) {
  if (feedback.kind == BrokerFeedback::unanswered) {
    if (broker.silence(now) < wait)
      return;  // it has responded to others: only one response is lost
    feedback = {BrokerFeedback::result, {BrokerResult::given_up, broker.silence(now)}};
  }
  broker.asked_at = core::kNever;
  if (feedback.kind == BrokerFeedback::declined) {
    broker.declines = std::min(broker.declines + 1, 8);
    if (broker.declines == 8) feedback = {BrokerFeedback::result, {BrokerResult::failed}};
  }
  if (feedback.kind != BrokerFeedback::result) return;
  broker.before = std::exchange(broker.last, feedback.value);
  if (broker.last.is_confirmation()) broker.declines = 0;
  if (feedback.value.kind == BrokerResult::busy) broker.busy_at = now;
}

Millis wait_of_attempt(const AttemptNotes& attempt, Millis now) {
  return std::min(passed_since(attempt.since, now), kLongestWait);
}

/// The open attempt with this number, counted from 1; for 0 the last open one. nullptr: there is
/// none.
AttemptNotes* open_attempt_of(SendNotes& send, std::int32_t number) {
  for (auto i = std::ssize(send.attempts); i > 0; --i) {
    AttemptNotes& attempt = send.attempts[static_cast<std::size_t>(i - 1)];
    if (attempt.is_open && (number == 0 || number == i)) return &attempt;
  }
  return nullptr;
}

/// The slot of the send that an event belongs to.
std::optional<std::int32_t> sending_slot(const Event& event) {
  if (const auto* begin = std::get_if<Begin>(&event)) return begin->slot;
  if (const auto* timer = std::get_if<Timer>(&event)) return timer->slot;
  if (const auto* seen = std::get_if<Report>(&event)) return seen->slot;
  if (const auto* route = std::get_if<LookedUp>(&event)) return route->slot;
  return std::nullopt;
}

/// Whether a send waits for the event. An observer cannot tell when exactly it stops
/// waiting for a route.
bool waits_for(SendNotes& send, const Event& event, bool is_ignored) {
  if (std::holds_alternative<Begin>(event)) return !send.is_open;
  if (!send.is_open) return false;
  if (const auto* seen = std::get_if<Report>(&event))
    return seen->is_cancel() || open_attempt_of(send, seen->attempt);
  return std::holds_alternative<Timer>(event) ||
         (send.looks_up_until != core::kNever && !is_ignored);
}

/// [ST-52] Whether a blocking transport has waited for its attempt beyond the send's timeout.
bool is_overrun(const SendNotes& send, const Event& event, Millis now) {
  const auto* seen = std::get_if<Report>(&event);
  return seen != nullptr && send.request.blocking && send.time_left(now) <= 0 &&
         std::ranges::count_if(send.attempts, &AttemptNotes::is_open) == 1 &&
         (seen->what == ObservationKind::response || seen->what == ObservationKind::silent);
}

std::optional<Millis> timer_limit(const Action& action) {
  if (const auto* attempt = std::get_if<Attempt>(&action)) return attempt->limit;
  if (const auto* waiting = std::get_if<Waiting>(&action)) return waiting->limit;
  if (const auto* route_query = std::get_if<RouteQuery>(&action)) return route_query->limit;
  return std::nullopt;
}

/// Somebody has moved the cursor, so no queue has been passed over.
void owe_nothing(TopicNotes& topic) {
  for (ListedBroker& listed : topic.brokers) listed.owed_since.fill(topic.round);
}

}  // namespace

std::optional<SendMoment> Observer::note_event(const Event& event, const Outcome& outcome) {
  const std::optional<std::int32_t> slot = sending_slot(event);
  if (!slot) {
    note_outside_sends(event);
    return std::nullopt;
  }
  SendNotes& send = sends_[*slot];
  SendMoment moment{now_, tolerance_,     selections_,     usual_wait_,
                    send, outcome.action, outcome.isolated};
  moment.is_begin = std::holds_alternative<Begin>(event);
  moment.fits = waits_for(send, event, moment.does<NoAction>() != nullptr);
  if (!moment.fits) return moment;

  if (is_overrun(send, event, now_)) now_ = std::min(now_, send.timer_due);
  if (now_ - send.timer_due > 100) {
    for (AttemptNotes& attempt : send.attempts) attempt.stalled = true;
  }
  if (moment.is_begin) note_begin(send, std::get<Begin>(event));
  if (now_ < std::exchange(send.latest_event, now_)) send.clock_went_back = true;
  if (const auto* seen = std::get_if<Report>(&event)) note_observation(moment, *seen);
  now_ = moment.now;
  // [ST-53] The route query fails at once.
  moment.brings_no_queues = moment.is_begin && !send.request.queries_routes && !send.had_queues;
  if (const auto* route = std::get_if<LookedUp>(&event)) {
    moment.brings_no_queues = route->failure || send.topic->list.queues.empty();
    if (!moment.brings_no_queues) send.had_queues = true;
    send.looks_up_until = core::kNever;
  }
  moment.is_timer = std::holds_alternative<Timer>(event);
  if (moment.is_timer && !send.ends.empty()) send.may_have_backed_off = true;
  moment.limit = timer_limit(outcome.action);
  if (const auto* attempt = moment.does<Attempt>()) moment.chosen = &broker(attempt->broker);
  return moment;
}

void Observer::note_action(const SendMoment& moment) {
  if (!moment.fits) return;
  SendNotes& send = moment.send;
  send.timer_due = now_ + moment.limit.value_or(0);
  if (const auto* attempt = moment.does<Attempt>()) {
    const bool was_tried = send.request.queue ? !moment.is_first() : send.has_tried(*moment.chosen);
    if (moment.chooses()) ++selections_;
    if (send.has_open_attempt()) send.had_two_open = true;
    send.may_have_backed_off = false;
    if (!send.request.oneway) note_start(*moment.chosen, now_, selections_);
    send.attempts.push_back({.target = moment.chosen,
                             .queue = attempt->queue,
                             .since = now_,
                             .time_at_start = send.time_left(now_),
                             .is_resend = moment.resent.has_value(),
                             .returns = moment.resent ? moment.resent->returns : was_tried});
  } else if (moment.does<RouteQuery>()) {
    send.looks_up_until = send.timer_due;
    send.ends_before_route_query = send.ends.size();
  } else if (moment.does<Waiting>()) {
    send.had_tried_all = send.had_tried_all || !send.has_untried_broker();
  } else if (const auto* end = moment.does<Finished>()) {
    if (end->ending == Ending::client_error && send.has_open_attempt())
      usual_wait_ = std::clamp<Millis>(send.request.timeout, 0, kLongestWait);
    give_up_attempts(send);
    send.is_open = false;
  }
}

void Observer::note_outside_sends(const Event& event) {
  if (const auto* clock = std::get_if<SetClock>(&event)) now_ = clock->now;
  if (const auto* route = std::get_if<SetRoute>(&event)) note_route(*route);
  if (const auto* removed = std::get_if<Forget>(&event)) forget(removed->broker);
  if (const auto* cursor = std::get_if<SetCursor>(&event)) owe_nothing(topics_[cursor->topic]);
}

void Observer::note_route(const SetRoute& event) {
  TopicNotes& topic = topics_[event.topic];
  const QueueList old = std::exchange(topic.list, event.list);
  for (const std::string& name : old.brokers) {
    const auto has_it = [&](const auto& t) {
      return std::ranges::count(t.second.list.brokers, name) > 0;
    };
    if (std::ranges::none_of(topics_, has_it)) forget(name);  // [ST-6]
  }
  if (old.queues == topic.list.queues && old.owners == topic.list.owners) return;
  topic.brokers.clear();
  topic.round = 0;
  for (const MessageQueue& queue : topic.list.queues) {
    BrokerNotes* const owner = &broker(topic.list.owner_of(queue));
    auto listed = std::ranges::find(topic.brokers, owner, &ListedBroker::notes);
    if (listed == topic.brokers.end()) listed = topic.brokers.insert(listed, {owner});
    listed->queues.push_back({queue.queue_id});
  }
}

void Observer::note_begin(SendNotes& send, const Begin& event) {
  TopicNotes& topic = topics_[event.topic];
  send = {.request = event,
          .topic = &topic,
          .began = now_,
          .is_open = true,
          .had_queues = !topic.list.queues.empty()};
  if (event.blocking && event.cap == 0) send.request.cap = event.timeout;  // [ST-51]
  for (const ListedBroker& listed : topic.brokers) send.first_brokers.push_back(listed.notes);
  send.promising = send.first_brokers;
}

void Observer::note_observation(SendMoment& moment, const Report& event) {
  SendNotes& send = moment.send;
  moment.aborts = aborts_send(event.what);
  AttemptNotes* const attempt = open_attempt_of(send, event.attempt);
  if (moment.aborts || attempt == nullptr) return;
  moment.is_hand_over = event.what == ObservationKind::handed_off;
  if (event.what == ObservationKind::response)
    moment.usual_wait = usual_wait_ = attempt->stalled ? 0 : wait_of_attempt(*attempt, now_);
  if (!moment.is_hand_over) {
    end_attempt(send, *attempt, send.ends.emplace_back(AttemptEnd{event.what, event.code}));
    if (event.what == ObservationKind::broker_error && event.code == 1500 && !attempt->is_resend)
      moment.resent = *attempt;
    return;
  }
  attempt->since = now_;
  if (!send.request.oneway) return;
  attempt->is_open = false;
  BrokerNotes& target = *attempt->target;
  // nobody knows if it still fails
  if (target.last.kind == BrokerResult::failed)
    target.last = target.before = {BrokerResult::unknown};
}

void Observer::end_attempt(const SendNotes& send, AttemptNotes& attempt, AttemptEnd end) {
  attempt.is_open = false;
  const Millis wait = wait_of_attempt(attempt, now_);
  const BrokerFeedback feedback = feedback_of(attempt, end, wait);
  if (send.request.oneway) {  // it expects no response, so it counts only if it ends with feedback
    if (feedback.kind == BrokerFeedback::nothing) return;
    note_start(*attempt.target, attempt.since, selections_);
  }
  note_feedback(*attempt.target, feedback, wait, now_);
}

void Observer::give_up_attempts(SendNotes& send) {
  for (AttemptNotes& attempt : send.attempts) {
    if (attempt.is_open) end_attempt(send, attempt, {ObservationKind::silent});
  }
}

BrokerNotes& Observer::broker(const std::string& name) {
  const auto [entry, is_new] = brokers_.try_emplace(name);
  if (is_new) entry->second.name = name;
  return entry->second;
}

}  // namespace sidestep::proptests
