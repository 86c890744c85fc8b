// <sidestep/strict.h> decides nothing itself: in random stories, each of its steps is that of the
// executor. The executor gets no call with a bad argument.
#include <set>

#include "proptests/classes/calls.h"
#include "proptests/classes/expect.h"
#include "proptests/generators/generate.h"
#include "strict.h"

namespace sidestep::proptests {
namespace {

using std::chrono::milliseconds;

/// Gives each event to the header and to the executor. It takes out what the header lacks: other
/// modes, named queues, validation, route queries, and the removal of a fault item.
class HeaderAndExecutor {
 public:
  HeaderAndExecutor(const core::Rule& rule, const core::Settings& settings, Narrator& narrator,
                    ClassFault fault)
      : narrator_(narrator),
        fault_(fault),
        executor_(rule, settings),
        strategy_({.tolerance = milliseconds(settings.tolerance), .seed = 1}) {
    narrator_.say("the rule is strict");
    narrator_.tell(settings);
  }

  core::Outcome give(const core::SetClock& event) {
    narrator_.tell(event);
    now_ = Time(milliseconds(event.now));
    return executor_.step(event);
  }

  core::Outcome give(const core::SetRoute& event) {
    narrator_.tell(event);
    const bool is_new = !routes_.contains(event.topic);
    Route& route = routes_[event.topic] = {};
    for (const core::QueueData& data : *event.route->queue_datas)
      route[*data.broker_name] = data.write_queue_nums;
    if (is_new || fault_ != ClassFault::keeps_old_route) strategy_.set_route(event.topic, route);
    const core::Outcome outcome = executor_.step(event);
    if (!snapshot().topics[event.topic].cursors.contains(0)) give(core::SetCursor{event.topic});
    return outcome;
  }

  core::Outcome give(const core::SetCursor& event) {
    if (!routes_.contains(*event.topic)) return core::Done{};
    narrator_.tell(event);
    strategy_.set_cursor(*event.topic, event.value);
    return executor_.step(event);
  }

  core::Outcome give(const core::Begin& given) {
    const std::string topic = *given.message.topic;
    if (!routes_.contains(topic)) {
      core::SetRoute event;
      event.topic = topic;
      event.route = route_of({"a", "b"}, 1);
      give(event);
    }
    core::Begin event;
    event.slot = given.slot;
    event.message = {.topic = topic, .body_size = 1};
    event.timeout = std::max<core::Millis>(given.timeout, 0);
    event.retries = std::max(given.retries, 0);
    event.cap = std::max<core::Millis>(given.cap, 0);
    narrator_.tell(event);
    Slot& slot = slots_[event.slot];
    slot.topic = topic;
    slot.attempts = 0;
    slot.send.emplace(strategy_, topic,
                      SendOptions{.timeout = milliseconds(event.timeout),
                                  .retries = event.retries,
                                  .blocking = false,
                                  .attempt_timeout = milliseconds(event.cap)});
    return compare(event, slot.send->start(now_));
  }

  core::Outcome give(const core::Observe& event) {
    Slot& slot = slots_[event.slot];
    if (event.attempt < 1 || event.attempt > slot.attempts) return core::Done{};
    narrator_.tell(event);
    return compare(event, slot.send->report(event.attempt, event.what, event.code, now_));
  }

  core::Outcome give(const core::Timer& event) {
    narrator_.tell(event);
    return compare(event, slots_[event.slot].send->timer(now_));
  }

  core::Outcome give(const auto&) { return core::Done{}; }

  /// The call must throw. The later steps and compare_states() show that it has changed nothing.
  void call_with_bad_argument(support::Random& random) {
    using enum core::ObservationKind;
    const std::string topic = routes_.begin()->first;
    const Duration bad = bad_duration(random);
    const Route route = bad_route(random);
    const auto new_send = [&](const SendOptions& options) {
      return strict::Send(strategy_, topic, options);
    };
    std::vector<BadCall> calls{
        {"Strategy", "tolerance", [&] { strict::Strategy({.tolerance = bad, .seed = 1}); }},
        {"set_route", "route", [&] { strategy_.set_route(topic, route); }},
        {"set_cursor", "topic", [&] { strategy_.set_cursor("unknown", 1); }},
        {"is_isolated", "now", [&] { strategy_.is_isolated(topic, "a", Time(bad)); }},
        {"Send", "topic", [&] { strict::Send(strategy_, "unknown", {}); }},
        {"Send", "timeout", [&] { new_send({.timeout = bad}); }},
        {"Send", "retries", [&] { new_send({.retries = -1}); }},
        {"Send", "attempt_timeout", [&] { new_send({.attempt_timeout = bad}); }},
        {"start", "now", [&] { new_send({}).start(Time(bad)); }},
        {"timer before start", "send", [&] { new_send({}).timer(now_); }}};
    std::optional<strict::Send>& send = slots_[0].send;
    const std::int32_t last = slots_[0].attempts;
    if (last > 0)
      calls.insert(
          calls.end(),
          {{"a second start", "send", [&] { send->start(now_); }},
           {"timer", "now", [&] { send->timer(Time(bad)); }},
           {"report", "now", [&] { send->report(last, connect_refused, 0, Time(bad)); }},
           {"report of attempt 0", "attempt", [&] { send->report(0, answer, 0, now_); }},
           {"report", "attempt", [&] { send->report(last + 1, answer, 0, now_); }},
           {"report", "what", [&] { send->report(last, core::ObservationKind{255}, 0, now_); }},
           {"report of an answer", "code", [&] { send->report(last, answer, 1, now_); }},
           {"report of a broker_error", "code", [&] { send->report(last, broker_error, 0, now_); }},
           {"report of silence", "code", [&] { send->report(last, silent, 1, now_); }}});
    if (fault_ == ClassFault::acts_before_it_throws) strategy_.set_cursor(topic, 0);
    expect_error(random.of(calls), narrator_);
  }

  void compare_states() {
    core::Snapshot expected = snapshot();
    std::set<std::string> isolated;
    for (const auto& [topic, route] : routes_) {
      expect_equal("the cursor", strategy_.cursor(topic), expected.topics[topic].cursors[0]);
      for (const auto& [broker, queues] : route)
        if (strategy_.is_isolated(topic, broker, now_)) isolated.insert(broker);
    }
    for (char letter = 'a'; letter <= 'z'; ++letter) {
      const std::string broker(1, letter);
      const core::Millis now = now_.time_since_epoch() / milliseconds(1);
      expect_equal("the cost of " + broker, current_cost(strategy_.fault_item(broker), now),
                   expected.items[broker].latency);
      expect_equal("is_isolated of " + broker, isolated.contains(broker),
                   !expected.items[broker].available);
    }
  }

 private:
  struct Slot {
    std::string topic;
    std::optional<strict::Send> send;
    std::int32_t attempts = 0;
  };

  core::Snapshot snapshot() { return std::get<core::Snapshot>(executor_.step(core::Inspect{})); }

  core::Outcome compare(const auto& event, const Step& step) {
    Slot& slot = slots_[event.slot];
    core::Outcome outcome = executor_.step(event);
    const bool queries = std::holds_alternative<core::RouteQuery>(outcome);
    while (std::holds_alternative<core::RouteQuery>(outcome))
      outcome = executor_.step(core::SetRoute{
          slot.topic, event.slot, true, {}, core::RouteQueryFailure::connect_failed, {}});
    narrator_.tell(outcome);
    expect_equal("the presence of a queue", step.queue.has_value(),
                 std::holds_alternative<core::Attempt>(outcome));
    if (const auto* attempt = std::get_if<core::Attempt>(&outcome)) {
      expect_equal("the queue", *step.queue,
                   MessageQueue{attempt->queue.broker, attempt->queue.id});
      expect_equal("the attempt", step.attempt, attempt->attempt);
      compare_wait(step, attempt->limit, queries, attempt->refresh);
      slot.attempts = step.attempt;
    } else if (const auto* waiting = std::get_if<core::Waiting>(&outcome)) {
      compare_wait(step, waiting->limit, queries, waiting->refresh);
    } else if (const auto* finished = std::get_if<core::Finished>(&outcome)) {
      expect(step.end && step.end->ending == finished->ending, "the send has another ending");
      expect_equal("the code", step.end->code, finished->code);
      expect_equal("the number of attempts", step.end->attempts, finished->attempts);
      expect_equal("refresh_route", step.refresh_route, queries || finished->refresh);
    }
    return outcome;
  }

  void compare_wait(const Step& step, core::Millis limit, bool queries, bool refresh) {
    expect(!step.end, "the send ends too early");
    expect_equal("the time to the deadline", (step.deadline - now_) / milliseconds(1), limit);
    expect_equal("refresh_route", step.refresh_route, queries || refresh);
  }

  Narrator& narrator_;
  ClassFault fault_;
  core::Executor executor_;
  strict::Strategy strategy_;
  std::map<std::string, Route> routes_;
  std::map<std::int32_t, Slot> slots_;
  Time now_{};
};

}  // namespace

void compare_strict_with_executor(const Story& story, StoryLimits limits, support::Random& random,
                                  Narrator& narrator, ClassFault fault) {
  const core::Rule& rule = *core::find_rule("strict");
  HeaderAndExecutor both(rule, settings_of(story, rule), narrator, fault);
  const auto give = [&](const core::Event& event) {
    core::Outcome outcome = std::visit([&](const auto& one) { return both.give(one); }, event);
    if (random.percent(5)) both.call_with_bad_argument(random);
    return outcome;
  };
  play(story, rule, give, limits);
  both.compare_states();
}

}  // namespace sidestep::proptests
