// The retry loop of sendDefaultImpl in the Java client 4.2.0, for synchronous and oneway sends.
// Spec: spec/send.md. Proofs: formal/classic. The caller does the I/O:
//
//   while (send.next_attempt(now())) {
//     const auto [what, code] = send_kernel_impl(send.progress.mq, send.progress.attempt_timeout);
//     send.report(what, code, now());
//   }
#pragma once

#include "classic.h"
#include "java_send.h"

namespace sidestep::core::classic {

struct Send {
  MQFaultStrategy strategy;  ///< points to the shared fault table, and has this thread's counters
  java::SendLoop progress;

  /// Selects the queue for an attempt. False: the send is over, and `progress` has its result.
  constexpr bool next_attempt(Millis now) {
    if (progress.is_over()) return false;
    const std::int32_t pos = strategy.select_one_message_queue(progress.mq.broker, now);
    // [SL-21] Defect: each attempt gets the whole timeout, so a send can take several timeouts.
    progress.begin_attempt(strategy.tp_info.message_queue_list[pos], progress.timeout, now);
    return true;
  }

  /// [SL-50] Call it once after each attempt. `code`: the store status or the response code.
  constexpr void report(AttemptOutcome what, std::int32_t code, Millis now) {
    if (!java::is_uncaught(what)) {
      // Defect: a failure isolates the broker even if the message or the client has caused it.
      strategy.update_fault_item(progress.mq.broker, now - progress.begin_timestamp_prev,
                                 java::is_failure(what), now);
    }
    // Defect: a busy broker's code 2 is not retried.
    progress.end_attempt(what, code, java::is_always_retried(code));
  }
};

}  // namespace sidestep::core::classic
