// A model of the retry loop in Java's sendDefaultImpl, for `classic` (4.2.0) and `modern` (5.5.1).
// Of the core it uses only two enumerations.
#pragma once

#include <set>

#include "model/fault_strategy.h"
#include "sidestep/core/common/outcomes.h"

namespace sidestep::model {

using core::AttemptOutcome;
using core::SendOutcome;

struct SendParameters {
  Millis timeout = 3000;
  std::int32_t retries = 2;   ///< retryTimesWhenSendFailed
  bool retry_not_ok = false;  ///< retryAnotherBrokerWhenNotStoreOK
  /// sendMsgMaxTimeoutPerRequest, which only `modern` has
  std::optional<Millis> attempt_timeout{};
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
    if (options.queue) {
      // [SL-12] A named queue bypasses the selection and the retries.
      attempt = {1, *options.queue, start_, options.timeout};
    } else if (topic.queues.empty()) {
      // [SL-18] A topic without queues counts as unknown.
      end = {SendOutcome::client_error, kTopicNotFound};
    } else {
      next_attempt(strategy, topic);
    }
  }

  /// The attempt is over. `code` is a store status or the broker's error code.
  /// [SL-19] `topic` is the one that the send started with, even if the route has changed.
  void report(Strategy& strategy, Topic& topic, AttemptOutcome what, std::int32_t code) {
    const End result = result_of(what, code);
    if (options_.queue || what == undecodable || what == cancelled) {
      // [SL-29] [SL-53] These end the send without an update of the fault table.
      end = result;
      return;
    }

    // [SL-50] Each other result updates the fault item. `modern` does not blame a broker for the
    // client's own error.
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
    else
      give_up({SendOutcome::client_error, code_after_last_attempt(what, result)});
  }

 private:
  using enum AttemptOutcome;

  // The codes of Java's MQClientException.
  static constexpr std::int32_t kNoCode = -1;
  static constexpr std::int32_t kConnectFailed = 10001;
  static constexpr std::int32_t kAccessTimeout = 10002;
  static constexpr std::int32_t kBrokerNotFound = 10003;
  static constexpr std::int32_t kTopicNotFound = 10005;

  void next_attempt(Strategy& strategy, Topic& topic) {
    const bool is_retry = attempt.number > 0;
    Counter& counter = topic.send_which_queue[strategy.thread];
    if (is_retry && counter != counter_) shares_counter_ = true;
    if (shares_counter_ && !strategy.send_latency_fault_enable) skip_tried_brokers(strategy, topic);
    // [SL-28] A retry asks for a reset of the counter.
    const Queue queue = strategy.select(topic, attempt.queue.broker, is_retry);
    counter_ = counter;
    tried_.insert(queue.broker);
    // [SL-21] `classic` gives each attempt the whole timeout.
    const Millis used = is_modern_ ? strategy.now - start_ : 0;
    // [SL-22] Java gives up only after the timeout, so an attempt may get 0 ms.
    if (used > options_.timeout) return give_up({SendOutcome::call_timeout});
    if (is_modern_ && is_retry && used == options_.timeout && !options_.retries_without_time)
      return give_up({SendOutcome::call_timeout});
    attempt = {attempt.number + 1, queue, strategy.now, options_.timeout - used};
    // [SL-23] The cap saves time for a retry, so the last attempt has none.
    if (options_.attempt_timeout && has_retry_left())
      attempt.timeout = std::min(attempt.timeout, *options_.attempt_timeout);
  }

  /// [IX-12] Isolation is off, so a selection without a last broker takes the next queue.
  void skip_tried_brokers(Strategy& strategy, Topic& topic) const {
    Topic ahead = topic;
    for (std::size_t i = 0; i < topic.queues.size(); ++i) {
      const Counter before = ahead.send_which_queue[strategy.thread];
      if (!tried_.contains(strategy.select(ahead, /*last=*/"", /*reset=*/false).broker)) {
        topic.send_which_queue[strategy.thread] = before;
        return;
      }
    }
  }

  /// [SL-36] A store status takes precedence over any later error.
  void give_up(End error) { end = stored_.value_or(error); }

  /// [SL-20] A oneway send is never retried.
  bool has_retry_left() const { return !options_.oneway && attempt.number <= options_.retries; }

  /// [SL-30] [SL-31] `modern` also retries after SYSTEM_BUSY and GO_AWAY.
  bool is_retryable(std::int32_t code) const {
    return std::set{1, 14, 16, 17, 204, 205}.contains(code) ||
           (is_modern_ && std::set{2, 1500}.contains(code));
  }

  /// [SL-32] Java wraps the last error in an exception with this code.
  static std::int32_t code_after_last_attempt(AttemptOutcome what, End result) {
    if (result.outcome == SendOutcome::client_error) return kBrokerNotFound;
    return what == flow_control ? kNoCode : result.code;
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
      case bad_argument: return {SendOutcome::client_error, kNoCode};
      case connect_refused:
      case connect_timed_out:
      case name_not_resolved: return {SendOutcome::remoting_error, kConnectFailed};
      case timed_out: return {SendOutcome::remoting_error, kAccessTimeout};
      default: return {SendOutcome::remoting_error, kNoCode};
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
