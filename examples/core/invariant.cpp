#include <rapidcheck.h>
#include <sidestep/fault_strategy.h>

#include <algorithm>

using std::chrono::milliseconds;

void check_invariant(const sidestep::MQFaultStrategy::Settings& settings) {
  sidestep::MQFaultStrategy strategy(settings);
  sidestep::TopicPublishInfo topic(strategy, {{"a", 4}, {"b", 2}, {"c", 1}});
  const sidestep::LatencyFaultTolerance table = strategy.latency_fault_tolerance();
  milliseconds now(0);
  const auto is_available = [&](const sidestep::MessageQueue& queue) {
    return table.is_available(queue.broker_name, now);
  };
  for (const int latency : *rc::gen::container<std::vector<int>>(rc::gen::inRange(0, 3000))) {
    // Look before the selection, because it may change the list and the table.
    std::vector<sidestep::MessageQueue> available = topic.message_queue_list();
    std::erase_if(available, [&](const auto& queue) { return !is_available(queue); });
    const sidestep::MessageQueue queue = strategy.select_one_message_queue(topic, now);
    RC_ASSERT(available.empty() || std::ranges::count(available, queue) > 0);

    const milliseconds started = std::exchange(now, now + milliseconds(latency));
    strategy.report_result(queue.broker_name, sidestep::ObservationKind::answer, started, now);
  }
}

int main() {
  const bool classic = rc::check("classic: a first attempt avoids isolated brokers", [] {
    check_invariant({.send_latency_fault_enable = true, .seed = *rc::gen::inRange(0U, 100U)});
  });
  const bool strict = rc::check("strict: a first attempt avoids isolated brokers", [] {
    check_invariant({.rule = "strict", .seed = *rc::gen::inRange(0U, 100U)});
  });
  return classic && strict ? 0 : 1;
}
