// Makes calls with the classes of <sidestep/fault_strategy.h>, and compares their state with the
// model's. The state machine and the fuzzer share this.
#pragma once

#include "fault_strategy.h"
#include "proptests/model/calls.h"

namespace sidestep::proptests {

template <class Rule>
class Classes {
 public:
  static constexpr bool kIsModern = std::same_as<Rule, Modern>;
  static constexpr model::Behaviour kBehaviour = kIsModern ? model::modern : model::classic;

  /// Each thread's whichItemWorst starts at `first_number`.
  explicit Classes(std::int32_t first_number) : number_(first_number) {
    for (const Thread& thread : threads_) table_.pick_one_at_least(now_, thread.key);
    while (topics_.size() < kTopics) topics_.emplace_back(strategy_, Route{});
  }

  /// Returns the result as text.
  std::string apply(const Call& call) {
    number_ = call.number;
    TopicPublishInfo<Rule>& topic = topics_[call.topic];
    Thread& thread = threads_[call.thread];
    switch (call.kind) {
      case Call::wait: now_ += Ms(call.time); break;
      case Call::set_route: topic.set_route(call.route); break;
      case Call::set_counter: topic.set_send_which_queue(call.number, thread.key); break;
      case Call::set_switch: strategy_.set_send_latency_fault_enable(call.on); break;
      case Call::set_tables: set_tables(call.table); break;
      case Call::update: update(call); break;
      case Call::remove: table_.remove(call.broker); break;
      case Call::pick: return table_.pick_one_at_least(now_, thread.key).value_or("none");
      case Call::select: return text(select(topic, call, thread.key));
      case Call::select_in_turn: return text(topic.select_one_message_queue(call.last, thread.key));
      case Call::start_send:
        thread.attempts = 0;
        thread.send.emplace(strategy_, topic, options_of(call), thread.key);
        return thread.take(thread.send->start(now_));
      case Call::report:
        return thread.take(thread.send->report(thread.attempts, call.what, call.code, now_));
      case Call::timer: return thread.take(thread.send->timer(now_));
      case Call::bad_argument: call_with_bad_argument(topic, thread, call.broker); break;
    }
    return "";
  }

  /// Throws Mismatch unless fault items, queue lists and counters are those of the model.
  void expect_state_of(const ModelProducer& model) const {
    for (const std::string& broker : kBrokers) {
      expect_equal(table_.fault_item(broker).has_value(), model.strategy.items.contains(broker),
                   "having an item of ", broker);
      expect_equal(table_.is_available(broker, now_), model.strategy.is_available(broker),
                   "is_available of ", broker);
    }
    for (const auto& [broker, expected] : model.strategy.items) {
      const FaultItem item = table_.fault_item(broker).value();
      expect_equal(item.current_latency.count(), expected.latency, "the latency of ", broker);
      expect_equal(detail::millis(item.start_timestamp), expected.until,
                   "the end of the isolation of ", broker);
      expect_equal(item.reachable, expected.reachable, "`reachable` of ", broker);
    }
    for (std::size_t t = 0; t < kTopics; ++t) {
      const model::Topic& expected = model.versions[model.current[t]];
      std::vector<model::Queue> list;
      for (const auto& [broker, id] : topics_[t].message_queue_list()) list.push_back({broker, id});
      if (list != expected.queues) throw Mismatch(text("topic ", t, " has another queue list"));
      for (const auto& [thread, counter] : expected.send_which_queue) {
        const ThreadKey& key = threads_[static_cast<std::size_t>(thread)].key;
        if (counter)
          expect_equal(topics_[t].send_which_queue(key), *counter, "the counter of thread ",
                       thread);
      }
    }
  }

 private:
  using Ms = std::chrono::milliseconds;

  struct Thread {
    ThreadKey key;
    std::optional<Send<Rule>> send;
    std::int32_t attempts = 0;

    std::string take(const Step& step) {
      if (step.queue) attempts = step.attempt;
      return describe(step);
    }
  };

  static SendOptions options_of(const Call& call) {
    const model::SendOptions& given = call.options;
    SendOptions options{.timeout = Ms(given.timeout),
                        .retries = given.retries,
                        .blocking = call.blocking,
                        .attempt_timeout = Ms(given.attempt_timeout.value_or(0)),
                        .oneway = given.oneway,
                        .retry_not_ok = given.retry_not_ok};
    if (given.queue) options.queue = {given.queue->broker, given.queue->id};
    return options;
  }

  void set_tables(const model::LatencyTable& table) {
    std::vector<Ms> latencies, durations;
    for (const auto& [latency, duration] : table) {
      latencies.emplace_back(latency);
      durations.emplace_back(duration);
    }
    strategy_.set_latency_tables(latencies, durations);
  }

  void update(const Call& call) {
    if (call.reachable)
      strategy_.update_fault_item(call.broker, Ms(call.time), call.failed, now_);
    else if constexpr (kIsModern)
      strategy_.update_fault_item(call.broker, Ms(call.time), call.failed, false, now_);
  }

  MessageQueue select(TopicPublishInfo<Rule>& topic, const Call& call, const ThreadKey& key) {
    if constexpr (kIsModern)
      if (call.reset) return strategy_.select_one_message_queue(topic, call.last, true, now_, key);
    return call.last.empty() ? strategy_.select_one_message_queue(topic, now_, key)
                             : strategy_.select_one_message_queue(topic, call.last, now_, key);
  }

  /// The call must throw. expect_state_of() then shows that it has changed nothing.
  void call_with_bad_argument(TopicPublishInfo<Rule>& topic, Thread& thread,
                              const std::string& broker) {
    support::SeededRandom random(static_cast<std::uint32_t>(number_), 0);
    const Duration bad = bad_duration(random), good = Ms(20000);
    const Duration bad_latency = bad == Duration(-1) ? bad - std::chrono::years(100) : bad;
    const auto select_in = [&](const Route& route) {
      TopicPublishInfo other(strategy_, route);
      strategy_.select_one_message_queue(other, now_);
    };
    std::vector<BadCall> calls = bad_calls_of_sends(
        [&](const SendOptions& options) { return Send(strategy_, topic, options, thread.key); },
        thread.send ? &*thread.send : nullptr, thread.attempts, now_, bad);
    calls.insert(
        calls.end(),
        {{"update", "broker_name", [&] { strategy_.update_fault_item("", good, true, now_); }},
         {"update", "current_latency",
          [&] { strategy_.update_fault_item(broker, bad_latency, true, now_); }},
         {"update", "now", [&] { strategy_.update_fault_item(broker, good, true, Time(bad)); }},
         {"update", "not_available_duration",
          [&] { table_.update_fault_item(broker, good, bad, now_); }},
         {"is_available", "now", [&] { table_.is_available(broker, Time(bad)); }},
         {"pick_one_at_least", "now", [&] { table_.pick_one_at_least(Time(bad), thread.key); }},
         {"compute_not_available_duration", "current_latency",
          [&] { strategy_.compute_not_available_duration(bad_latency); }},
         {"set_route", "route", [&] { topic.set_route(bad_route(random)); }},
         {"TopicPublishInfo", "route", [&] { select_in(bad_route(random)); }},
         {"a selection", "now",
          [&] { strategy_.select_one_message_queue(topic, Time(bad), thread.key); }},
         {"a selection without queues", "topic", [&] { select_in({}); }},
         {"a selection of another strategy", "topic",
          [&] { MQFaultStrategy<Rule>({.seed = 1}).select_one_message_queue(topic, now_); }},
         {"set_latency_tables", "latency_max", [&] { strategy_.set_latency_tables({Ms(1)}, {}); }},
         {"set_latency_tables", "not_available_duration",
          [&] { strategy_.set_latency_tables({Ms(1)}, {Ms::max()}); }}});
    expect_error(random.of(calls));
  }

  std::int32_t number_;
  MQFaultStrategy<Rule> strategy_{{.send_latency_fault_enable = true,
                                   .random = [this] { return number_; },
                                   .tie_breaker = tie_breaker_of}};
  LatencyFaultTolerance<Rule>& table_ = strategy_.latency_fault_tolerance();
  std::vector<TopicPublishInfo<Rule>> topics_;
  std::array<Thread, kThreads> threads_;
  Time now_{};
};

}  // namespace sidestep::proptests
