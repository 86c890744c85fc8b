// <sidestep/fault_strategy.h> decides nothing itself: with every rule, random calls give what the
// model gives for the same events.
#include "fault_strategy.h"

#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>

#include <random>

#include "model/model.h"

namespace sidestep::proptests {
namespace {

using std::chrono::milliseconds;

const std::vector<std::string> kBrokers = {"d", "a", "broker with a long name", "c", "b"};

template <class T>
T any_below(T end) {
  return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange<T>(0, end));
}
bool any_bool() { return any_below(2) == 1; }
template <class T>
T any_of(std::initializer_list<T> values) {
  return std::data(values)[any_below(values.size())];
}

/// Makes each call with the public classes and with the model, and compares the results.
class SideBySide {
 public:
  explicit SideBySide(const core::Rule& rule)
      : rule_(rule), strategy_(any_settings()), model_(rule, settings_) {
    std::mt19937 random(seed_);
    core::SupplyEntropy entropy;
    for (int i = 0; i < 300; ++i)
      entropy.random_numbers.push_back(static_cast<std::int32_t>(random()));
    model_.step(entropy);
    model_.step(core::SetClock{now_.count()});
    for (std::size_t topic = 0; topic < 2; ++topic) topics_.emplace_back(strategy_, route(topic));
  }

  void step() {
    const std::size_t topic = any_below(topics_.size());
    const std::size_t broker = any_below(kBrokers.size());
    switch (any_below(12)) {
      case 0:
      case 1:
        expect_chosen(select(topic), strategy_.select_one_message_queue(topics_[topic], now_));
        break;
      case 2:
      case 3: rule_.strict() ? retry_strict(topic) : retry_java(topic, kBrokers[broker]); break;
      case 4:
      case 5: report_result(broker); break;
      case 6:
      case 7: rule_.strict() ? report_start(kBrokers[broker]) : update(broker); break;
      case 8: wait(); break;
      case 9:
        any_bool() ? topics_[topic].set_brokers(route(topic)) : remove(kBrokers[broker]);
        break;
      default:
        if (!rule_.strict()) step_java(topic, kBrokers[broker]);
    }
    compare_states();
  }

 private:
  MQFaultStrategy::Settings any_settings() {
    MQFaultStrategy::Settings given{.rule = std::string(rule_.name), .seed = seed_};
    if (rule_.strict()) {
      settings_.tolerance = any_of({1, 25, 700});
      given.tolerance = milliseconds(settings_.tolerance);
      return given;
    }
    given.send_latency_fault_enable = settings_.latency_switch = any_below(4) > 0;
    if (any_below(4) == 0) {
      settings_.latency_table = {{10, 1000}, {2000, 1}};
      given.latency_max = {milliseconds(10), milliseconds(1000)};
      given.not_available_duration = {milliseconds(2000), milliseconds(1)};
    }
    return given;
  }

  /// Gives the model a random route, and returns its brokers.
  std::vector<TopicPublishInfo::Broker> route(std::size_t topic) {
    std::vector<TopicPublishInfo::Broker> brokers;
    core::SetRoute event;
    event.topic = std::to_string(topic);
    event.route.emplace().queue_datas.emplace();
    event.route->broker_datas.emplace();
    const std::size_t certain = any_below(kBrokers.size());
    for (std::size_t b = 0; b < kBrokers.size(); ++b) {
      if (b != certain && any_bool()) continue;
      const std::int32_t queues = 1 + any_below(3);
      brokers.push_back({kBrokers[b], queues});
      event.route->queue_datas->push_back({kBrokers[b], queues, queues, 6, 0});
      event.route->broker_datas->emplace_back().broker_name = kBrokers[b];
      event.route->broker_datas->back().broker_addrs.emplace()[0] = "address";
    }
    model_.step(event);
    return brokers;
  }

  /// No two brokers get the same latency. So the shuffle, which the model can't know, never
  /// decides between two of them.
  static milliseconds any_latency(std::size_t broker) {
    return milliseconds(any_of<std::size_t>({0, 8, 548, 998, 1798, 2998, 14998}) + broker);
  }

  static core::Select select(std::size_t topic) {
    core::Select event;
    event.topic = std::to_string(topic);
    return event;
  }

  core::Observe observe(const std::string& broker, milliseconds latency) const {
    core::Observe event;
    event.broker = broker;
    event.sent = (now_ - latency).count();
    return event;
  }

  void expect_chosen(const core::Select& event, const MessageQueue& queue) {
    const core::QueueName expected = std::get<core::Chosen>(model_.step(event)).queue;
    RC_ASSERT(queue.broker_name == expected.broker);
    RC_ASSERT(queue.queue_id == expected.id);
  }

  bool has_passes() const { return rule_.selection->choices.fallback == core::Fallback::tiers; }

  void retry_java(std::size_t topic, const std::string& last) {
    core::Select event = select(topic);
    event.last = last;
    event.reset = has_passes() && any_bool();
    expect_chosen(event, event.reset
                             ? strategy_.select_one_message_queue(topics_[topic], last, true, now_)
                             : strategy_.select_one_message_queue(topics_[topic], last, now_));
  }

  void retry_strict(std::size_t topic) {
    core::Select event = select(topic);
    for (int left = any_below(5); left > 0; --left)
      event.tried.push_back(kBrokers[any_below(kBrokers.size())]);
    expect_chosen(event, strategy_.select_for_retry(topics_[topic], event.tried, now_));
  }

  void report_start(const std::string& broker) {
    core::Observe event = observe(broker, {});
    event.what = ObservationKind::handed_off;
    model_.step(event);
    strategy_.report_start(broker, now_);
  }

  void report_result(std::size_t broker) {
    core::Observe event = observe(kBrokers[broker], any_latency(broker));
    const int kinds = static_cast<int>(ObservationKind::handed_off);
    if (any_bool()) event.what = static_cast<ObservationKind>(any_below(kinds));
    if (event.what == ObservationKind::answer) event.code = any_of({0, 0, 0, 10});
    if (event.what == ObservationKind::broker_error) event.code = any_of({1, 2, 14, 17, 1500});
    model_.step(event);
    strategy_.report_result(kBrokers[broker], event.what, milliseconds(event.sent), now_,
                            event.code);
  }

  void update(std::size_t broker) {
    const milliseconds latency = any_latency(broker);
    core::Observe event = observe(kBrokers[broker], latency);
    event.isolation = any_bool();
    event.reachable = !has_passes() || any_bool();
    model_.step(event);
    if (*event.reachable)
      strategy_.update_fault_item(kBrokers[broker], latency, *event.isolation, now_);
    else
      strategy_.update_fault_item(kBrokers[broker], latency, *event.isolation, false, now_);
  }

  void wait() {
    now_ += milliseconds(any_of({-1, 1, 100, 1999, 2000, 30000, 600000}));
    model_.step(core::SetClock{now_.count()});
  }

  void remove(const std::string& broker) {
    model_.step(core::Remove{broker});
    strategy_.latency_fault_tolerance().remove(broker);
  }

  void step_java(std::size_t topic, const std::string& broker) {
    switch (any_below(3)) {
      case 0: return pick();
      case 1: return select_in_turn(topic, broker);
      default:
        settings_.latency_switch = any_below(4) > 0;
        model_.step(core::TurnSwitch{settings_.latency_switch});
        strategy_.set_send_latency_fault_enable(settings_.latency_switch);
    }
  }

  void pick() {
    const auto picked = strategy_.latency_fault_tolerance().pick_one_at_least(now_);
    // From 5.1.4 the shuffle alone decides among the reachable brokers.
    if (picked) model_.step(core::SupplyEntropy{{}, std::vector{*picked}});
    const core::Outcome outcome = picked ? core::Outcome{core::Picked{*picked}} : core::None{};
    const bool is_same = model_.step(core::Pick{}) == outcome;
    RC_ASSERT(is_same);
  }

  void select_in_turn(std::size_t topic, const std::string& broker) {
    core::Select event = select(topic);
    if (any_bool()) event.last = broker;
    model_.step(core::TurnSwitch{false});
    expect_chosen(event, event.last ? topics_[topic].select_one_message_queue(broker)
                                    : topics_[topic].select_one_message_queue());
    model_.step(core::TurnSwitch{settings_.latency_switch});
  }

  void compare_states() {
    auto snapshot = std::get<core::Snapshot>(model_.step(core::Inspect{}));
    for (const std::string& broker : kBrokers) {
      const bool is_available = strategy_.latency_fault_tolerance().is_available(broker, now_);
      RC_ASSERT(is_available == snapshot.items[broker].available);
    }
    for (std::size_t topic = 0; topic < topics_.size(); ++topic) {
      std::vector<core::QueueName> list;
      for (const MessageQueue& queue : topics_[topic].message_queue_list())
        list.push_back({queue.broker_name, queue.queue_id});
      RC_ASSERT(list == snapshot.topics[std::to_string(topic)].queues);
    }
  }

  const core::Rule& rule_;
  std::uint32_t seed_ = any_below(1U << 31U);
  core::Settings settings_;  ///< of the model; any_settings() fills them in
  MQFaultStrategy strategy_;
  model::Model model_;
  std::vector<TopicPublishInfo> topics_;
  milliseconds now_{100000};
};

void check_random_calls(const core::Rule& rule) {
  RC_LOG() << "rule " << rule.name << "\n";
  SideBySide both(rule);
  for (int left = any_below(100); left > 0; --left) both.step();
}

RC_GTEST_PROP(FaultStrategy, equals_the_model_with_classic, ()) {
  check_random_calls(*core::find_rule("classic"));
}

RC_GTEST_PROP(FaultStrategy, equals_the_model_with_strict, ()) {
  check_random_calls(*core::find_rule("strict"));
}

RC_GTEST_PROP(FaultStrategy, equals_the_model_with_every_row, ()) {
  for (const core::SelectionRow& row : core::selection_rows())
    check_random_calls(*core::find_rule(row.name));
}

// A release also has a row of the send loop, which decides what report_result() does.
RC_GTEST_PROP(FaultStrategy, equals_the_model_with_any_release, ()) {
  const std::vector<std::string_view> releases = core::published_releases();
  check_random_calls(*core::find_rule(releases[any_below(releases.size())]));
}

}  // namespace
}  // namespace sidestep::proptests
