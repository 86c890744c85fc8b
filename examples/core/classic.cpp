#include <sidestep/fault_strategy.h>

#include <iostream>

using namespace std::chrono_literals;
using sidestep::Time;

int main() {
  sidestep::MQFaultStrategy<sidestep::Classic> strategy({.send_latency_fault_enable = true});
  sidestep::TopicPublishInfo orders(strategy, {{"broker-a", 2}, {"broker-b", 2}});
  orders.set_send_which_queue(3);  // for the same output in each run
  for (const std::chrono::milliseconds now : {0ms, 29999ms, 30000ms}) {
    std::cout << "at " << now.count() << " ms:";
    for (int i = 0; i < 4; ++i)
      std::cout << " " << strategy.select_one_message_queue(orders, Time(now));
    std::cout << "\n";
    if (now == 0ms) strategy.update_fault_item("broker-a", 600ms, /*isolation=*/false, Time(now));
  }
}
