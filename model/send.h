// A model of the retry loop in Java's sendDefaultImpl, for `classic` (4.2.0) and `modern` (5.5.1).
// Of the core it uses only two enumerations.
#pragma once

#include <set>

#include "core/common/outcomes.h"
#include "model/fault_strategy.h"

namespace sidestep::model {

using core::AttemptOutcome;
using core::SendOutcome;

struct SendParameters {
  Millis timeout = 3000;
  std::int32_t retries = 2;   ///< retryTimesWhenSendFailed
  bool retry_not_ok = false;  ///< retryAnotherBrokerWhenNotStoreOK
  std::optional<Millis>
      attempt_timeout{};             ///< sendMsgMaxTimeoutPerRequest, which only `modern` has
  bool oneway = false;               ///< the attempt succeeds with `written`
  std::optional<Queue> queue{};      ///< the user has named the queue
  bool retries_without_time = true;  ///< as Java does, but not our classes [SL-62]
};

/// One send. Until `end` is set: make `attempt`, move the strategy's clock, and call report().
class Send {
 public:
  struct Attempt {
    std::int32_t number = 0;  ///< from 1
    Queue queue{};
    Millis start = 0;
    Millis timeout = 0;
  };
  struct End {
    SendOutcome outcome;
    std::int32_t code = 0;
  };

  Attempt attempt;
  std::optional<End> end;

  Send(Strategy& strategy, Topic& topic, const SendParameters& options)
      : is_modern_(strategy.behaviour == modern), options_(options), start_(strategy.now) {
    if (options.queue)
      attempt = {1, *options.queue, start_, options.timeout};  // [SL-12]
    else if (topic.queues.empty())
      end = {SendOutcome::client_error, 10005};  // [SL-18]
    else
      next_attempt(strategy, topic);
  }

  /// The attempt is over. `code` is a store status or the broker's error code.
  /// [SL-19] `topic` is the one that the send started with, even if the route has changed.
  void report(Strategy& strategy, Topic& topic, AttemptOutcome what, std::int32_t code) {
    const End result = result_of(what, code);
    if (options_.queue || what == undecodable || what == cancelled) {
      end = result;  // [SL-29] [SL-53]
      return;
    }

    // [SL-50]
    const bool is_error = what != response && what != written && what != interrupted;
    const bool is_own_error = result.outcome == SendOutcome::client_error;
    strategy.update(attempt.queue.broker, strategy.now - attempt.start,
                    is_error && !(is_modern_ && is_own_error), what != broker_error);

    const bool wants_better_status = what == response && code != 0 && options_.retry_not_ok;
    if (wants_better_status) stored_ = result;

    if (!is_error && !wants_better_status)
      end = result;
    else if (what == broker_error && !is_retryable(code))
      give_up(result);
    else if (has_retry_left())
      next_attempt(strategy, topic);
    else  // [SL-32]
      give_up({SendOutcome::client_error, is_own_error           ? 10003
                                          : what == flow_control ? -1
                                                                 : result.code});
  }

 private:
  using enum AttemptOutcome;

  void next_attempt(Strategy& strategy, Topic& topic) {
    const bool is_retry = attempt.number > 0;
    Counter& counter = topic.send_which_queue[strategy.thread];
    if (is_retry && counter != counter_) shares_counter_ = true;
    if (shares_counter_ && !strategy.send_latency_fault_enable) skip_tried_brokers(strategy, topic);
    const Queue queue = strategy.select(topic, attempt.queue.broker, is_retry);  // [SL-28]
    counter_ = counter;
    tried_.insert(queue.broker);
    const Millis used = is_modern_ ? strategy.now - start_ : 0;                // [SL-21]
    if (used > options_.timeout) return give_up({SendOutcome::call_timeout});  // [SL-22]
    if (is_modern_ && is_retry && used == options_.timeout && !options_.retries_without_time)
      return give_up({SendOutcome::call_timeout});
    attempt = {attempt.number + 1, queue, strategy.now, options_.timeout - used};
    if (options_.attempt_timeout && has_retry_left())
      attempt.timeout = std::min(attempt.timeout, *options_.attempt_timeout);  // [SL-23]
  }

  /// [IX-12] Isolation is off, so a selection without a last broker takes the next queue.
  void skip_tried_brokers(Strategy& strategy, Topic& topic) const {
    Topic ahead = topic;
    for (std::size_t i = 0; i < topic.queues.size(); ++i) {
      const Counter before = ahead.send_which_queue[strategy.thread];
      if (!tried_.contains(strategy.select(ahead, "", false).broker)) {
        topic.send_which_queue[strategy.thread] = before;
        return;
      }
    }
  }

  /// [SL-36] A store status takes precedence over any later error.
  void give_up(End error) { end = stored_.value_or(error); }

  /// [SL-20]
  bool has_retry_left() const { return !options_.oneway && attempt.number <= options_.retries; }

  /// [SL-30] [SL-31]
  bool is_retryable(std::int32_t code) const {
    return std::set{1, 14, 16, 17, 204, 205}.contains(code) ||
           (is_modern_ && std::set{2, 1500}.contains(code));
  }

  /// [SL-12] What a single attempt returns or throws.
  static End result_of(AttemptOutcome what, std::int32_t code) {
    switch (what) {
      case response: return {SendOutcome::stored, code};
      case written: return {SendOutcome::written};
      case broker_error: return {SendOutcome::broker_error, code};
      case interrupted: return {SendOutcome::interrupted};
      case cancelled: return {SendOutcome::cancelled};
      case undecodable: return {SendOutcome::unchecked};
      case flow_control: return {SendOutcome::call_timeout};
      case no_address:
      case bad_argument: return {SendOutcome::client_error, -1};
      case connect_refused:
      case connect_timed_out:
      case name_not_resolved: return {SendOutcome::remoting_error, 10001};
      case timed_out: return {SendOutcome::remoting_error, 10002};
      default: return {SendOutcome::remoting_error, -1};
    }
  }

  bool is_modern_;
  SendParameters options_;
  Millis start_;
  Counter counter_;  ///< after the latest selection
  bool shares_counter_ = false;
  std::set<std::string> tried_;
  std::optional<End> stored_;  ///< the latest store status other than OK
};

}  // namespace sidestep::model
