// The retry loop of sendDefaultImpl in the Java client 5.5.1, for synchronous and oneway sends.
// Spec: spec/send.md. Proofs: formal/modern. The caller does the I/O:
//
//   while (send.next_attempt(random(), now())) {
//     const auto [what, code] = send_kernel_impl(send.progress.mq, send.progress.attempt_timeout);
//     send.report(what, code, now());
//   }
#pragma once

#include "java_send.h"
#include "modern.h"

namespace sidestep::core::modern {

/// [SL-31] Java: retryResponseCodes.
constexpr bool is_retry_response_code(std::int32_t code) {
  return java::is_always_retried(code) || code == kSystemBusy || code == kGoAway;
}

struct Send {
  MQFaultStrategy strategy;  ///< points to the shared fault table, and has this thread's counter
  java::SendLoop progress;
  Millis send_msg_max_timeout_per_request = -1;  ///< in ms; negative: no cap

  /// Selects the queue for an attempt. False: the send is over, and `progress` has its result.
  /// [SL-28] Only a retry reads `random_number`, which may be any int.
  constexpr bool next_attempt(std::int32_t random_number, Millis now) {
    if (progress.is_over()) return false;
    const bool reset_index = progress.times > 0;
    const std::int32_t pos =
        strategy.select_one_message_queue(progress.mq.broker, reset_index, random_number, now);

    // [SL-21] Defect: an attempt gets all the remaining time, so a hung broker leaves none to
    // retry.
    Millis limit = progress.timeout - (now - progress.begin_timestamp_first);
    // [SL-22] Defect: with 0 ms left the attempt is made, and its timeout isolates the next broker.
    if (limit < 0) {
      progress.set_error(SendOutcome::call_timeout, 0, true);
      return false;
    }
    // [SL-23] The cap saves time for a retry, so the last attempt needs none.
    const bool can_retry_again = progress.times + 1 < progress.times_total();
    if (send_msg_max_timeout_per_request >= 0 && can_retry_again)
      limit = min_ms(limit, send_msg_max_timeout_per_request);

    progress.begin_attempt(strategy.tp_info.message_queue_list[pos], limit, now);
    return true;
  }

  /// [SL-50] Call it once after each attempt. `code`: the store status or the response code.
  constexpr void report(AttemptOutcome what, std::int32_t code, Millis now) {
    if (!java::is_uncaught(what)) {
      const bool isolation = java::is_failure(what) && !java::is_client_exception(what);
      // Defect: a broker that responds with an error is unreachable, but one that is down is not.
      const bool reachable = what != AttemptOutcome::broker_error;
      strategy.update_fault_item(progress.mq.broker, now - progress.begin_timestamp_prev, isolation,
                                 reachable, now);
    }
    progress.end_attempt(what, code, is_retry_response_code(code));
  }
};

}  // namespace sidestep::core::modern
