#include <sidestep/fault_strategy.h>

#include <iostream>

using namespace std::chrono_literals;

int main() {
  sidestep::MQFaultStrategy strategy({.send_latency_fault_enable = true, .seed = 10});
  sidestep::TopicPublishInfo orders(strategy, {{"broker-a", 2}, {"broker-b", 2}});
  for (const std::chrono::milliseconds now : {0ms, 29999ms, 30000ms}) {
    std::cout << "at " << now.count() << " ms:";
    for (int i = 0; i < 4; ++i) {
      const sidestep::MessageQueue queue = strategy.select_one_message_queue(orders, now);
      std::cout << " " << queue.broker_name << "/" << queue.queue_id;
    }
    std::cout << "\n";
    if (now == 0ms) strategy.update_fault_item("broker-a", 600ms, /*isolation=*/false, now);
  }
}
