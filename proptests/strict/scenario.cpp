#include "proptests/strict/scenario.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <optional>
#include <utility>

#include "proptests/strict/observer.h"

namespace sidestep::proptests {

using core::strict::Mode;

namespace {

using Reply = AttemptEnd;
constexpr Reply error_reply(std::int32_t code) { return {AttemptOutcome::broker_error, code}; }

constexpr Reply kReplies[] = {{AttemptOutcome::connect_refused},
                              error_reply(1),
                              error_reply(2),
                              error_reply(17),
                              {AttemptOutcome::response, 10},
                              error_reply(14),
                              {AttemptOutcome::send_failed},
                              error_reply(13),
                              {AttemptOutcome::closed_reused},
                              {AttemptOutcome::closed_fresh},
                              {AttemptOutcome::connect_timed_out},
                              error_reply(1500),
                              {AttemptOutcome::timed_out},
                              {AttemptOutcome::name_not_resolved},
                              {AttemptOutcome::undecodable},
                              {AttemptOutcome::no_address},
                              error_reply(16),
                              error_reply(29),
                              error_reply(204),
                              error_reply(205),
                              error_reply(215),
                              {AttemptOutcome::response, 12},
                              {AttemptOutcome::bad_argument},
                              {AttemptOutcome::flow_control},
                              {AttemptOutcome::interrupted},
                              {AttemptOutcome::cancelled},
                              {AttemptOutcome::response, 0},
                              {AttemptOutcome::written},
                              error_reply(501)};
// Many of these durations are boundary values of a property.
constexpr Millis kDelays[] = {0,   1,   5,   20,   25,   26,   50,   100,    101,
                              300, 500, 600, 1000, 1500, 2500, 5000, 100000, 1200000};
constexpr Millis kFirstDelays[] = {0, 1, 5, 0, 30, 100, 300, 1500};
constexpr Millis kGaps[] = {0, 1, 10, 50, 100, 499, 500, 1000, 1999, 2000, 10000, 30000};
constexpr std::size_t kFullRotation = 0;  ///< as many sends as the list has queues, and one more
constexpr std::size_t kSendCounts[] = {1, 2, 3, kFullRotation, 4, 6, 10, 20, 35};
constexpr std::size_t kBrokerCounts[] = {2, 3, 2, 3, 4, 3, 5, 4, 2, 3, 1, 8, 16};
constexpr std::int32_t kFirstQueues[] = {1, 1, 2, 1, 2, 4, 3};
constexpr std::int32_t kLaterQueues[] = {0, 1, 2,  0, 1, 3, 4, 0, 1,  2,   5,
                                         7, 8, 16, 0, 1, 2, 3, 4, 64, 300, 1000};
constexpr Millis kTolerances[] = {25, 25, 25, 25, 1, 50, 200, 5000};
constexpr Mode kModes[] = {Mode::sync, Mode::async, Mode::oneway};
constexpr Millis kTimeouts[] = {3000, 1000, 10000, 300, 100, 30, 11, 10, 9, 0, 60000};
constexpr std::int32_t kRetries[] = {2, 1, 0, 3, 5, 0, 16};
constexpr Millis kAttemptTimeouts[] = {0, 1000, 100, 2000, 5000, 10, 5, 0};
constexpr RouteQueryFailure kRouteQueryFailures[] = {RouteQueryFailure::timed_out,
                                                     RouteQueryFailure::unknown_topic,
                                                     RouteQueryFailure::no_name_server};
constexpr Millis kUnixTime = 1'790'000'000'000;
constexpr std::int32_t kSlots = 4;
constexpr std::size_t kMaxBrokers = ScenarioLimits{}.brokers;

template <class T, std::size_t N>
T entry(const T (&table)[N], std::size_t choice) {
  static_assert(N <= kChoices);
  return table[choice % N];
}

std::string broker_name(std::size_t number) { return {static_cast<char>('a' + number)}; }

/// Whether the attempt ends before its request has left.
bool is_unsent(AttemptOutcome what) {
  return no_connection(what) || what == AttemptOutcome::send_failed ||
         what == AttemptOutcome::no_address || what == AttemptOutcome::bad_argument ||
         what == AttemptOutcome::flow_control;
}

/// Acts as the brokers, the name server, the timers and the user of one producer.
class Environment {
 public:
  Environment(const Scenario& scenario, const Subject& subject, ScenarioLimits limits)
      : subject_(subject),
        limits_(limits),
        brokers_(std::min(entry(kBrokerCounts, scenario.brokers), limits.brokers)) {
    for (std::size_t b = 0; b < brokers_; ++b) {
      topics_[0].queues[b] = entry(kFirstQueues, scenario.queues);
      topics_[1].queues[b] = b == 0 && brokers_ > 1 ? 0 : 1;
    }
    behaviour_.fill({{}, entry(kFirstDelays, scenario.delay)});
    request_.blocking = scenario.blocking && !limits.proved_caller_only;
    request_.queries_routes = scenario.queries_routes || limits.proved_caller_only;
    give(route_of_topic(topics_[0]));  // the second topic needs a route query
    if (scenario.starts_at_unix_time) set_clock(kUnixTime);
    if (scenario.starts_async) set_mode(Mode::async);
  }

  void take(ScenarioStep step) {
    const Behaviour works{{}, entry(kDelays, step.when)}, fails{reply_of(step.what), works.delay};
    const std::size_t broker = step.who % brokers_;
    if (events_left_ == 0) return;
    switch (step.kind) {
      case ScenarioStep::send:
        return send(entry(kSendCounts, step.what), entry(kGaps, step.when), step.who % 4 == 3);
      case ScenarioStep::pass_time: return pass(entry(kGaps, step.when));
      case ScenarioStep::broker_works: behaviour_[broker] = works; return;
      case ScenarioStep::broker_fails: behaviour_[broker] = fails; return;
      case ScenarioStep::reply_once:
        next_reply_[broker] =
            step.what % 2 == 0 ? works : Behaviour{reply_of(step.what / 2U), works.delay};
        return;
      case ScenarioStep::all_work: return behaviour_.fill(works);
      case ScenarioStep::bad_message: return wait_for(begin(fails));
      case ScenarioStep::configure: return configure(step);
      case ScenarioStep::change_route: return change_route(step);
      case ScenarioStep::name_server: name_server_ = step; return;
      case ScenarioStep::set_cursor:
        give(SetCursor{topic().name, step.what * kChoices + step.when});
        return;
      case ScenarioStep::reply_now:
        return deliver({now_, step.who % 2, Due::reply, step.when % 4, fails.reply});
      case ScenarioStep::jump_clock:
        return set_clock(
            std::max<Millis>(0, step.what % 4 == 3 ? now_ - works.delay : now_ + works.delay));
      default: give(Forget{broker_name(broker)});
    }
  }

 private:
  struct Behaviour {
    Reply reply;
    Millis delay = 0;
  };
  struct Topic {
    std::string name;
    std::array<std::int32_t, kMaxBrokers> queues{};  ///< by broker, as the name server has them
    std::int32_t size() const { return std::accumulate(queues.begin(), queues.end(), 0); }
  };
  struct OpenSend {
    const Topic* topic = nullptr;  ///< nullptr: the slot is free
    Mode mode = Mode::sync;
    std::optional<Behaviour> everywhere{};  ///< what every broker does with a bad message
  };
  /// Something that will happen to a send.
  struct Due {
    Millis at = 0;
    std::int32_t slot = 0;
    enum Kind : std::uint8_t { reply, route, timer } kind = timer;
    std::int32_t attempt = 0;
    Reply seen{};
  };

  static Reply reply_of(std::size_t choice) { return entry(kReplies, choice); }
  Topic& topic() { return topics_[uses_second_topic_ ? 1 : 0]; }
  OpenSend& send_in(std::int32_t slot) { return sends_[static_cast<std::size_t>(slot)]; }

  Action give(const Event& event) {
    if (events_left_ == 0) return NoAction{};
    --events_left_;
    return subject_(event);
  }

  void set_clock(Millis time) {
    if (time != now_) give(SetClock{time});
    now_ = time;
  }

  static SetRoute route_of_topic(const Topic& topic) {
    Route route;
    for (std::size_t b = 0; b < kMaxBrokers; ++b) {
      if (topic.queues[b] > 0) route[broker_name(b)] = topic.queues[b];
    }
    return {topic.name, detail::queues_of(route)};
  }
  static std::size_t number_of(const std::string& broker) {
    return static_cast<std::size_t>(broker.at(0) - 'a');
  }

  void change_route(ScenarioStep step) {
    const std::size_t broker = step.who % std::min(brokers_ + 1, limits_.brokers);
    brokers_ = std::max(brokers_, broker + 1);
    const bool during_send = step.when % 4 == 2;
    const std::int32_t slot = during_send ? begin(Behaviour{reply_of(step.when / 4U), 1}) : 0;
    std::int32_t& queues = topic().queues[broker];
    queues = std::min(entry(kLaterQueues, step.what), limits_.queues - topic().size() + queues);
    // Usually deliver the new route now; otherwise the next route query finds it.
    if (step.when % 4 != 3) give(route_of_topic(topic()));
    if (during_send) wait_for(slot);
  }

  /// Async sends get the producer's defaults.
  void set_mode(Mode mode) {
    mode_ = mode;
    if (mode != Mode::async) return;
    request_.timeout = 30000;
    request_.attempt_timeout = 1000;
    request_.retry_until_timeout = true;
  }

  void configure(ScenarioStep step) {
    const std::size_t value = step.what;
    switch (step.who % 7) {
      case 0: set_mode(entry(kModes, value)); break;
      case 1: request_.timeout = entry(kTimeouts, value); break;
      case 2: request_.retries = entry(kRetries, value); break;
      case 3: request_.attempt_timeout = entry(kAttemptTimeouts, value); break;
      case 4:
        if (value % 2 == 0)
          request_.retry_not_ok = !request_.retry_not_ok;
        else
          request_.retry_until_timeout = !request_.retry_until_timeout;
        break;
      case 5: uses_second_topic_ = !uses_second_topic_; break;
      default:
        request_.queue = value % 3 == 1
                             ? std::optional(MessageQueue{broker_name(step.when % brokers_), 0})
                             : std::nullopt;
    }
  }

  /// `overlap`: the next send does not wait for the end of the previous one.
  void send(std::size_t count, Millis gap, bool overlap) {
    if (count == kFullRotation) count = static_cast<std::size_t>(topic().size()) + 1;
    for (; count > 0 && events_left_ > 0; --count) {
      const std::int32_t slot = begin(std::nullopt);
      if (!overlap) wait_for(slot);
      pass(gap);
    }
  }

  /// Returns the slot. If none is free, no send begins.
  std::int32_t begin(const std::optional<Behaviour>& everywhere) {
    for (request_.slot = 0; request_.slot < kSlots; ++request_.slot) {
      if (send_in(request_.slot).topic != nullptr) continue;
      send_in(request_.slot) = {&topic(), mode_, everywhere};
      request_.topic = topic().name;
      request_.oneway = mode_ == Mode::oneway;
      react(request_.slot, give(request_));
      return request_.slot;
    }
    return 0;
  }

  void wait_for(std::int32_t slot) {
    while (send_in(slot).topic != nullptr && deliver_next(core::kTimeEnd)) {
    }
  }

  void pass(Millis time) {
    const Millis end = now_ + time;
    while (deliver_next(end)) {
    }
    set_clock(end);
  }

  /// A reply exactly at the deadline is in time.
  bool deliver_next(Millis until) {
    const auto next = std::ranges::min_element(
        agenda_, {}, [&](const Due& due) { return 2 * due.at + (due.kind == Due::timer); });
    if (next == agenda_.end() || next->at > until || events_left_ == 0) return false;
    const Due due = *next;
    agenda_.erase(next);
    set_clock(std::max(now_, due.at));
    deliver(due);
    return true;
  }

  /// A blocking transport abandons its open attempt, and calls timer() only if it has none.
  Action reach_deadline(std::int32_t slot) {
    if (request_.blocking) {
      const Action action = give(Report{slot, 0, AttemptOutcome::timed_out});
      if (!std::holds_alternative<NoAction>(action)) return action;
    }
    return give(Timer{slot});
  }

  void deliver(const Due& due) {
    if (due.kind == Due::timer) return react(due.slot, reach_deadline(due.slot));
    if (due.kind == Due::reply)
      return react(due.slot, give(Report{due.slot, due.attempt, due.seen.what, due.seen.code}));
    RouteQueried event{due.slot};
    if (name_server_.who % 2 == 1)
      event.failure = entry(kRouteQueryFailures, name_server_.what);
    else
      give(route_of_topic(*send_in(due.slot).topic));
    react(due.slot, give(event));
  }

  void cancel(std::int32_t slot, std::optional<Due::Kind> kind = std::nullopt) {
    std::erase_if(agenda_, [&](const Due& due) {
      return due.slot == slot && due.kind == kind.value_or(due.kind);
    });
  }

  void set_timer(std::int32_t slot, Millis limit) {
    cancel(slot, Due::timer);
    agenda_.push_back({now_ + std::max<Millis>(limit, 0), slot, Due::timer});
  }

  void react(std::int32_t slot, const Action& action) {
    if (const auto* attempt = std::get_if<Attempt>(&action)) {
      set_timer(slot, attempt->limit);
      plan_reply(slot, *attempt);
    } else if (const auto* route_query = std::get_if<RouteQuery>(&action)) {
      cancel(slot, Due::route);
      set_timer(slot, route_query->limit);
      agenda_.push_back({now_ + entry(kDelays, name_server_.when), slot, Due::route});
    } else if (const auto* waiting = std::get_if<Waiting>(&action)) {
      set_timer(slot, waiting->limit);
    } else if (const auto* end = std::get_if<Finished>(&action)) {
      if (end->refresh && !request_.queries_routes) give(route_of_topic(*send_in(slot).topic));
      cancel(slot);
      send_in(slot) = {};
    }
  }

  void plan_reply(std::int32_t slot, const Attempt& attempt) {
    const OpenSend& open = send_in(slot);
    const std::size_t broker = number_of(attempt.broker);
    const Behaviour does =
        open.everywhere
            ? *open.everywhere
            : std::exchange(next_reply_[broker], std::nullopt).value_or(behaviour_[broker]);
    if (open.mode != Mode::sync && !is_unsent(does.reply.what))
      agenda_.push_back({now_, slot, Due::reply, attempt.number, {AttemptOutcome::written}});
    agenda_.push_back({now_ + does.delay, slot, Due::reply, attempt.number, does.reply});
  }

  const Subject& subject_;
  ScenarioLimits limits_;
  std::size_t events_left_ = limits_.events;
  std::size_t brokers_;
  Millis now_ = 0;
  std::array<Topic, 2> topics_{{{"T"}, {"U"}}};
  bool uses_second_topic_ = false;
  std::array<Behaviour, kMaxBrokers> behaviour_{};
  std::array<std::optional<Behaviour>, kMaxBrokers> next_reply_{};
  ScenarioStep name_server_;
  Begin request_;
  Mode mode_ = Mode::sync;
  std::array<OpenSend, kSlots> sends_{};
  std::vector<Due> agenda_;
};

}  // namespace

Settings settings_of(const Scenario& scenario) { return {entry(kTolerances, scenario.tolerance)}; }

void run(const Scenario& scenario, ScenarioLimits limits, const Subject& subject) {
  Environment environment(scenario, subject, limits);
  for (const ScenarioStep step : scenario.steps) environment.take(step);
}

}  // namespace sidestep::proptests
