#include <sidestep/send.h>

#include <iostream>

using sidestep::AttemptOutcome;
const auto now = std::chrono::steady_clock::now;

// Your transport goes here, and returns by the deadline. This one finds broker-a down.
AttemptOutcome send_to(const sidestep::MessageQueue& queue, sidestep::Time /*deadline*/) {
  if (queue.broker_name == "broker-a") return AttemptOutcome::connect_refused;
  return AttemptOutcome::response;
}

int main() {
  // The seed gives the same output in each run. Any number of threads may share these two objects.
  sidestep::MQFaultStrategy<sidestep::Modern> strategy(
      {.send_latency_fault_enable = true, .seed = 1});
  sidestep::TopicPublishInfo orders(strategy, {{"broker-a", 2}, {"broker-b", 2}});
  for (int message = 1; message <= 4; ++message) {
    std::cout << "message " << message << ":";
    sidestep::Send send(strategy, orders);
    sidestep::Step step = send.start(now());
    while (!step.end) {
      std::cout << " " << *step.queue;
      const AttemptOutcome what = send_to(*step.queue, step.deadline);
      step = send.report(step.attempt, what, /*code=*/0, now());
    }
    std::cout << (step.stored() ? " stored\n" : " failed\n");
  }
}
