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
  /// A sidestep::Send that also does what Java's transport does after the response "go away".
  class Send : public sidestep::Send<Rule> {
   public:
    /// [SL-61] With Modern, the first code 1500 of an attempt gives the same step once more: resend
    /// the request on a new connection. A second one counts as `send_failed`.
    Step report(std::int32_t attempt, AttemptOutcome what, std::int32_t code, Time now) {
      const bool is_go_away = std::same_as<Rule, Modern> && attempt == latest_.attempt &&
                              what == AttemptOutcome::broker_error && code == core::kGoAway;
      if (!is_go_away) return remember(Base::report(attempt, what, code, now));
      if (std::exchange(resent_, attempt) != attempt) return latest_;
      return remember(Base::report(attempt, AttemptOutcome::send_failed, 0, now));
    }
    /// See sidestep::Send::start().
    Step start(Time now) { return remember(Base::start(now)); }
    /// See sidestep::Send::timer().
    Step timer(Time now) { return remember(Base::timer(now)); }
    /// See sidestep::Send::cancel().
    Step cancel(Time now) { return remember(Base::cancel(now)); }
    /// See sidestep::Send::on_route().
    Step on_route(Time now, std::optional<RouteQueryFailure> failure = {}) {
      return remember(Base::on_route(now, failure));
    }

   private:
    friend JavaStrategy;
    using Base = sidestep::Send<Rule>;
    Send(JavaStrategy& owner, Topic topic, const SendParameters& options)
        : Base(owner.strategy_, *topic, options, owner.counters_), topic_(std::move(topic)) {}

    Step remember(Step step) {
      if (step.queue || step.end) latest_ = {step.queue, step.broker, step.attempt, step.deadline};
      return step;
    }

    Topic topic_;  ///< keeps a topic without a route in its strategy
    Step latest_;  ///< that has started the open attempt
    std::int32_t resent_ = 0;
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
    const Topic& info = add(topic);
    info->set_queues(std::move(list));
    without_route_.erase(std::string(topic));
  }
  /// Forgets a topic, if it is known. The fault table keeps its brokers, as in Java.
  void remove_topic(std::string_view topic) {
    const detail::Lock lock(mutex_);
    add(topic)->set_queues({});
    without_route_.emplace(topic);
  }

  /// A new send to the topic, which must be known unless `options.queries_routes` is set.
  Send make_send(std::string_view topic, const SendParameters& options = {}) {
    const detail::Lock lock(mutex_);
    const bool is_known = topics_.contains(topic) && !without_route_.contains(topic);
    detail::require(is_known || options.queries_routes, "topic",
                    "is unknown; call set_route() first");
    return {*this, add(topic), options};
  }

  /// [FT-9] The brokers that are isolated.
  std::set<std::string> isolated(Time now) const {
    return strategy_.latency_fault_tolerance().isolated(now);
  }

 private:
  /// Finds a topic, or adds it without a route. Such topics last only while they have sends.
  const Topic& add(std::string_view name) {
    if (const auto known = topics_.find(name); known != topics_.end()) return known->second;
    std::erase_if(without_route_, [this](const std::string& unused) {
      return topics_.at(unused).use_count() == 1 && topics_.erase(unused) == 1;
    });
    const auto topic = std::make_shared<TopicPublishInfo<Rule>>(strategy_, Route());
    const auto entry = topics_.emplace(name, topic).first;
    without_route_.emplace(name);
    return entry->second;
  }

  MQFaultStrategy<Rule> strategy_;
  ThreadKey counters_;
  detail::Mutex mutex_;  ///< for the next two members
  std::map<std::string, Topic, std::less<>> topics_;
  std::set<std::string, std::less<>> without_route_;
};

}  // namespace sidestep
