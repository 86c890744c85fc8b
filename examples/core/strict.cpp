#include <sidestep/fault_strategy.h>

#include <iostream>

using namespace std::chrono_literals;
using sidestep::ObservationKind;

int main() {
  sidestep::MQFaultStrategy strategy({.rule = "strict", .seed = 6});
  sidestep::TopicPublishInfo orders(strategy, {{"broker-a", 2}, {"broker-b", 2}});
  std::chrono::milliseconds now = 0ms;
  for (int message = 1; message <= 4; ++message) {
    std::cout << "message " << message << ":";
    std::vector<std::string> tried;
    for (bool stored = false; !stored && tried.size() < 3;) {
      const sidestep::MessageQueue queue = strategy.select_for_retry(orders, tried, now);
      const std::chrono::milliseconds started = now;
      strategy.report_start(queue.broker_name, started);
      stored = queue.broker_name != "broker-a";  // your send goes here; broker-a is down
      now += 5ms;
      const auto what = stored ? ObservationKind::answer : ObservationKind::connect_refused;
      strategy.report_result(queue.broker_name, what, started, now);
      tried.push_back(queue.broker_name);
      std::cout << " " << queue.broker_name;
    }
    std::cout << "\n";
  }
}
