// The retry loop of sendDefaultImpl in the Java client 4.2.0, for synchronous and oneway sends.
// Spec: spec/send.md. Proofs: formal/classic. The caller does the I/O:
//
//   while (!is_over(send.progress)) {
//     tie(send, table, tp_info) = next_attempt(config, send, move(table), move(tp_info), now());
//     const auto result = send_kernel_impl(send.progress.mq, send.progress.attempt_timeout);
//     tie(send, table) = report(config, send, move(table), result, now());
//   }
//
// The preconditions of classic.h apply. Other sends may use the table between these calls.
#pragma once

#include <tuple>

#include "classic.h"
#include "java_send.h"

namespace sidestep::core::classic {

/// The state of one send. Once it is over, `progress` has its result.
struct Send {
  java::SendLoop progress{};
  Counters counters{};  ///< of the sending thread; pass them on to its next send
  bool operator==(const Send&) const = default;
};

/// Selects the queue for an attempt, which may change the table or the topic. Changes nothing if
/// the send is over.
[[nodiscard]] inline std::tuple<Send, FaultTable, TopicPublishInfo> next_attempt(
    const Config& config, Send send, FaultTable table, TopicPublishInfo tp_info, Millis now) {
  if (is_over(send.progress)) return {send, std::move(table), std::move(tp_info)};
  const Selection selected = select_one_message_queue(
      config, table, tp_info, send.counters, {.last_broker = send.progress.mq.broker, .now = now});
  send.counters = selected.counters;
  // [SL-21] Defect: each attempt gets the whole timeout, so a send can take several timeouts.
  send.progress = begin_attempt(send.progress, selected.mq, send.progress.timeout, now);
  return {send, table_after(std::move(table), selected), topic_after(std::move(tp_info), selected)};
}

/// [SL-50] Ends the latest attempt, and updates its broker's fault item. Call it once per attempt.
[[nodiscard]] inline std::tuple<Send, FaultTable> report(const Config& config, Send send,
                                                         FaultTable table,
                                                         java::AttemptReport result, Millis now) {
  const FaultUpdate update{
      .broker = send.progress.mq.broker,
      .current_latency = now - send.progress.begin_timestamp_prev,
      // Defect: a failure isolates the broker even if the message or the client has caused it.
      .isolation = java::is_failure(result.what)};
  // Defect: a busy broker's code 2 is not retried.
  const bool retryable = java::is_always_retried(result.code);
  send.progress = end_attempt(send.progress, result.what, result.code, retryable);
  if (java::is_uncaught(result.what)) return {send, std::move(table)};
  return {send, update_fault_item(config, std::move(table), update, now)};
}

}  // namespace sidestep::core::classic
