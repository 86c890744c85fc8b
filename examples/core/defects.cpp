// Three cases in which the classic algorithm takes an isolated broker, although another is
// available.
#include <sidestep/core/classic.h>
#include <sidestep/fault_strategy.h>

#include <iostream>

using namespace std::chrono_literals;

void retry_and_overwrite() {
  sidestep::MQFaultStrategy strategy({.send_latency_fault_enable = true});
  sidestep::TopicPublishInfo topic(strategy, {{"a", 1}, {"b", 1}});
  strategy.update_fault_item("a", 10ms, /*isolation=*/true, 0ms);
  for (int i = 0; i < 2; ++i)
    std::cout << "retry: " << strategy.select_one_message_queue(topic, "a", 0ms).broker_name
              << "\n";

  int to_a = 0;
  for (int i = 0; i < 100; ++i)
    to_a += strategy.select_one_message_queue(topic, 0ms).broker_name == "a" ? 1 : 0;
  std::cout << "first attempts at a: " << to_a << " of 100\n";
}

void overflow() {
  using namespace sidestep::core;
  classic::FaultItem items[2];
  const std::uint32_t lots[] = {0, 1};
  Queue list[] = {{0, 0}, {0, 1}, {1, 0}};
  const std::int32_t write_queue_nums[] = {2, 1};
  classic::MQFaultStrategy strategy{.latency_fault_tolerance = {items, lots, 2, {0}},
                                    .tp_info = {list, 3, write_queue_nums, {classic::kIntMax - 1}},
                                    .send_latency_fault_enable = true};
  strategy.update_fault_item(0, 10, true, 0);
  const Queue queue = list[strategy.select_one_message_queue(kNoBroker, 0)];
  std::cout << "at the overflow: broker " << queue.broker << "\n";
}

int main() {
  retry_and_overwrite();
  overflow();
}
