// <sidestep/fault_strategy.h> decides nothing itself: with both rules, random calls give what the
// model gives for the same events. The model gets no call with a bad argument.
#include "fault_strategy.h"
#include "model/model.h"
#include "proptests/classes/calls.h"
#include "proptests/classes/expect.h"
#include "proptests/generators/generate.h"

namespace sidestep::proptests {
namespace {

using std::chrono::milliseconds;

const std::vector<std::string> kBrokers = {"d", "a", "broker with a long name", "c", "b"};

/// Makes each call with the public classes and with the model, and compares the results.
template <class Rule>
class SideBySide {
 public:
  SideBySide(support::Random& random, Narrator& narrator, ClassFault fault)
      : random_(random),
        narrator_(narrator),
        fault_(fault),
        strategy_(any_settings()),
        model_(*core::find_rule(kIsModern ? "modern" : "classic"), settings_) {
    narrator_.say("the rule is ", kIsModern ? "Modern" : "Classic", ", with the seed ", seed_);
    narrator_.tell(settings_);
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
    switch (any_below(14)) {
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
      case 9: call_with_bad_argument(topics_[topic], kBrokers[broker]); break;
      default: update(broker);
    }
    compare_states();
  }

 private:
  static constexpr bool kIsModern = std::same_as<Rule, sidestep::Modern>;

  template <class T>
  T any_below(T end) {
    return static_cast<T>(random_.below(static_cast<std::uint64_t>(end)));
  }
  bool any_bool() { return any_below(2) == 1; }

  /// Tells the event, and gives it to the model.
  void give(const core::Event& event) {
    narrator_.tell(event);
    model_.step(event);
  }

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

  /// A new name makes the classes reuse the number of a broker that has left.
  void set_route(std::size_t topic) {
    Route route{{random_.of(kBrokers), 1 + any_below(3)}};
    for (int left = any_below(5); left > 0; --left) {
      const bool is_new = any_below(4) == 0;
      const std::string name = is_new ? "n" + std::to_string(++new_names_) : random_.of(kBrokers);
      route.emplace(name, any_below(4));
    }
    std::vector<std::string> names;
    for (const auto& [name, queues] : route) names.push_back(name);
    core::SetRoute event;
    event.topic = std::to_string(topic);
    event.route = route_of(names, 0);
    for (core::QueueData& data : *event.route->queue_datas)
      data.write_queue_nums = route[*data.broker_name];
    narrator_.tell(event);
    if (fault_ != ClassFault::keeps_old_route || !topics_[topic].ok())
      topics_[topic].set_route(route);
    if (std::get<core::Published>(model_.step(event)).changed)
      model_.step(core::SetCursor{event.topic, 0, topics_[topic].send_which_queue()});
  }

  void set_counter(std::size_t topic) {
    const std::int32_t value = random_.int32_edge();
    give(core::SetCursor{std::to_string(topic), 0, value});
    topics_[topic].set_send_which_queue(value);
  }

  MessageQueue select_in_model(std::size_t topic, const std::optional<std::string>& last) {
    core::Select event;
    event.topic = std::to_string(topic);
    event.last = last;
    const core::QueueName queue = std::get<core::Chosen>(model_.step(event)).queue;
    return {queue.broker, queue.id};
  }

  void select(std::size_t topic, const std::optional<std::string>& last) {
    narrator_.say("the strategy selects in topic ", topic, last ? ", after " + *last : "");
    const MessageQueue queue = last
                                   ? strategy_.select_one_message_queue(topics_[topic], *last, now_)
                                   : strategy_.select_one_message_queue(topics_[topic], now_);
    expect_equal("the chosen queue", queue, select_in_model(topic, last));
  }

  /// The model can't know the random number. So some start of the counter must explain the result.
  void select_with_reset(std::size_t topic, const std::string& last) {
    if constexpr (kIsModern) {
      narrator_.say("the strategy selects in topic ", topic, ", after ", last, ", with a reset");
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
      throw Mismatch("no start of the counter gives a queue of " + queue.broker_name);
    }
  }

  void select_in_turn(std::size_t topic, const std::optional<std::string>& last) {
    narrator_.say("topic ", topic, " selects in turn", last ? ", after " + *last : "");
    model_.step(core::TurnSwitch{false});
    const MessageQueue queue = topics_[topic].select_one_message_queue(last.value_or(""));
    expect_equal("the chosen queue", queue, select_in_model(topic, last));
    model_.step(core::TurnSwitch{settings_.latency_switch});
  }

  void update(std::size_t broker) {
    // No two brokers get the same latency. So the shuffle, which the model can't know, never
    // decides between two of them.
    const milliseconds latency(random_.of<std::size_t>({0, 8, 548, 998, 1798, 2998, 14998}) +
                               broker);
    core::Observe event;
    event.broker = kBrokers[broker];
    event.sent = (now_ - latency).time_since_epoch() / milliseconds(1);
    event.isolation = any_bool();
    event.reachable = !kIsModern || any_bool();
    give(event);
    if (*event.reachable)
      strategy_.update_fault_item(kBrokers[broker], latency, *event.isolation, now_);
    else if constexpr (kIsModern)
      strategy_.update_fault_item(kBrokers[broker], latency, *event.isolation, false, now_);
  }

  void wait() {
    now_ += milliseconds(random_.of({-1, 1, 100, 1999, 2000, 30000, 600000}));
    give(core::SetClock{now_.time_since_epoch() / milliseconds(1)});
  }

  void remove(const std::string& broker) {
    give(core::Remove{broker});
    strategy_.latency_fault_tolerance().remove(broker);
  }

  void turn_switch() {
    settings_.latency_switch = any_below(4) > 0;
    give(core::TurnSwitch{settings_.latency_switch});
    strategy_.set_send_latency_fault_enable(settings_.latency_switch);
  }

  void pick() {
    narrator_.tell(core::Event{core::Pick{}});
    const auto picked = strategy_.latency_fault_tolerance().pick_one_at_least(now_);
    // For Modern, the shuffle alone decides among the reachable brokers.
    if (picked) model_.step(core::SupplyEntropy{{}, std::vector{*picked}});
    const core::Outcome outcome = picked ? core::Outcome{core::Picked{*picked}} : core::None{};
    expect(model_.step(core::Pick{}) == outcome,
           "the model does not pick " + picked.value_or("nothing"));
  }

  /// The call must throw. compare_states() then shows that it has changed nothing.
  void call_with_bad_argument(TopicPublishInfo<Rule>& topic, const std::string& broker) {
    const Duration bad = bad_duration(random_), good = milliseconds(20000);
    const Route route = bad_route(random_);
    auto& table = strategy_.latency_fault_tolerance();
    const auto construct = [](const FaultStrategySettings& given) { MQFaultStrategy<Rule>{given}; };
    const auto select_in = [&](TopicPublishInfo<Rule>&& other) {
      strategy_.select_one_message_queue(other, now_);
    };
    const std::vector<BadCall> calls{
        {"update_fault_item", "broker_name",
         [&] { strategy_.update_fault_item("", good, true, now_); }},
        {"update_fault_item", "current_latency",
         [&] { strategy_.update_fault_item(broker, bad, true, now_); }},
        {"update_fault_item", "now",
         [&] { strategy_.update_fault_item(broker, good, true, Time(bad)); }},
        {"update_fault_item", "not_available_duration",
         [&] { table.update_fault_item(broker, good, bad, now_); }},
        {"is_available", "now", [&] { table.is_available(broker, Time(bad)); }},
        {"pick_one_at_least", "now", [&] { table.pick_one_at_least(Time(bad)); }},
        {"compute_not_available_duration", "current_latency",
         [&] { strategy_.compute_not_available_duration(bad); }},
        {"set_route", "route", [&] { topic.set_route(route); }},
        {"TopicPublishInfo", "route", [&] { select_in({strategy_, route}); }},
        {"select_one_message_queue", "now",
         [&] { strategy_.select_one_message_queue(topic, broker, Time(bad)); }},
        {"a selection without queues", "topic", [&] { select_in({strategy_, {{broker, 0}}}); }},
        {"a selection of another strategy", "topic",
         [&] { MQFaultStrategy<Rule>({.seed = 1}).select_one_message_queue(topic, now_); }},
        {"MQFaultStrategy", "latency_max",
         [&] { construct({.latency_max = std::vector{milliseconds(1)}, .seed = 1}); }},
        {"MQFaultStrategy", "not_available_duration", [&] {
           construct({.not_available_duration = std::vector{milliseconds::max()}, .seed = 1});
         }}};
    if (fault_ == ClassFault::acts_before_it_throws)
      table.update_fault_item(broker, good, good, now_);
    expect_error(random_.of(calls), narrator_);
  }

  core::Snapshot snapshot() { return std::get<core::Snapshot>(model_.step(core::Inspect{})); }

  void compare_states() {
    core::Snapshot expected = snapshot();
    const auto& table = strategy_.latency_fault_tolerance();
    for (const std::string& broker : kBrokers) {
      const std::optional<sidestep::FaultItem> item = table.fault_item(broker);
      expect_equal("the presence of a fault item", item.has_value(),
                   expected.items.contains(broker));
      const core::ItemState& state = expected.items[broker];
      expect_equal("is_available", table.is_available(broker, now_), state.available);
      if (!item) continue;
      expect_equal("current_latency", item->current_latency.count(), state.latency);
      expect_equal("start_timestamp", item->start_timestamp.time_since_epoch() / milliseconds(1),
                   *state.until);
      expect(item->reachable == state.reachable, "`reachable` differs from the model's");
    }
    for (std::size_t topic = 0; topic < topics_.size(); ++topic) {
      core::TopicState& state = expected.topics[std::to_string(topic)];
      std::vector<core::QueueName> list;
      for (const MessageQueue& queue : topics_[topic].message_queue_list())
        list.push_back({queue.broker_name, queue.queue_id});
      expect(list == state.queues, "message_queue_list differs from the model's");
      expect_equal("send_which_queue", topics_[topic].send_which_queue(), state.cursors[0]);
    }
  }

  support::Random& random_;
  Narrator& narrator_;
  ClassFault fault_;
  int new_names_ = 0;
  std::uint32_t seed_ = any_below(1U << 31U);
  core::Settings settings_;  ///< of the model; any_settings() fills them in
  MQFaultStrategy<Rule> strategy_;
  model::Model model_;
  std::vector<TopicPublishInfo<Rule>> topics_;
  Time now_{milliseconds(100000)};
};

template <class Rule>
void make_calls(support::Random& random, const std::function<bool()>& has_next_call,
                Narrator& narrator, ClassFault fault) {
  SideBySide<Rule> both(random, narrator, fault);
  while (has_next_call()) both.step();
}

}  // namespace

void compare_classic_with_model(support::Random& random, const std::function<bool()>& has_next_call,
                                Narrator& narrator, ClassFault fault) {
  make_calls<sidestep::Classic>(random, has_next_call, narrator, fault);
}

void compare_modern_with_model(support::Random& random, const std::function<bool()>& has_next_call,
                               Narrator& narrator, ClassFault fault) {
  make_calls<sidestep::Modern>(random, has_next_call, narrator, fault);
}

}  // namespace sidestep::proptests
