// The retry loop of sendDefaultImpl in the Java client 5.5.1, for synchronous and oneway sends.
// Spec: spec/send.md. Proofs: formal/modern. The caller does the I/O:
//
//   while (has_attempt(send = next_attempt(config, send, table, tp_info, {random(), now()}))) {
//     const auto result = send_kernel_impl(send.progress.mq, send.progress.attempt_timeout);
//     std::tie(send, table) = report(config, send, std::move(table), result, now());
//   }
//
// The preconditions of modern.h apply. Other sends may use the table between these calls.
#pragma once

#include <tuple>

#include "java_send.h"
#include "modern.h"

namespace sidestep::core::modern {

/// [SL-31] Java: retryResponseCodes.
[[nodiscard]] inline bool is_retry_response_code(std::int32_t code) {
  return java::is_always_retried(code) || code == kSystemBusy || code == kGoAway;
}

/// The state of one send. Once it is over, `progress` has its result.
struct Send {
  java::SendLoop progress{};
  ThreadLocalIndex send_which_queue{};  ///< of the sending thread; pass it on to its next send
  Millis send_msg_max_timeout_per_request = -1;  ///< in ms; negative: no cap
  bool operator==(const Send&) const = default;
};

/// What Java reads from its environment before an attempt.
struct AttemptStart {
  std::int32_t random_number = 0;  ///< [SL-28] any int; only a retry reads it
  Millis now = 0;
};

/// Selects the queue for an attempt, or ends the send if it has no attempt or no time left.
[[nodiscard]] inline Send next_attempt(const Config& config, Send send, const FaultTable& table,
                                       const TopicPublishInfo& tp_info, AttemptStart start) {
  if (is_over(send.progress)) {
    send.progress.is_final = true;
    return send;
  }
  const SelectRequest request{.last_broker = send.progress.mq.broker,
                              .reset_index = send.progress.times > 0,
                              .random_number = start.random_number,
                              .now = start.now};
  const Selection selected =
      select_one_message_queue(config, table, tp_info, send.send_which_queue, request);
  send.send_which_queue = selected.send_which_queue;

  // [SL-21] An attempt gets all the remaining time, so that a slow broker can still succeed. The
  // cost is that a hung broker leaves none for a retry, unless the user sets the cap below.
  Millis limit = send.progress.timeout - (start.now - send.progress.begin_timestamp_first);
  // [SL-22] Defect: with 0 ms left the attempt is made, and its timeout isolates the next broker.
  if (limit < 0) {
    send.progress = with_error(send.progress, SendOutcome::call_timeout, 0, /*is_final=*/true);
    return send;
  }
  // [SL-23] The cap saves time for a retry, so the last attempt needs none.
  const bool can_retry_again = send.progress.times + 1 < times_total(send.progress);
  if (send.send_msg_max_timeout_per_request >= 0 && can_retry_again)
    limit = min_ms(limit, send.send_msg_max_timeout_per_request);

  send.progress = begin_attempt(send.progress, selected.mq, limit, start.now);
  return send;
}

/// Whether next_attempt(), which has returned this send, has begun an attempt.
[[nodiscard]] inline bool has_attempt(const Send& send) { return !send.progress.is_final; }

/// [SL-50] Ends the latest attempt, and updates its broker's fault item. Call it once per attempt.
[[nodiscard]] inline std::tuple<Send, FaultTable> report(const Config& config, Send send,
                                                         FaultTable table,
                                                         java::AttemptReport result, Millis now) {
  const FaultUpdate update{
      .broker = send.progress.mq.broker,
      .current_latency = now - send.progress.begin_timestamp_prev,
      .isolation = java::is_failure(result.what) && !java::is_client_exception(result.what),
      // A broker that responds with an error is unreachable, but one that is down is not: Java
      // marks that one only if its detector runs. A swap fails more sends under some faults.
      .reachable = result.what != AttemptOutcome::broker_error};
  const bool retryable = is_retry_response_code(result.code);
  send.progress = end_attempt(send.progress, result.what, result.code, retryable);
  if (java::is_uncaught(result.what)) return {send, std::move(table)};
  return {send, update_fault_item(config, std::move(table), update, now)};
}

}  // namespace sidestep::core::modern
