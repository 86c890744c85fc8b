// Java's async sends after the first selection (spec/releases/send-loop.md, SL-37 to SL-46, SL-51
// to SL-53).
#include <algorithm>

#include "model/codes.h"
#include "model/producer_state.h"
#include "model/send_loop.h"

namespace sidestep::model {

using namespace core;

namespace {

/// Whether the observation means that the hand-over failed. If connecting is asynchronous, a
/// hand-over can't fail.
bool is_hand_over_failure(const ProducerState& producer, ObservationKind what) {
  if (choices_of(producer).dispatch == Dispatch::deferred) return false;
  if (what == ObservationKind::flow_control)
    return choices_of(producer).own_limit == OwnLimit::dispatch;
  return is_connect_failure(what) || what == ObservationKind::no_time;
}

// ---- Updates ----

/// Records the hand-over of the first attempt, if that is still to be done.
void record_hand_over(ProducerState& producer, Send& send) {
  if (send.unrecorded && !send.named())
    update_item(producer, send.unrecorded->queue.broker, producer.now - send.unrecorded->started,
                false, true);
  send.unrecorded.reset();
  send.callbacks = std::max(send.callbacks, 0);
}

/// Records an answer or a failure after the hand-over. In 4.9.3 to 5.2.0 a failure that looks like
/// a failed hand-over makes the broker unreachable even then.
void record_in_callback(ProducerState& producer, Send& send, ObservationKind what) {
  const bool failed = what != ObservationKind::answer;
  const bool unreachable =
      choices_of(producer).dispatch == Dispatch::caught && is_hand_over_failure(producer, what);
  const AttemptState& last_attempt = *send.last_attempt;
  const std::int64_t since = choices_of(producer).late_latency
                                 ? last_attempt.handed_off.value_or(last_attempt.started)
                                 : last_attempt.started;
  update_item(producer, last_attempt.queue.broker, producer.now - since, failed, !unreachable);
}

// ---- Ends ----

/// Ends the send in its callback.
Outcome end(ProducerState& producer, Send& send, Ending ending, std::int32_t code) {
  record_hand_over(producer, send);
  return finish(producer, send, ending, code);
}

/// Ends the send before the hand-over, like a loop of one round (SL-40). A lack of time has the
/// same result as flow control.
Outcome end_before_hand_over(ProducerState& producer, Send& send, ObservationKind what) {
  if (what != ObservationKind::cancelled) record_in_loop(producer, send, what);
  send.unrecorded.reset();
  if (what == ObservationKind::interrupted) return finish(producer, send, Ending::interrupted, 0);
  if (what == ObservationKind::cancelled) return finish(producer, send, Ending::cancelled, 0);
  store_error(send, what == ObservationKind::no_time ? ObservationKind::flow_control : what, 0);
  return end_loop(producer, send);
}

/// Ends the send with the unwrapped error of a hand-over.
Outcome end_with_raw_error(ProducerState& producer, Send& send, ObservationKind what) {
  if (is_connect_failure(what))
    return end(producer, send, Ending::remoting_error, kClientConnectFailed);
  return end(producer, send, Ending::call_timeout, 0);
}

/// Ends the send with an unchecked error in Java's callback code. The callback of the user is not
/// called.
Outcome end_without_callback(ProducerState& producer, Send& send, FaultKind kind) {
  --send.callbacks;
  return finish(producer, send, Ending::unchecked, 0, Fault{kind, "", std::nullopt});
}

// ---- Retries ----

Outcome no_time_for_retry(ProducerState& producer, Send& send);

/// Starts the next attempt with a limit in ms.
Outcome retry(ProducerState& producer, Send& send, std::int64_t limit) {
  if (send.named() && !choices_of(producer).retry_without_info)
    return end_without_callback(producer, send, FaultKind::null);
  send.retrying = true;
  send.previous = send.last_attempt->queue.broker;
  QueueName queue = send.last_attempt->queue;
  if (!send.named())
    queue = select(producer, publish_info_of(producer, send),
                   SelectionRequest{send.counter_slot(), send.previous, false})
                .queue;
  if (limit >= 0) return start_attempt(producer, send, queue, limit);
  send.last_attempt = AttemptState{queue, producer.now, std::nullopt, limit, false};
  return no_time_for_retry(producer, send);
}

/// The time in ms that a retry gets (SL-38).
std::int64_t time_for_retry(const ProducerState& producer, const Send& send) {
  if (choices_of(producer).retry_time == RetryTime::zero) return 0;
  return send.last_attempt->limit - (producer.now - send.last_attempt->started);
}

/// Counts a failure. Returns whether it may be retried.
bool may_retry(const ProducerState& producer, Send& send) {
  ++send.failures;
  if (choices_of(producer).retry_time == RetryTime::positive && time_for_retry(producer, send) <= 0)
    return false;
  return send.failures <= send.begin.retries;
}

// ---- Failures ----

/// Records a failure after the hand-over, and retries it if possible.
Outcome handle_failure(ProducerState& producer, Send& send, ObservationKind what) {
  record_in_callback(producer, send, what);
  if (may_retry(producer, send)) return retry(producer, send, time_for_retry(producer, send));
  return end(producer, send, Ending::client_error, -1);
}

/// From 5.3.0: a retry with no time left ends the send. Up to 5.3.3 it fails again after the
/// callback, and this failure may be retried (SL-44).
Outcome handle_no_time(ProducerState& producer, Send& send) {
  record_in_callback(producer, send, ObservationKind::no_time);
  ++send.failures;
  if (!choices_of(producer).double_callback) return end(producer, send, Ending::client_error, -1);
  ++send.callbacks;
  return handle_failure(producer, send, ObservationKind::no_time);
}

/// 4.9.3 to 5.2.0: a hand-over that fails isolates the broker and is retried (SL-41).
Outcome caught_at_hand_over(ProducerState& producer, Send& send, ObservationKind what) {
  update_item(producer, send.last_attempt->queue.broker, producer.now - send.last_attempt->started,
              true, false);
  if (may_retry(producer, send)) return retry(producer, send, time_for_retry(producer, send));
  return end_with_raw_error(producer, send, what);
}

/// Up to 4.9.2: a retry that can't connect isolates the previous broker, and the next retry gets
/// the same time (SL-42).
Outcome thrown_by_retry(ProducerState& producer, Send& send, ObservationKind what) {
  if (!is_connect_failure(what)) return end(producer, send, Ending::call_timeout, 0);
  update_item(producer, send.previous, 3000, true, true);
  const std::int64_t same = send.last_attempt->limit;
  if (may_retry(producer, send)) return retry(producer, send, same);
  return end_with_raw_error(producer, send, what);
}

Outcome handle_hand_over_failure(ProducerState& producer, Send& send, ObservationKind what) {
  if (choices_of(producer).dispatch == Dispatch::caught)
    return caught_at_hand_over(producer, send, what);
  if (send.retrying) return thrown_by_retry(producer, send, what);
  return end_before_hand_over(producer, send, what);
}

Outcome no_time_for_retry(ProducerState& producer, Send& send) {
  if (choices_of(producer).dispatch == Dispatch::deferred) return handle_no_time(producer, send);
  return handle_hand_over_failure(producer, send, ObservationKind::no_time);
}

}  // namespace

Outcome async_observed(ProducerState& producer, Send& send, ObservationKind what,
                       std::int32_t code) {
  const bool handing_over = !send.retrying && !send.last_attempt->handed_off;
  const bool aborted = is_client_error(what) || what == ObservationKind::interrupted ||
                       what == ObservationKind::cancelled;
  if (aborted && handing_over) return end_before_hand_over(producer, send, what);
  if (what == ObservationKind::cancelled) return finish(producer, send, Ending::cancelled, 0);
  if (what == ObservationKind::interrupted) return finish(producer, send, Ending::interrupted, 0);
  if (is_client_error(what)) return finish(producer, send, Ending::client_error, -1);
  if (!send.last_attempt->handed_off && is_hand_over_failure(producer, what))
    return handle_hand_over_failure(producer, send, what);

  // The message was handed over, even if no event said so.
  record_hand_over(producer, send);
  if (what == ObservationKind::handed_off) {
    send.last_attempt->handed_off = producer.now;
    return Waiting{};
  }
  if (what == ObservationKind::answer) {
    record_in_callback(producer, send, what);
    return finish(producer, send, Ending::answered, code);
  }
  if (what == ObservationKind::broker_error || what == ObservationKind::undecodable) {
    record_in_callback(producer, send, what);
    if (what == ObservationKind::broker_error)
      return finish(producer, send, Ending::broker_error, code);
    return finish(producer, send, Ending::unchecked, 0, Fault{FaultKind::null, "", std::nullopt});
  }
  if (what == ObservationKind::no_time && choices_of(producer).dispatch == Dispatch::deferred)
    return handle_no_time(producer, send);
  if (what == ObservationKind::flow_control && choices_of(producer).own_limit == OwnLimit::final) {
    record_in_callback(producer, send, what);
    return finish(producer, send, Ending::client_error, -1);
  }
  return handle_failure(producer, send, what);
}

}  // namespace sidestep::model
