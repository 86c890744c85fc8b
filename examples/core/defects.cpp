// Three cases in which the classic algorithm takes an isolated broker, although another is
// available.
#include <sidestep/fault_strategy.h>

#include <iostream>

using namespace std::chrono_literals;
constexpr sidestep::Time now{};

void retry_and_overwrite() {
  sidestep::MQFaultStrategy<sidestep::Classic> strategy({.send_latency_fault_enable = true});
  sidestep::TopicPublishInfo topic(strategy, {{"a", 1}, {"b", 1}});
  strategy.update_fault_item("a", 10ms, /*isolation=*/true, now);
  topic.set_send_which_queue(1);
  std::cout << "retry: " << strategy.select_one_message_queue(topic, "a", now) << "\n";

  int to_a = 0;
  for (int i = 0; i < 100; ++i)
    to_a += strategy.select_one_message_queue(topic, now).broker_name == "a" ? 1 : 0;
  std::cout << "first attempts at a: " << to_a << " of 100\n";
}

void overflow() {
  sidestep::MQFaultStrategy<sidestep::Classic> strategy({.send_latency_fault_enable = true});
  sidestep::TopicPublishInfo topic(strategy, {{"a", 2}, {"b", 1}});
  strategy.update_fault_item("a", 10ms, /*isolation=*/true, now);
  topic.set_send_which_queue(2147483646);
  std::cout << "at the overflow: " << strategy.select_one_message_queue(topic, now) << "\n";
}

int main() {
  retry_and_overwrite();
  overflow();
}
