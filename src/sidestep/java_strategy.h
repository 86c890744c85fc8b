// The rules `classic` and `modern` behind the same calls as strict::Strategy, so that one transport
// serves all three rules. The header needs no compiled library.
//
//   sidestep::JavaStrategy<sidestep::Modern> strategy({.send_latency_fault_enable = true});
//   strategy.set_route("orders", {{"broker-a", 4}, {"broker-b", 4}});
//
//   auto send = strategy.make_send("orders");
//   sidestep::Step step = send.start(now());  // send_types.h shows the loop that follows
//
// Errors and thread safety are as in fault_strategy.h, which has the classes with Java's names.
#pragma once

#include "fault_strategy.h"

namespace sidestep {

/// An MQFaultStrategy with its topics. `Rule` is Classic or Modern. All sends share one counter for
/// each topic, like the sends of one thread [IX-10].
template <class Rule>
class JavaStrategy {
  using Topic = std::shared_ptr<TopicPublishInfo<Rule>>;

 public:
  /// Runs a sidestep::Send, and adds what Java's transport does after the response "go away".
  class Send {
   public:
    /// [SL-61] With Modern, the first code 1500 of an attempt gives the same step once more: resend
    /// the request on a new connection. A second one counts as `send_failed`, and one at or after
    /// the deadline as `timed_out`.
    Step report(std::int32_t attempt, AttemptOutcome what, std::int32_t code, Time now) {
      const bool is_go_away = std::same_as<Rule, Modern> && latest_.queue &&
                              attempt == latest_.attempt && what == AttemptOutcome::broker_error &&
                              code == core::kGoAway;
      if (!is_go_away) return remember(send_.report(attempt, what, code, now));
      detail::check_not_moved(topic_, "send");
      if (detail::time_of(detail::millis(now)) >= latest_.deadline)
        return remember(send_.report(attempt, AttemptOutcome::timed_out, 0, now));
      if (std::exchange(resent_, attempt) != attempt) return latest_;
      return remember(send_.report(attempt, AttemptOutcome::send_failed, 0, now));
    }
    /// See sidestep::Send::start().
    Step start(Time now) { return remember(send_.start(now)); }
    /// See sidestep::Send::timer().
    Step timer(Time now) { return remember(send_.timer(now)); }
    /// See sidestep::Send::cancel().
    Step cancel(Time now) { return remember(send_.cancel(now)); }
    /// See sidestep::Send::on_route().
    Step on_route(Time now, std::optional<RouteQueryFailure> failure = {}) {
      return remember(send_.on_route(now, failure));
    }

   private:
    friend JavaStrategy;
    Send(JavaStrategy& owner, Topic topic, const SendParameters& options)
        : send_(owner.strategy_, *topic, options, owner.counters_), topic_(std::move(topic)) {}

    /// Keeps the step of the open attempt, for a resend.
    Step remember(Step step) {
      if (step.queue || step.end) {
        latest_ = {.queue = step.queue,
                   .broker = step.broker,
                   .attempt = step.attempt,
                   .deadline = step.deadline};
      }
      return step;
    }

    sidestep::Send<Rule> send_;
    Topic topic_;              ///< keeps a topic without a route in its strategy
    Step latest_;              ///< that has started the open attempt
    std::int32_t resent_ = 0;  ///< the latest attempt that was resent
  };

  /// Starts without topics. Throws FaultStrategyError for an invalid latency table.
  explicit JavaStrategy(const FaultStrategySettings& settings = {}) : strategy_(settings) {}

  /// Adds a topic, or changes its route; see TopicPublishInfo::set_route().
  void set_route(std::string_view topic, const Route& route) {
    set_queues(topic, detail::queues_of(route));
  }
  /// Does the same for any list of queues.
  void set_queues(std::string_view topic, QueueList list) {
    detail::check_queues(list);
    const detail::Lock lock(mutex_);
    const Topic info = find_or_add(topic);
    info->set_queues(std::move(list));
    with_route_.emplace(topic, info);
    without_route_.erase(std::string(topic));
  }
  /// Forgets a topic, if it is known. The fault table keeps its brokers, as in Java.
  void remove_topic(std::string_view topic) {
    const detail::Lock lock(mutex_);
    const Topic info = find_or_add(topic);
    info->set_queues({});
    without_route_.emplace(topic, info);
    with_route_.erase(std::string(topic));
  }

  /// A new send to the topic, which must be known unless `options.queries_routes` is set.
  Send make_send(std::string_view topic, const SendParameters& options = {}) {
    const detail::Lock lock(mutex_);
    detail::require(with_route_.contains(topic) || options.queries_routes, "topic",
                    "is unknown; call set_route() first");
    return {*this, find_or_add(topic), options};
  }

  /// [FT-9] The brokers that are isolated.
  std::set<std::string> isolated(Time now) const {
    return strategy_.latency_fault_tolerance().isolated(now);
  }

 private:
  /// Finds a topic, or adds it without a route. Such topics last only while they have sends.
  Topic find_or_add(std::string_view name) {
    if (const auto known = with_route_.find(name); known != with_route_.end()) return known->second;
    if (const auto known = without_route_.find(name); known != without_route_.end()) {
      if (Topic topic = known->second.lock()) return topic;
    }
    std::erase_if(without_route_, [](const auto& entry) { return entry.second.expired(); });
    Topic topic = std::make_shared<TopicPublishInfo<Rule>>(strategy_, Route());
    without_route_.emplace(name, topic);
    return topic;
  }

  MQFaultStrategy<Rule> strategy_;
  ThreadKey counters_;
  detail::Mutex mutex_;  ///< for the next two members
  std::map<std::string, Topic, std::less<>> with_route_;
  std::map<std::string, typename Topic::weak_type, std::less<>> without_route_;
};

}  // namespace sidestep
