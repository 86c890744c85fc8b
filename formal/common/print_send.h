// Runs a random send of classic_send.h or modern_send.h, and prints its calls for compare.ml.
#pragma once

#include <random>

#include "core/java_send.h"
#include "print.h"

namespace sidestep::core::recording {

/// `random_number`: the first argument of next_attempt(), if the rule has one.
void print_send(auto send, Millis now, std::mt19937_64& random, auto... random_number) {
  send.progress.begin_timestamp_first = now;
  send.progress.retry_times_when_send_failed = static_cast<std::int32_t>(random() % 4);
  send.progress.retry_another_broker_when_not_store_ok = random() % 2 == 0;
  send.progress.oneway = random() % 8 == 0;
  while (true) {
    std::cout << "next_attempt";
    print_struct(send, random_number..., now);
    const bool goes_on = send.next_attempt(random_number..., now);
    print_struct(goes_on, send);
    std::cout << '\n';
    if (!goes_on) return;

    const std::int32_t codes[] = {0, 1, 2, 10, 13, 14, 16, 17, 204, 205, 1500};
    const std::int32_t code = codes[random() % std::size(codes)];
    const auto kinds = static_cast<std::uint64_t>(AttemptOutcome::written) + 1;
    const auto what = static_cast<AttemptOutcome>(random() % kinds);
    now += 1000 * static_cast<Millis>(random() % 4);

    java::SendLoop to_named_queue = send.progress;
    std::cout << "end_only_attempt";
    print_struct(to_named_queue, what, code);
    to_named_queue.end_only_attempt(what, code);
    print(to_named_queue);

    std::cout << "\nreport";
    print_struct(send, what, code, now);
    send.report(what, code, now);
    print(send);
    std::cout << '\n';
  }
}

}  // namespace sidestep::core::recording
