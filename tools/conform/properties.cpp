// The numbers here are the promise, so they are written out. If they came from the rule, a wrong
// rule would change its own test.
#include "conform/properties.h"

#include "conform/report/describe.h"
#include "core/executor.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

using core::Ending;
using core::Millis;
using core::ObservationKind;

// The times between attempts that 2 and 3 promise.
constexpr Millis kShortRest = 500, kLongRest = 2000, kLongestRest = 30000;

Finding broken_by(std::string why) { return {Finding::broken, std::move(why)}; }
Finding holds_if_at_stake(bool at_stake) {
  return {at_stake ? Finding::holds : Finding::not_at_stake};
}
std::string in_ms(Millis time) { return std::to_string(time) + " ms"; }

/// The first broker of the list that passes the test; nullptr if there is none.
template <class Test>
const BrokerNotes* some_broker(const SendMoment& m, Test test) {
  for (const ListedBroker& listed : m.send.topic->brokers) {
    if (test(*listed.notes)) return listed.notes;
  }
  return nullptr;
}

// ---- Brokers ----

/// How long the broker takes, if it is known to work: its latest result is OK, it declines nothing,
/// and was not busy within 10 s.
std::optional<Millis> working_delay(const SendMoment& m, const BrokerNotes& b) {
  if (b.last.kind != BrokerResult::stored || b.has_declined() || b.was_busy(m.now))
    return std::nullopt;
  return std::max(b.last.most, b.silence(m.now));
}

bool has_failed(const BrokerNotes& b) {
  const bool failed_before =
      b.before.kind == BrokerResult::rejected || b.before.kind == BrokerResult::failed;
  return b.last.kind == BrokerResult::failed ||
         (b.last.kind == BrokerResult::rejected && failed_before);
}

/// How late the broker keeps answering. An error, and a second status other than OK, count as 500
/// ms.
Millis lateness(const SendMoment& m, const BrokerNotes& b) {
  const auto twice = [&](BrokerResult::Kind kind) {
    return b.last.kind == kind && b.before.kind == kind;
  };
  Millis late = 0;
  if (twice(BrokerResult::stored)) late = std::min(b.last.least, b.before.least);
  if (b.last.kind == BrokerResult::given_up) late = b.last.least;
  if (has_failed(b) || b.last.kind == BrokerResult::busy || twice(BrokerResult::unsafe)) late = 500;
  return std::max(b.silence(m.now), late);
}

bool has_rested(const SendMoment& m, const BrokerNotes& b, Millis time, std::int64_t selections) {
  return (b.tried_at == core::kNever || passed_since(b.tried_at, m.now) >= time) &&
         m.selections - b.tried_after >= selections;
}

/// The time that a broker is known to take at least.
Millis least_time(const SendMoment& m, const BrokerNotes& b) {
  Millis least = 0;
  if (b.last.kind == BrokerResult::stored || b.last.kind == BrokerResult::given_up)
    least = b.last.least;
  if (b.last.kind == BrokerResult::rejected && b.before.kind == BrokerResult::stored)
    least = b.before.least;
  if (b.last.kind == BrokerResult::busy || b.last.kind == BrokerResult::unsafe) least = 500;
  return std::max(b.silence(m.now), has_failed(b) ? kLongestWait : least);
}

/// Twice the time of the fastest broker, and the tolerance.
Millis about_as_fast(const SendMoment& m) {
  Millis fastest = kLongestWait;
  for (const ListedBroker& listed : m.send.topic->brokers)
    fastest = std::min(fastest, least_time(m, *listed.notes));
  return 2 * fastest + m.tolerance;
}

// ---- Shares ----

bool is_within(const BrokerResult& result, Millis bound) {
  return result.kind == BrokerResult::untried ||
         (result.kind == BrokerResult::stored && result.most <= bound);
}

/// `as_fast`: about_as_fast().
bool has_right(const SendMoment& m, Right right, const BrokerNotes& b, Millis as_fast) {
  const auto was_within = [&](Millis bound, const BrokerResult& result) {
    return b.silence(m.now) <= bound && is_within(result, bound);
  };
  switch (right) {
    case Right::recovered:
      return has_rested(m, b, kLongestRest, kLongestRest / 1000) ||
             (!b.has_declined() && was_within(m.tolerance, b.last));
    case Right::as_fast: return !b.has_declined() && was_within(as_fast, b.last);
    case Right::unharmed:
    default:
      return (b.has_declined() && was_within(as_fast, b.last)) ||
             ((b.last.kind == BrokerResult::rejected || b.last.kind == BrokerResult::stored) &&
              was_within(as_fast, b.before));
  }
}

/// Counts this choice for each queue whose right it ignores. A retry owes nothing to a broker that
/// its send has tried.
void count_passed_over(const SendMoment& m) {
  TopicNotes& topic = *m.send.topic;
  if (m.is_first()) ++topic.round;
  const Millis as_fast = about_as_fast(m);
  for (ListedBroker& listed : topic.brokers) {
    for (const Right right : {Right::recovered, Right::as_fast, Right::unharmed}) {
      if (m.send.has_tried(*listed.notes) || !has_right(m, right, *listed.notes, as_fast))
        listed.owed_since[static_cast<std::size_t>(right)] = topic.round;
    }
    if (listed.notes != m.chosen) continue;
    // If the list has a queue twice, the entry that has waited longer counts as chosen.
    const auto queue = std::ranges::find(listed.queues, m.does<core::Attempt>()->queue.id,
                                         &ListedBroker::QueueNotes::id);
    if (queue == listed.queues.end()) continue;
    queue->chosen_in = topic.round;
    std::rotate(queue, queue + 1, listed.queues.end());
  }
}

/// No queue with this right is passed over by as many first attempts in a row as the list has
/// queues.
Finding keeps_share(const SendMoment& m, Right right, const char* reason) {
  if (!m.chooses()) return {};
  const TopicNotes& topic = *m.send.topic;
  bool at_stake = false;
  for (const ListedBroker& listed : topic.brokers) {
    const BrokerNotes& b = *listed.notes;
    const std::int64_t passed_over =
        topic.round - std::max(listed.owed_since[static_cast<std::size_t>(right)],
                               listed.queues.front().chosen_in);
    if (passed_over >= std::ssize(topic.queues))
      return broken_by("queue " + describe(core::QueueName{b.name, listed.queues.front().id}) +
                       " got none of the last " +
                       support::counted(topic.queues.size(), "first attempt") +
                       ", although its broker " + reason);
    const bool had_trouble = b.has_declined() || !is_within(b.last, m.tolerance) ||
                             (right == Right::recovered && !is_within(b.before, m.tolerance));
    at_stake = at_stake || (passed_over > 0 && had_trouble);
  }
  return holds_if_at_stake(at_stake);
}

// ---- Sends ----

std::int64_t allowed_attempts(const SendNotes& s) {
  return s.is_oneway() || s.request.retries < 0 ? 1 : std::int64_t{1} + s.request.retries;
}

Millis cap_of_send(const SendNotes& s) {
  return std::max<Millis>(
      10, s.request.cap > 0 ? s.request.cap : s.request.timeout / allowed_attempts(s));
}

/// The attempts that may have reached a broker.
std::int64_t reached_attempts(const SendNotes& s) {
  const auto never_left = [](AttemptEnd end) {
    return no_connection(end.what) || end.what == ObservationKind::no_address ||
           end.what == ObservationKind::no_time;
  };
  return std::ranges::count(s.attempts, false, &AttemptNotes::is_resend) -
         std::ranges::count_if(s.ends, never_left);
}

/// The latest store status that a broker gave.
std::optional<std::int32_t> store_status(const SendNotes& s) {
  const auto answer = std::find_if(s.ends.rbegin(), s.ends.rend(), [](AttemptEnd end) {
    return end.what == ObservationKind::answer;
  });
  return answer == s.ends.rend() ? std::nullopt : std::optional(answer->code);
}

bool is_final_error(AttemptEnd end) {
  constexpr std::array kRetried{1, 2, 14, 16, 17, 29, 204, 205, 215, 1500};
  return end.what == ObservationKind::bad_argument || end.what == ObservationKind::flow_control ||
         (end.what == ObservationKind::broker_error && std::ranges::count(kRetried, end.code) == 0);
}

/// An error code, or a missing address, since the latest route query.
bool doubts_route(const SendNotes& s) {
  return std::any_of(s.ends.begin() + static_cast<std::ptrdiff_t>(s.ends_before_route_query),
                     s.ends.end(), [](AttemptEnd end) {
                       return end.what == ObservationKind::broker_error ||
                              end.what == ObservationKind::no_address;
                     });
}

/// The rule must find a queue for this send. Whether its message is valid is the business of
/// spec/validation.md.
bool is_valid_send(const SendMoment& m) {
  const auto* end = m.does<core::Finished>();
  return m.send.request.service == core::ServiceState::running &&
         !(end && end->ending == Ending::invalid && m.is_begin) && !m.send.request.queue;
}

bool can_try_another_broker(const SendMoment& m) {
  const SendNotes& s = m.send;
  return is_valid_send(m) && s.had_queues && std::ranges::none_of(s.ends, is_final_error) &&
         reached_attempts(s) < allowed_attempts(s) && s.time_left(m.now) >= 10 &&
         s.has_untried_broker();
}

bool others_are_new(const SendMoment& m) {
  return !some_broker(m, [&](const BrokerNotes& b) {
    return !m.send.has_tried(b) && (b.last.kind != BrokerResult::untried ||
                                    b.tried_at != core::kNever || b.asked_at != core::kNever);
  });
}

/// Each untried broker has room, and has had an attempt within twice the cap.
bool others_are_fresh(const SendMoment& m) {
  return !some_broker(m, [&](const BrokerNotes& b) {
    const bool is_fresh =
        b.tried_at != core::kNever && m.now - b.tried_at < 2 * cap_of_send(m.send);
    return !m.send.has_tried(b) && (!is_fresh || b.was_busy(m.now));
  });
}

/// An untried broker that is known to work, is about as fast as the fastest, and whose delay passes
/// the test.
template <class Test>
const BrokerNotes* prompt_broker(const SendMoment& m, Test test) {
  const Millis as_fast = about_as_fast(m);
  return some_broker(m, [&](const BrokerNotes& b) {
    const std::optional<Millis> delay = working_delay(m, b);
    return delay && *delay <= as_fast && !m.send.has_tried(b) && test(*delay);
  });
}

/// The cap, or the remaining time if that is less.
Millis measure_of(const SendMoment& m) {
  return std::min(cap_of_send(m.send), m.send.time_left(m.now));
}

/// The time that an attempt has for itself.
Millis own_time(const SendNotes& s, const AttemptNotes& a) {
  const bool is_first = &a == &s.attempts.front();
  return std::min(cap_of_send(s), is_first ? a.time_at_start : 3 * a.time_at_start / 4);
}

/// Beyond its own time, an open attempt is a reason for a time of `patience`, in short steps. So it
/// is while its wait is usual for this producer.
bool has_reason_to_wait(const SendMoment& m, Millis patience) {
  const Millis limit = m.limit.value_or(0);
  const Millis longest = std::max(patience, 2 * m.usual_wait + m.tolerance);
  const bool is_short_step = limit <= std::max<Millis>(10, measure_of(m) / 10);
  const auto is_reason = [&](const AttemptNotes& a) {
    const Millis wait = passed_since(a.since, m.now);
    return a.is_open && (wait + limit <= own_time(m.send, a) || (wait <= longest && is_short_step));
  };
  return m.send.had_tried_all || m.now + limit <= m.send.looks_up_until ||
         std::ranges::any_of(m.send.attempts, is_reason);
}

Finding is_honest(const SendMoment& m, const core::Finished& end) {
  const std::optional<std::int32_t> status = store_status(m.send);
  if (end.callbacks > 1) return broken_by("the send reports its result more than once");
  if (status && (end.ending != Ending::answered || end.code != *status))
    return broken_by("a broker has stored the message with the status " + std::to_string(*status) +
                     ", but the send does not say so");
  if (!status && end.ending == Ending::answered)
    return broken_by("the send reports \"stored\", but no broker has confirmed the message");
  if (!status && (end.ending == Ending::handed_over) != (m.send.is_oneway() && m.is_hand_over))
    return broken_by(m.is_hand_over ? "the send does not report its hand-over"
                                    : "the send reports a hand-over that has not happened");
  return {Finding::holds};
}

// ---- Names and dates ----

constexpr Millis kLaterDate = 1000000000;

/// The order of the names stays the same. The order of their hashes does not.
void rename_broker(std::string& name) { name.insert(0, "b"); }

template <class Datas>
void rename_brokers(std::optional<Datas>& datas) {
  if (!datas) return;
  for (auto& data : *datas) {
    if (data.broker_name) rename_broker(*data.broker_name);
  }
}

core::Event later_and_renamed(core::Event event) {
  if (auto* clock = std::get_if<core::SetClock>(&event)) clock->now += kLaterDate;
  if (auto* removed = std::get_if<core::Remove>(&event)) rename_broker(removed->broker);
  if (auto* begin = std::get_if<core::Begin>(&event); begin && begin->queue)
    rename_broker(begin->queue->broker);
  if (auto* route = std::get_if<core::SetRoute>(&event); route && route->route) {
    rename_brokers(route->route->queue_datas);
    rename_brokers(route->route->broker_datas);
  }
  return event;
}

core::Outcome with_renamed_brokers(core::Outcome outcome) {
  if (auto* attempt = std::get_if<core::Attempt>(&outcome)) rename_broker(attempt->queue.broker);
  if (auto* end = std::get_if<core::Finished>(&outcome))
    std::ranges::for_each(end->brokers, rename_broker);
  if (auto* list = std::get_if<core::Published>(&outcome))
    std::ranges::for_each(list->queues, rename_broker, &core::QueueName::broker);
  return outcome;
}

}  // namespace

namespace properties {

// [ST-14]
Finding isolated_broker_is_never_chosen(const SendMoment& m) {
  if (!m.chooses()) return {};
  const auto is_isolated = [&](const BrokerNotes& b) {
    return std::ranges::count(m.isolated, b.name) > 0;
  };
  const BrokerNotes* const alternative =
      some_broker(m, [&](const BrokerNotes& b) { return !m.send.has_tried(b) && !is_isolated(b); });
  // `strict` never isolates all brokers of a list
  if (alternative == nullptr && !(m.is_first() && m.is_strict)) return {};
  if (!is_isolated(*m.chosen)) return holds_if_at_stake(some_broker(m, is_isolated) != nullptr);
  return broken_by("the attempt goes to the isolated broker " + m.chosen->name +
                   (alternative
                        ? ", although broker " + alternative->name + " is available and untried"
                        : ", and all others are isolated, too"));
}

// [ST-9] [ST-10]
Finding avoidance(const SendMoment& m) {
  if (!m.chooses() || !m.is_first()) return {};
  // of the brokers that work; the fastest one asks for the longest rest
  std::optional<Millis> best;
  for (const ListedBroker& listed : m.send.topic->brokers) {
    if (const std::optional<Millis> delay = working_delay(m, *listed.notes))
      best = std::min(*delay, best.value_or(*delay));
  }
  if (!best) return {};
  const auto must_rest = [&](const BrokerNotes& b) {
    const bool is_much_worse =
        lateness(m, b) >= std::max<Millis>(500, 5 * (2 * *best + m.tolerance));
    return (has_failed(b) && !has_rested(m, b, kShortRest, 0)) ||
           (is_much_worse && !has_rested(m, b, kLongRest, kLongRest / 1000));
  };
  if (!must_rest(*m.chosen)) return holds_if_at_stake(some_broker(m, must_rest) != nullptr);
  return broken_by("broker " + m.chosen->name +
                   (has_failed(*m.chosen) ? " has failed" : " is in trouble") +
                   ", but gets a first attempt " + in_ms(passed_since(m.chosen->tried_at, m.now)) +
                   " after its last attempt. Another broker answers within " + in_ms(*best));
}

// [ST-12] [ST-15]
Finding return_(const SendMoment& m) {
  return keeps_share(m, Right::recovered, "answers promptly or has had its longest rest");
}
Finding equal_shares(const SendMoment& m) {
  return keeps_share(m, Right::as_fast, "is about as fast as the fastest");
}
Finding no_harm(const SendMoment& m) {
  return keeps_share(m, Right::unharmed, "has had only one bad message or one slow answer");
}

// [ST-14] [ST-23] [ST-34]
Finding delivery(const SendMoment& m) {
  if (!m.fits) return {};
  const SendNotes& s = m.send;
  const auto* end = m.does<core::Finished>();
  if (m.is_begin && is_valid_send(m) && !s.had_queues && s.request.timeout >= 10 &&
      !m.does<core::RouteQuery>())
    return broken_by("the send has no queues, and does not look up the route");
  const bool fails =
      end && end->ending != Ending::answered && end->ending != Ending::handed_over && !m.aborts;
  if (fails && s.has_open_attempt() && s.time_left(m.now) > 0)
    return broken_by("the send fails, although it has time and an open attempt");
  if ((end && !fails) || !can_try_another_broker(m)) return {};
  if (fails)
    return broken_by(
        "the send fails, although it has attempts and time left for an untried broker");
  if (m.chooses() && s.has_tried(*m.chosen))
    return broken_by("the retry goes back to broker " + m.chosen->name + " before all are tried");
  if (m.chooses() && !m.is_first() && m.chosen->last.kind != BrokerResult::stored) {
    if (const BrokerNotes* const better = prompt_broker(m, [](Millis) { return true; }))
      return broken_by("the retry goes to broker " + m.chosen->name + ", although only broker " +
                       better->name + " is known to work");
  }
  if (m.is_strict && m.chooses() &&
      m.limit > cap_of_send(s))  // in a Java release, the limit is no timer
    return broken_by("the attempt gets more time than its cap, although others are untried");
  if (m.does<core::RouteQuery>() &&
      (!doubts_route(s) || 2 * m.limit.value_or(0) > s.time_left(m.now)))
    return broken_by(
        "the send waits for a route without a reason, or for more than half of its time");
  if (m.does<core::Waiting>()) {
    const Millis late = 3 * measure_of(m);
    if (!has_reason_to_wait(m, others_are_new(m) ? late : core::kTimeEnd))
      return broken_by("the send goes on waiting, although it could try another broker");
    const Millis least = others_are_fresh(m) ? cap_of_send(s) : late;
    const auto is_waited_for_too_long = [&](Millis delay) {
      return !has_reason_to_wait(m, std::max(least, 4 * delay + 3 * m.tolerance));
    };
    if (const BrokerNotes* const better = prompt_broker(m, is_waited_for_too_long))
      return broken_by("the send goes on waiting, although broker " + better->name +
                       " answers promptly");
  }
  return holds_if_at_stake(!m.is_first());
}

// [ST-19] [ST-23] [ST-33]
Finding copies(const SendMoment& m) {
  if (m.chosen == nullptr || m.is_first()) return {};
  const SendNotes& s = m.send;
  if (m.resent && m.chosen != m.resent->target)
    return broken_by("the resend after the code 1500 goes to another broker");
  if (!m.resent && reached_attempts(s) >= allowed_attempts(s))
    return broken_by("more than " +
                     support::counted(static_cast<std::size_t>(allowed_attempts(s)), "attempt") +
                     " may reach a broker");
  if (store_status(s) == 0) return broken_by("an attempt follows a confirmation");
  const AttemptNotes& first = s.attempts.front();
  if (s.attempts.size() == 1 && first.is_open &&
      passed_since(first.since, m.now) < std::min(cap_of_send(s), first.time_at_start))
    return broken_by("a second attempt starts before the first has waited for its cap");
  return {Finding::holds};
}

// [ST-16] [ST-18] [ST-27]
Finding one_honest_result(const SendMoment& m) {
  const bool is_ignored = m.does<core::Fault>() != nullptr;
  if (!m.fits)
    return is_ignored ? Finding{}
                      : broken_by("the send acts on an event that it does not wait for");
  if (const auto* end = m.does<core::Finished>()) return is_honest(m, *end);
  if (!m.does<core::Waiting>() && !m.does<core::RouteQuery>() && !m.does<core::Attempt>())
    return broken_by("the send ignores its event");
  const Millis left = m.send.time_left(m.now);
  if (m.limit ? *m.limit <= 0 || *m.limit > left : m.is_timer && left <= 0)
    return broken_by("the send goes on" + (m.limit ? " for " + in_ms(*m.limit) : "") + " with " +
                     in_ms(left) + " left");
  if (m.aborts || (m.send.is_oneway() && m.is_hand_over))
    return broken_by("the send goes on after the event that ends it");
  const std::optional<std::int32_t> status = store_status(m.send);
  if (status && (*status == 0 || !m.send.request.retry_not_ok))
    return broken_by("the send goes on after a confirmation");
  return {};
}

Finding chosen_queue_exists(const SendMoment& m) {
  if (!m.chooses()) return {};
  const core::QueueName& queue = m.does<core::Attempt>()->queue;
  const std::vector<core::QueueName>& list = m.send.topic->queues;
  if (std::ranges::any_of(list, [&](const core::QueueName& q) {
        return q.id == queue.id && q.broker == queue.broker;
      }))
    return {Finding::holds};
  return broken_by("the topic's list has no queue " + describe(queue));
}

Finding names_and_dates_do_not_matter(const core::Rule& rule, const core::Settings& settings,
                                      const std::vector<core::Event>& events) {
  core::Executor one(rule, settings), other(rule, settings);
  other.step(core::SetClock{kLaterDate});
  bool retries = false;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const core::Outcome expected = with_renamed_brokers(one.step(events[i])),
                        got = other.step(later_and_renamed(events[i]));
    if (got != expected)
      return {Finding::broken,
              "with a \"b\" before each name, and at a later date: " + describe(got), i + 1};
    const auto* attempt = std::get_if<core::Attempt>(&got);
    retries = retries || (attempt && attempt->attempt > 1);
  }
  return holds_if_at_stake(retries);
}

}  // namespace properties

void PropertyCheck::step(const core::Event& event, const core::Outcome& outcome,
                         const std::vector<std::string>& isolated) {
  ++events_;
  const std::optional<SendMoment> moment = observer_.note_event(event, outcome, isolated);
  if (!moment) return;
  if (moment->chooses()) count_passed_over(*moment);
  for (std::size_t i = 0; i < kProperties.size(); ++i) {
    Finding finding = kProperties[i].check(*moment);
    if (finding.kind <= findings_[i].kind) continue;
    finding.event = events_;
    if (finding.kind == Finding::broken && first_broken_.empty()) {
      std::string name(kProperties[i].name);
      std::ranges::replace(name, '_', ' ');
      if (name.back() == ' ') name.pop_back();
      first_broken_ = "event " + std::to_string(events_) + " breaks property " +
                      std::to_string(kProperties[i].number) + " (" + name + "): " + finding.why;
    }
    findings_[i] = std::move(finding);
  }
  observer_.note_action(*moment);
}

}  // namespace sidestep::conform
