#include <rapidcheck.h>
#include <sidestep/fault_strategy.h>

#include <algorithm>

template <class Rule>
void check_invariant() {
  const unsigned seed = *rc::gen::inRange(0U, 100U);
  sidestep::MQFaultStrategy<Rule> strategy({.send_latency_fault_enable = true, .seed = seed});
  sidestep::TopicPublishInfo topic(strategy, {{"a", 4}, {"b", 2}, {"c", 1}});
  sidestep::Time now{};
  const auto is_isolated = [&](const sidestep::MessageQueue& queue) {
    return !strategy.latency_fault_tolerance().is_available(queue.broker_name, now);
  };
  for (const int ms : *rc::gen::container<std::vector<int>>(rc::gen::inRange(0, 3000))) {
    // Look before the selection, because it may change the list and the table.
    std::vector<sidestep::MessageQueue> available = topic.message_queue_list();
    std::erase_if(available, is_isolated);
    const sidestep::MessageQueue queue = strategy.select_one_message_queue(topic, now);
    RC_ASSERT(available.empty() || std::ranges::count(available, queue) > 0);

    const std::chrono::milliseconds latency(ms);
    now += latency;
    strategy.update_fault_item(queue.broker_name, latency, /*isolation=*/false, now);
  }
}

int main() {
  const bool classic = rc::check("classic: a first attempt avoids isolated brokers",
                                 check_invariant<sidestep::Classic>);
  const bool modern = rc::check("modern: a first attempt avoids isolated brokers",
                                check_invariant<sidestep::Modern>);
  return classic && modern ? 0 : 1;
}
