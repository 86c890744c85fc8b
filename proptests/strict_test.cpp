// <sidestep/strict.h> decides nothing itself: in random stories, each of its steps is that of the
// executor.
#include "strict.h"

#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>

#include <set>

#include "proptests/generators/generate.h"
#include "proptests/stories.h"

namespace sidestep::proptests {
namespace {

using std::chrono::milliseconds;

/// Gives each event to the header and to the executor. It takes out what the header lacks: other
/// modes, named queues, validation, route queries, and the removal of a fault item.
class HeaderAndExecutor {
 public:
  HeaderAndExecutor(const core::Rule& rule, const core::Settings& settings)
      : executor_(rule, settings), strategy_({.tolerance = milliseconds(settings.tolerance)}) {}

  core::Outcome give(const core::SetClock& event) {
    now_ = Time(milliseconds(event.now));
    return executor_.step(event);
  }

  core::Outcome give(const core::SetRoute& event) {
    Route& route = routes_[event.topic] = {};
    for (const core::QueueData& data : *event.route->queue_datas)
      route[*data.broker_name] = data.write_queue_nums;
    strategy_.set_route(event.topic, route);
    const core::Outcome outcome = executor_.step(event);
    if (!snapshot().topics[event.topic].cursors.contains(0)) give(core::SetCursor{event.topic});
    return outcome;
  }

  core::Outcome give(const core::SetCursor& event) {
    if (!routes_.contains(*event.topic)) return core::Done{};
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
    Slot& slot = slots_[event.slot];
    slot.topic = topic;
    slot.attempts = 0;
    slot.send.emplace(strategy_, topic,
                      strict::SendOptions{.timeout = milliseconds(event.timeout),
                                          .retries = event.retries,
                                          .blocking = false,
                                          .attempt_timeout = milliseconds(event.cap)});
    return compare(event, slot.send->start(now_));
  }

  core::Outcome give(const core::Observe& event) {
    Slot& slot = slots_[event.slot];
    if (event.attempt < 1 || event.attempt > slot.attempts) return core::Done{};
    return compare(event, slot.send->report(event.attempt, event.what, event.code, now_));
  }

  core::Outcome give(const core::Timer& event) {
    return compare(event, slots_[event.slot].send->timer(now_));
  }

  core::Outcome give(const auto&) { return core::Done{}; }

  void compare_states() {
    core::Snapshot expected = snapshot();
    std::set<std::string> isolated;
    for (const auto& [topic, route] : routes_) {
      RC_ASSERT(strategy_.cursor(topic) == expected.topics[topic].cursors[0]);
      for (const auto& [broker, queues] : route)
        if (strategy_.is_isolated(topic, broker, now_)) isolated.insert(broker);
    }
    for (char letter = 'a'; letter <= 'z'; ++letter) {
      const std::string broker(1, letter);
      const core::Millis now = now_.time_since_epoch() / milliseconds(1);
      RC_ASSERT(current_cost(strategy_.fault_item(broker), now) == expected.items[broker].latency);
      RC_ASSERT(isolated.contains(broker) != expected.items[broker].available);
    }
  }

 private:
  struct Slot {
    std::string topic;
    std::optional<strict::Send> send;
    std::int32_t attempts = 0;
  };

  core::Snapshot snapshot() { return std::get<core::Snapshot>(executor_.step(core::Inspect{})); }

  core::Outcome compare(const auto& event, const strict::Step& step) {
    Slot& slot = slots_[event.slot];
    core::Outcome outcome = executor_.step(event);
    const bool queries = std::holds_alternative<core::RouteQuery>(outcome);
    while (std::holds_alternative<core::RouteQuery>(outcome))
      outcome = executor_.step(core::SetRoute{
          slot.topic, event.slot, true, {}, core::RouteQueryFailure::connect_failed, {}});
    RC_ASSERT(step.queue.has_value() == std::holds_alternative<core::Attempt>(outcome));
    if (const auto* attempt = std::get_if<core::Attempt>(&outcome)) {
      RC_ASSERT(step.queue->broker_name == attempt->queue.broker);
      RC_ASSERT(step.queue->queue_id == attempt->queue.id);
      RC_ASSERT(step.attempt == attempt->attempt);
      compare_wait(step, attempt->limit, queries, attempt->refresh);
      slot.attempts = step.attempt;
    } else if (const auto* waiting = std::get_if<core::Waiting>(&outcome)) {
      compare_wait(step, waiting->limit, queries, waiting->refresh);
    } else if (const auto* finished = std::get_if<core::Finished>(&outcome)) {
      RC_ASSERT(step.end && step.end->ending == finished->ending);
      RC_ASSERT(step.end->code == finished->code);
      RC_ASSERT(step.end->attempts == finished->attempts);
      RC_ASSERT(step.refresh_route == (queries || finished->refresh));
    }
    return outcome;
  }

  void compare_wait(const strict::Step& step, core::Millis limit, bool queries, bool refresh) {
    RC_ASSERT(!step.end);
    RC_ASSERT((step.deadline - now_) / milliseconds(1) == limit);
    RC_ASSERT(step.refresh_route == (queries || refresh));
  }

  core::Executor executor_;
  strict::Strategy strategy_;
  std::map<std::string, Route> routes_;
  std::map<std::int32_t, Slot> slots_;
  Time now_{};
};

RC_GTEST_PROP(StrictHeader, equals_the_executor, ()) {
  const core::Rule& rule = *core::find_rule("strict");
  const Story story = *stories();
  HeaderAndExecutor both(rule, settings_of(story, rule));
  play(story, rule, [&](const core::Event& event) {
    return std::visit([&](const auto& one) { return both.give(one); }, event);
  });
  both.compare_states();
}

}  // namespace
}  // namespace sidestep::proptests
