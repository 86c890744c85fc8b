#include "proptests/observer.h"

#include <utility>

#include "core/executor/choose.h"
#include "core/executor/steps.h"

namespace sidestep::proptests {
namespace {

using core::Millis;
using core::ObservationKind;

bool aborts_send(ObservationKind what) {
  return what == ObservationKind::cancelled || what == ObservationKind::interrupted;
}

void note_start(BrokerNotes& broker, Millis time, std::int64_t selections) {
  broker.tried_at = std::max(broker.tried_at, time);
  broker.tried_after = selections;
  if (broker.asked_at == core::kNever) broker.asked_at = time;
}

/// What the end of an attempt says about the broker.
struct BrokerNews {
  enum Kind : std::uint8_t { result, declined, unanswered, nothing } kind = nothing;
  BrokerResult value{};
};

BrokerNews news_of(const AttemptNotes& attempt, AttemptEnd end, Millis wait) {
  const auto result = [](BrokerResult::Kind kind) {
    return BrokerNews{BrokerNews::result, {kind}};
  };
  switch (end.what) {
    case ObservationKind::answer:
      return {BrokerNews::result,
              {end.code == 0 ? BrokerResult::stored : BrokerResult::unsafe,
               attempt.stalled ? 0 : wait, wait}};
    case ObservationKind::broker_error:
      // the same message again says nothing
      if (end.code == 1) return attempt.returns ? BrokerNews{} : result(BrokerResult::rejected);
      if (end.code == 2) return result(BrokerResult::busy);
      return end.code == 14 ? result(BrokerResult::failed) : BrokerNews{BrokerNews::declined};
    case ObservationKind::send_failed:
    case ObservationKind::undecodable:
    case ObservationKind::closed_fresh: return result(BrokerResult::failed);
    case ObservationKind::silent:
      return {attempt.stalled ? BrokerNews::nothing : BrokerNews::unanswered};
    default: return no_connection(end.what) ? result(BrokerResult::failed) : BrokerNews{};
  }
}

void note_news(BrokerNotes& broker, BrokerNews news, Millis wait, Millis now) {
  if (news.kind == BrokerNews::unanswered) {
    if (broker.silence(now) < wait) return;  // it has answered others: only one answer is lost
    news = {BrokerNews::result, {BrokerResult::given_up, broker.silence(now)}};
  }
  broker.asked_at = core::kNever;
  if (news.kind == BrokerNews::declined) {
    broker.declines = std::min(broker.declines + 1, 8);
    if (broker.declines == 8) news = {BrokerNews::result, {BrokerResult::failed}};
  }
  if (news.kind != BrokerNews::result) return;
  broker.before = std::exchange(broker.last, news.value);
  if (broker.last.is_confirmation()) broker.declines = 0;
  if (news.value.kind == BrokerResult::busy) broker.busy_at = now;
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
std::optional<std::int32_t> sending_slot(const core::Event& event) {
  if (const auto* begin = std::get_if<core::Begin>(&event)) return begin->slot;
  if (const auto* timer = std::get_if<core::Timer>(&event)) return timer->slot;
  if (const auto* seen = std::get_if<core::Observe>(&event); seen && !seen->broker)
    return seen->slot;
  if (const auto* route = std::get_if<core::SetRoute>(&event); route && route->for_send)
    return route->slot;
  return std::nullopt;
}

/// Whether a send of `strict` waits for the event. An outsider can't tell when exactly it stops
/// waiting for a route.
bool waits_for(SendNotes& send, const core::Event& event, bool is_ignored) {
  if (const auto* begin = std::get_if<core::Begin>(&event))
    return !send.is_open && begin->slot >= 0;
  if (!send.is_open) return false;
  if (const auto* seen = std::get_if<core::Observe>(&event))
    return aborts_send(seen->what) || open_attempt_of(send, seen->attempt);
  return std::holds_alternative<core::Timer>(event) ||
         (send.looks_up_until != core::kNever && !is_ignored);
}

std::optional<Millis> timer_limit(const core::Outcome& action, bool strict) {
  if (const auto* attempt = std::get_if<core::Attempt>(&action)) return attempt->limit;
  if (const auto* waiting = std::get_if<core::Waiting>(&action); waiting && strict)
    return waiting->limit;
  if (const auto* route_query = std::get_if<core::RouteQuery>(&action); route_query && strict)
    return route_query->limit;
  return std::nullopt;
}

/// Somebody has moved the cursor, so no queue has been passed over.
void owe_nothing(TopicNotes& topic) {
  for (ListedBroker& listed : topic.brokers) listed.owed_since.fill(topic.round);
}

bool route_has(const std::optional<core::RouteData>& route, const std::string& name) {
  return route && route->broker_datas &&
         std::ranges::any_of(*route->broker_datas, [&](const core::BrokerData& data) {
           return data.broker_name == name;
         });
}

}  // namespace

std::optional<SendMoment> Observer::note_event(const core::Event& event,
                                               const core::Outcome& outcome,
                                               const std::vector<std::string>& isolated) {
  const auto* fault = std::get_if<core::Fault>(&outcome);
  const std::optional<std::int32_t> slot = sending_slot(event);
  // the event is ill-formed, or has bad route data
  if (fault && (!slot || fault->part != "slot")) return std::nullopt;
  if (!slot) {
    note_outside_sends(event, outcome);
    return std::nullopt;
  }
  SendNotes& send = sends_[*slot];
  const bool strict = rule_.strict();
  SendMoment moment{now_, tolerance_, selections_, usual_wait_, send, outcome, isolated, strict};
  moment.is_begin = std::holds_alternative<core::Begin>(event);
  moment.fits = strict ? waits_for(send, event, fault != nullptr)
                       : fault == nullptr && (send.is_open || moment.is_begin);
  if (!moment.fits) return moment;

  if (strict && now_ - send.timer_due > 100) {
    for (AttemptNotes& attempt : send.attempts) attempt.stalled = true;
  }
  if (moment.is_begin) note_begin(send, std::get<core::Begin>(event));
  if (const auto* seen = std::get_if<core::Observe>(&event)) note_observation(moment, *seen);
  if (const auto* route = std::get_if<core::SetRoute>(&event)) {
    moment.brings_no_queues = !note_route(*route) || send.topic->queues.empty();
    if (!moment.brings_no_queues) send.had_queues = true;
    send.looks_up_until = core::kNever;
  }
  moment.is_timer = std::holds_alternative<core::Timer>(event);
  if (moment.is_timer && !send.ends.empty()) send.may_have_backed_off = true;
  moment.limit = timer_limit(outcome, strict);
  const auto* attempt = moment.does<core::Attempt>();
  // [SL-25] Java has one open attempt at most
  if (!strict && (attempt || moment.does<core::Finished>())) give_up_attempts(send);
  if (attempt) moment.chosen = &target_of(moment, attempt->queue);
  return moment;
}

void Observer::note_action(const SendMoment& moment) {
  if (!moment.fits) return;
  SendNotes& send = moment.send;
  send.timer_due = now_ + moment.limit.value_or(0);
  if (const auto* attempt = moment.does<core::Attempt>()) {
    const bool was_tried = send.request.queue ? !moment.is_first() : send.has_tried(*moment.chosen);
    if (moment.chooses()) ++selections_;
    if (send.has_open_attempt()) send.had_two_open = true;
    send.may_have_backed_off = false;
    if (!send.is_oneway()) note_start(*moment.chosen, now_, selections_);
    send.attempts.push_back({.target = moment.chosen,
                             .queue = attempt->queue,
                             .since = now_,
                             .time_at_start = send.time_left(now_),
                             .is_resend = moment.resent.has_value(),
                             .returns = moment.resent ? moment.resent->returns : was_tried});
  } else if (moment.does<core::RouteQuery>()) {
    send.looks_up_until = send.timer_due;
    send.ends_before_route_query = send.ends.size();
  } else if (moment.does<core::Waiting>()) {
    send.had_tried_all = send.had_tried_all || !send.has_untried_broker();
  } else if (const auto* end = moment.does<core::Finished>()) {
    if (end->ending == core::Ending::client_error && send.has_open_attempt())
      usual_wait_ = std::clamp<Millis>(send.request.timeout, 0, kLongestWait);
    give_up_attempts(send);
    send.is_open = false;
  }
}

void Observer::note_outside_sends(const core::Event& event, const core::Outcome& outcome) {
  if (const auto* clock = std::get_if<core::SetClock>(&event)) now_ = clock->now;
  if (const auto* route = std::get_if<core::SetRoute>(&event)) note_route(*route);
  if (const auto* removed = std::get_if<core::Remove>(&event))
    broker(removed->broker) = {removed->broker};
  if (const auto* cursor = std::get_if<core::SetCursor>(&event); cursor && cursor->topic)
    owe_nothing(topics_[*cursor->topic]);
  if (const auto* select = std::get_if<core::Select>(&event);
      select && std::holds_alternative<core::Chosen>(outcome)) {
    ++selections_;
    owe_nothing(topics_[select->topic]);
  }
  if (const auto* seen = std::get_if<core::Observe>(&event)) {
    AttemptNotes attempt{.target = &broker(*seen->broker), .since = seen->sent};
    note_start(*attempt.target, seen->sent, selections_);
    if (seen->what != ObservationKind::handed_off)
      end_attempt({}, attempt,
                  {aborts_send(seen->what) ? ObservationKind::silent : seen->what, seen->code});
  }
}

/// Returns whether the event has usable route data. The core makes the queue list, because the
/// outcome for a send does not show it.
bool Observer::note_route(const core::SetRoute& event) {
  if (!event.route) return false;
  TopicNotes& topic = topics_[event.topic];
  if (!event.default_queue_nums && topic.route == event.route) return true;
  core::RouteData route = event.default_queue_nums
                              ? core::from_template(*event.route, *event.default_queue_nums)
                              : *event.route;
  core::Refresh refresh =
      core::refresh({{}, nullptr}, route, event.default_queue_nums.has_value(), rule_);
  if (refresh.fault || !refresh.info) return false;
  const std::optional<core::RouteData> old_route = std::exchange(topic.route, std::move(route));
  if (old_route && refresh.removes_lost_brokers) forget_lost_brokers(*old_route);
  if (refresh.info->queues == topic.queues && refresh.info->owners == topic.owners) return true;
  topic.queues = std::move(refresh.info->queues);
  topic.owners = std::move(refresh.info->owners);
  topic.brokers.clear();
  topic.round = 0;
  for (std::size_t i = 0; i < topic.queues.size(); ++i) {
    BrokerNotes* const owner =
        &broker(topic.owners.empty() ? topic.queues[i].broker : topic.owners[i]);
    auto listed = std::ranges::find(topic.brokers, owner, &ListedBroker::notes);
    if (listed == topic.brokers.end()) listed = topic.brokers.insert(listed, {owner});
    listed->queues.push_back({topic.queues[i].id});
  }
  return true;
}

/// [ST-6] A broker that no route has is new when it comes back.
void Observer::forget_lost_brokers(const core::RouteData& old_route) {
  if (!old_route.broker_datas) return;
  for (const core::BrokerData& data : *old_route.broker_datas) {
    if (data.broker_name && std::ranges::none_of(topics_, [&](const auto& t) {
          return route_has(t.second.route, *data.broker_name);
        }))
      broker(*data.broker_name) = {*data.broker_name};
  }
}

void Observer::note_begin(SendNotes& send, const core::Begin& event) {
  TopicNotes& topic = topics_[event.message.topic.value_or("")];
  send = {.request = event,
          .topic = &topic,
          .began = now_,
          .is_open = true,
          .had_queues = !topic.queues.empty()};
  send.has_valid_message =
      core::validate(core::facts_of(event.message), rule_.validation->choices).ok;
  for (const ListedBroker& listed : topic.brokers) send.first_brokers.push_back(listed.notes);
  send.promising = send.first_brokers;
}

void Observer::note_observation(SendMoment& moment, const core::Observe& event) {
  SendNotes& send = moment.send;
  moment.aborts = aborts_send(event.what);
  AttemptNotes* const attempt = open_attempt_of(send, rule_.strict() ? event.attempt : 0);
  if (moment.aborts || attempt == nullptr) return;
  moment.is_hand_over = event.what == ObservationKind::handed_off;
  if (event.what == ObservationKind::answer)
    moment.usual_wait = usual_wait_ = attempt->stalled ? 0 : wait_of_attempt(*attempt, now_);
  if (!moment.is_hand_over) {
    end_attempt(send, *attempt, send.ends.emplace_back(AttemptEnd{event.what, event.code}));
    if (event.what == ObservationKind::broker_error && event.code == 1500 && !attempt->is_resend)
      moment.resent = *attempt;
    return;
  }
  attempt->since = now_;
  if (!send.is_oneway()) return;
  attempt->is_open = false;
  BrokerNotes& target = *attempt->target;
  // nobody knows if it still fails
  if (target.last.kind == BrokerResult::failed)
    target.last = target.before = {BrokerResult::unknown};
}

void Observer::end_attempt(const SendNotes& send, AttemptNotes& attempt, AttemptEnd end) {
  attempt.is_open = false;
  const Millis wait = wait_of_attempt(attempt, now_);
  const BrokerNews news = news_of(attempt, end, wait);
  if (send.is_oneway()) {  // it expects no answer, so it counts only if it ends with news
    if (news.kind == BrokerNews::nothing) return;
    note_start(*attempt.target, attempt.since, selections_);
  }
  note_news(*attempt.target, news, wait, now_);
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

/// [QL-16] A queue of a static topic belongs to its owner. A resend stays with the broker, also if
/// the queue has moved meanwhile.
BrokerNotes& Observer::target_of(const SendMoment& moment, const core::QueueName& queue) {
  if (moment.resent && moment.resent->queue == queue) return *moment.resent->target;
  const TopicNotes& topic = *moment.send.topic;
  const auto found =
      topic.owners.empty() ? topic.queues.end() : std::ranges::find(topic.queues, queue);
  return broker(found == topic.queues.end()
                    ? queue.broker
                    : topic.owners[static_cast<std::size_t>(found - topic.queues.begin())]);
}

}  // namespace sidestep::proptests
