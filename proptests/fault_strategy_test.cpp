// <sidestep/fault_strategy.h> decides nothing itself: with both rules, random calls give what the
// model gives for the same events.
#include "fault_strategy.h"

#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>

#include "model/model.h"
#include "proptests/any.h"
#include "proptests/generators/generate.h"

namespace sidestep::proptests {
namespace {

using std::chrono::milliseconds;

const std::vector<std::string> kBrokers = {"d", "a", "broker with a long name", "c", "b"};

/// Makes each call with the public classes and with the model, and compares the results.
template <class Rule>
class SideBySide {
 public:
  SideBySide()
      : strategy_(any_settings()),
        model_(*core::find_rule(kIsModern ? "modern" : "classic"), settings_) {
    // The counter of pick takes the seed's first number.
    model_.step(core::SetCursor{{}, 0, static_cast<std::int32_t>(std::mt19937(seed_)() / 2)});
    wait();
    for (std::size_t topic = 0; topic < 2; ++topic) {
      topics_.emplace_back(strategy_, Route{});
      set_route(topic);
    }
  }

  void step() {
    const std::size_t topic = any_below(topics_.size());
    const std::size_t broker = any_below(kBrokers.size());
    switch (any_below(13)) {
      case 0:
      case 1: select(topic, {}); break;
      case 2: select(topic, kBrokers[broker]); break;
      case 3: select_with_reset(topic, kBrokers[broker]); break;
      case 4:
        select_in_turn(topic, any_bool() ? kBrokers[broker] : std::optional<std::string>());
        break;
      case 5: wait(); break;
      case 6: any_bool() ? set_route(topic) : set_counter(topic); break;
      case 7: remove(kBrokers[broker]); break;
      case 8: any_bool() ? pick() : turn_switch(); break;
      default: update(broker);
    }
    compare_states();
  }

 private:
  static constexpr bool kIsModern = std::same_as<Rule, sidestep::Modern>;

  FaultStrategySettings any_settings() {
    FaultStrategySettings given{.seed = seed_};
    given.send_latency_fault_enable = settings_.latency_switch = any_below(4) > 0;
    if (any_below(4) == 0) {
      settings_.latency_table = {{10, 1000}, {2000, 1}};
      given.latency_max = {milliseconds(10), milliseconds(1000)};
      given.not_available_duration = {milliseconds(2000), milliseconds(1)};
    }
    return given;
  }

  void set_route(std::size_t topic) {
    Route route{{kBrokers[any_below(kBrokers.size())], 1 + any_below(3)}};
    for (int left = any_below(5); left > 0; --left)
      route.emplace(kBrokers[any_below(kBrokers.size())], any_below(4));
    topics_[topic].set_route(route);
    std::vector<std::string> names;
    for (const auto& [name, queues] : route) names.push_back(name);
    core::SetRoute event;
    event.topic = std::to_string(topic);
    event.route = route_of(names, 0);
    for (core::QueueData& data : *event.route->queue_datas)
      data.write_queue_nums = route[*data.broker_name];
    if (std::get<core::Published>(model_.step(event)).changed)
      model_.step(core::SetCursor{event.topic, 0, topics_[topic].send_which_queue()});
  }

  void set_counter(std::size_t topic) {
    const std::int32_t value = any_counter();
    topics_[topic].set_send_which_queue(value);
    model_.step(core::SetCursor{std::to_string(topic), 0, value});
  }

  MessageQueue select_in_model(std::size_t topic, const std::optional<std::string>& last) {
    core::Select event;
    event.topic = std::to_string(topic);
    event.last = last;
    const core::QueueName queue = std::get<core::Chosen>(model_.step(event)).queue;
    return {queue.broker, queue.id};
  }

  void select(std::size_t topic, const std::optional<std::string>& last) {
    const MessageQueue queue = last
                                   ? strategy_.select_one_message_queue(topics_[topic], *last, now_)
                                   : strategy_.select_one_message_queue(topics_[topic], now_);
    const MessageQueue expected = select_in_model(topic, last);
    RC_ASSERT(queue == expected);
  }

  /// The model can't know the random number. So some start of the counter must explain the result.
  void select_with_reset(std::size_t topic, const std::string& last) {
    if constexpr (kIsModern) {
      const MessageQueue queue =
          strategy_.select_one_message_queue(topics_[topic], last, true, now_);
      const std::int32_t counter = topics_[topic].send_which_queue();
      const std::string name = std::to_string(topic);
      for (std::uint32_t steps = 1; steps <= 2 * topics_[topic].message_queue_list().size() + 1;
           ++steps) {
        const auto start = static_cast<std::int32_t>(static_cast<std::uint32_t>(counter) - steps);
        model_.step(core::SetCursor{name, 0, start});
        if (queue == select_in_model(topic, last) && snapshot().topics[name].cursors[0] == counter)
          return;
      }
      RC_FAIL("no start of the counter gives a queue of " + queue.broker_name);
    }
  }

  void select_in_turn(std::size_t topic, const std::optional<std::string>& last) {
    model_.step(core::TurnSwitch{false});
    const MessageQueue queue = topics_[topic].select_one_message_queue(last.value_or(""));
    const MessageQueue expected = select_in_model(topic, last);
    RC_ASSERT(queue == expected);
    model_.step(core::TurnSwitch{settings_.latency_switch});
  }

  void update(std::size_t broker) {
    // No two brokers get the same latency. So the shuffle, which the model can't know, never
    // decides between two of them.
    const milliseconds latency(any_of<std::size_t>({0, 8, 548, 998, 1798, 2998, 14998}) + broker);
    core::Observe event;
    event.broker = kBrokers[broker];
    event.sent = (now_ - latency).time_since_epoch() / milliseconds(1);
    event.isolation = any_bool();
    event.reachable = !kIsModern || any_bool();
    model_.step(event);
    if (*event.reachable)
      strategy_.update_fault_item(kBrokers[broker], latency, *event.isolation, now_);
    else if constexpr (kIsModern)
      strategy_.update_fault_item(kBrokers[broker], latency, *event.isolation, false, now_);
  }

  void wait() {
    now_ += milliseconds(any_of({-1, 1, 100, 1999, 2000, 30000, 600000}));
    model_.step(core::SetClock{now_.time_since_epoch() / milliseconds(1)});
  }

  void remove(const std::string& broker) {
    model_.step(core::Remove{broker});
    strategy_.latency_fault_tolerance().remove(broker);
  }

  void turn_switch() {
    settings_.latency_switch = any_below(4) > 0;
    model_.step(core::TurnSwitch{settings_.latency_switch});
    strategy_.set_send_latency_fault_enable(settings_.latency_switch);
  }

  void pick() {
    const auto picked = strategy_.latency_fault_tolerance().pick_one_at_least(now_);
    // For Modern, the shuffle alone decides among the reachable brokers.
    if (picked) model_.step(core::SupplyEntropy{{}, std::vector{*picked}});
    const core::Outcome outcome = picked ? core::Outcome{core::Picked{*picked}} : core::None{};
    const bool is_same = model_.step(core::Pick{}) == outcome;
    RC_ASSERT(is_same);
  }

  core::Snapshot snapshot() { return std::get<core::Snapshot>(model_.step(core::Inspect{})); }

  void compare_states() {
    core::Snapshot expected = snapshot();
    const auto& table = strategy_.latency_fault_tolerance();
    for (const std::string& broker : kBrokers) {
      const std::optional<sidestep::FaultItem> item = table.fault_item(broker);
      RC_ASSERT(item.has_value() == expected.items.contains(broker));
      const core::ItemState& state = expected.items[broker];
      RC_ASSERT(table.is_available(broker, now_) == state.available);
      if (!item) continue;
      RC_ASSERT(item->current_latency.count() == state.latency);
      RC_ASSERT(item->start_timestamp.time_since_epoch() / milliseconds(1) == *state.until);
      RC_ASSERT(item->reachable == state.reachable);
    }
    for (std::size_t topic = 0; topic < topics_.size(); ++topic) {
      core::TopicState& state = expected.topics[std::to_string(topic)];
      std::vector<core::QueueName> list;
      for (const MessageQueue& queue : topics_[topic].message_queue_list())
        list.push_back({queue.broker_name, queue.queue_id});
      RC_ASSERT(list == state.queues);
      RC_ASSERT(topics_[topic].send_which_queue() == state.cursors[0]);
    }
  }

  std::uint32_t seed_ = any_below(1U << 31U);
  core::Settings settings_;  ///< of the model; any_settings() fills them in
  MQFaultStrategy<Rule> strategy_;
  model::Model model_;
  std::vector<TopicPublishInfo<Rule>> topics_;
  Time now_{milliseconds(100000)};
};

template <class Rule>
void check_random_calls() {
  SideBySide<Rule> both;
  for (int left = any_below(100); left > 0; --left) both.step();
}

RC_GTEST_PROP(FaultStrategy, classic_equals_the_model, ()) {
  check_random_calls<sidestep::Classic>();
}
RC_GTEST_PROP(FaultStrategy, modern_equals_the_model, ()) {
  check_random_calls<sidestep::Modern>();
}

}  // namespace
}  // namespace sidestep::proptests
