// The classes of <sidestep/fault_strategy.h> as the system under test of the state machine.
#pragma once

#include "proptests/model/model_producer.h"
#include "sidestep/send.h"

namespace sidestep::proptests {

template <class Rule>
struct Classes {
  static constexpr model::Behaviour kBehaviour =
      std::same_as<Rule, Modern> ? model::modern : model::classic;

  struct Thread {
    ThreadKey key;
    std::optional<Send<Rule>> send;
    std::int32_t attempts = 0;

    std::string take(const Step& step) {
      if (step.queue) attempts = step.attempt;
      return describe(step);
    }
  };

  /// Each thread's whichItemWorst starts at `first_number`.
  explicit Classes(std::int32_t first_number) : caller{.number = first_number} {
    for (const Thread& one : threads) table.pick_one_at_least(now, one.key);
    while (topics.size() < kTopics) topics.emplace_back(strategy, Route{});
  }

  // Those of the caller.
  TopicPublishInfo<Rule>& topic() { return topics[caller.topic]; }
  Thread& thread() { return threads[caller.thread]; }
  const ThreadKey& key() { return thread().key; }

  /// Throws Mismatch unless fault items, queue lists and counters are those of the model.
  void expect_state_of(const ModelProducer& model) const {
    for (const std::string& broker : kBrokers) {
      expect_equal(table.fault_item(broker).has_value(), model.strategy.items.contains(broker),
                   "having an item of ", broker);
      expect_equal(table.is_available(broker, now), model.strategy.is_available(broker),
                   "is_available of ", broker);
    }
    for (const auto& [broker, expected] : model.strategy.items) {
      const FaultItem item = table.fault_item(broker).value();
      expect_equal(item.current_latency.count(), expected.latency, "the latency of ", broker);
      expect_equal(detail::millis(item.start_timestamp), expected.until,
                   "the end of the isolation of ", broker);
      expect_equal(item.reachable, expected.reachable, "`reachable` of ", broker);
    }
    for (std::size_t t = 0; t < kTopics; ++t) {
      const model::Topic& expected = model.versions[model.current[t]];
      std::vector<model::Queue> list;
      for (const auto& [broker, id] : topics[t].message_queue_list()) list.push_back({broker, id});
      if (list != expected.queues) throw Mismatch(text("topic ", t, " has another queue list"));
      for (const auto& [number, counter] : expected.send_which_queue) {
        const ThreadKey& owner = threads[static_cast<std::size_t>(number)].key;
        if (counter)
          expect_equal(topics[t].send_which_queue(owner), *counter, "the counter of thread ",
                       number);
      }
    }
  }

  /// Makes one of these calls, which must throw. The caller's random number decides which.
  void call_with_bad_argument() {
    using Ms = std::chrono::milliseconds;
    support::SeededRandom random(static_cast<std::uint32_t>(caller.number), 0);
    const std::string& broker = random.of(kBrokers);
    const Duration bad = bad_duration(random);
    const Duration good = Ms(20000);
    const Duration bad_latency = bad == Duration(-1) ? bad - std::chrono::years(100) : bad;
    const auto select_in = [&](const Route& route) {
      TopicPublishInfo other(strategy, route);
      strategy.select_one_message_queue(other, now);
    };
    std::vector<BadCall> calls = bad_calls_of_sends(
        [&](const SendParameters& options) { return Send(strategy, topic(), options, key()); },
        thread().send ? &*thread().send : nullptr, thread().attempts, now, bad);
    calls.insert(
        calls.end(),
        {{"update", "broker_name",
          [&] { strategy.update_fault_item("", good, /*isolation=*/true, now); }},
         {"update", "current_latency",
          [&] { strategy.update_fault_item(broker, bad_latency, /*isolation=*/true, now); }},
         {"update", "now",
          [&] { strategy.update_fault_item(broker, good, /*isolation=*/true, Time(bad)); }},
         {"update", "not_available_duration",
          [&] { table.update_fault_item(broker, good, bad, now); }},
         {"is_available", "now", [&] { table.is_available(broker, Time(bad)); }},
         {"pick_one_at_least", "now", [&] { table.pick_one_at_least(Time(bad), key()); }},
         {"compute_not_available_duration", "current_latency",
          [&] { strategy.compute_not_available_duration(bad_latency); }},
         {"set_route", "route", [&] { topic().set_route(bad_route(random)); }},
         {"TopicPublishInfo", "route", [&] { select_in(bad_route(random)); }},
         {"a selection", "now",
          [&] { strategy.select_one_message_queue(topic(), Time(bad), key()); }},
         {"a selection without queues", "topic", [&] { select_in({}); }},
         {"a selection of another strategy", "topic",
          [&] { MQFaultStrategy<Rule>({.seed = 1}).select_one_message_queue(topic(), now); }},
         {"set_latency_tables", "latency_max", [&] { strategy.set_latency_tables({Ms(1)}, {}); }},
         {"set_latency_tables", "not_available_duration",
          [&] { strategy.set_latency_tables({Ms(1)}, {Ms::max()}); }}});
    expect_error(random.of(calls));
  }

  Caller caller;
  MQFaultStrategy<Rule> strategy{{.send_latency_fault_enable = true,
                                  .random = [this] { return caller.number; },
                                  .tie_breaker = tie_breaker_of}};
  LatencyFaultTolerance<Rule>& table = strategy.latency_fault_tolerance();
  std::vector<TopicPublishInfo<Rule>> topics;
  std::array<QueueList, kTopics> lists{};  ///< by topic: the caller's own copy
  std::array<Thread, kThreads> threads;
  Time now{};
};

}  // namespace sidestep::proptests
