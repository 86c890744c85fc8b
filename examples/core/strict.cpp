#include <sidestep/strict.h>

#include <iostream>
#include <thread>

using sidestep::AttemptOutcome;
const auto now = std::chrono::steady_clock::now;

struct Result {
  AttemptOutcome what;
  int code = 0;
};

// Your transport goes here. It returns by the deadline, with `timed_out` if no response has come.
// This one finds broker-a down.
Result send_to(const sidestep::MessageQueue& queue, sidestep::Time /*deadline*/) {
  if (queue.broker_name == "broker-a") return {AttemptOutcome::connect_refused};
  return {AttemptOutcome::response};
}

int main() {
  sidestep::strict::Strategy strategy;
  strategy.set_route("orders", {{"broker-a", 2}, {"broker-b", 2}});
  strategy.set_cursor("orders", 0);  // for the same output in each run
  for (int message = 1; message <= 4; ++message) {
    std::cout << "message " << message << ":";
    sidestep::strict::Send send(strategy, "orders");
    sidestep::Step step = send.start(now());
    while (!step.end) {
      if (step.queue) {
        std::cout << " " << *step.queue;
        try {
          const Result result = send_to(*step.queue, step.deadline);
          step = send.report(step.attempt, result.what, result.code, now());
        } catch (...) {
          send.cancel(now());  // records how long the broker has kept you waiting
          throw;
        }
      } else {
        std::this_thread::sleep_until(step.deadline);  // the back-off before the next attempt
        step = send.timer(now());
      }
    }
    std::cout << (step.stored() ? " stored\n" : " failed\n");
  }
}
