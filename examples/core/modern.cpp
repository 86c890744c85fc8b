#include <sidestep/fault_strategy.h>

#include <iostream>

const auto now = std::chrono::steady_clock::now;

// Your transport goes here. This one finds broker-a down.
bool send_to(const sidestep::MessageQueue& queue) { return queue.broker_name != "broker-a"; }

int main() {
  sidestep::MQFaultStrategy<sidestep::Modern> strategy({.send_latency_fault_enable = true});
  sidestep::TopicPublishInfo orders(strategy, {{"broker-a", 2}, {"broker-b", 2}});
  orders.set_send_which_queue(3);  // for the same output in each run
  for (int message = 1; message <= 4; ++message) {
    std::cout << "message " << message << ":";
    std::string last_broker;  // empty for the first attempt
    for (int attempt = 0; attempt < 3; ++attempt) {
      const sidestep::Time start = now();
      const auto queue = strategy.select_one_message_queue(orders, last_broker, start);
      std::cout << " " << queue;
      const bool stored = send_to(queue);
      strategy.update_fault_item(queue.broker_name, now() - start, /*isolation=*/!stored,
                                 /*reachable=*/stored, now());
      if (stored) break;
      last_broker = queue.broker_name;
    }
    std::cout << "\n";
  }
}
