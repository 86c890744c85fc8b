// Step 2 of a send: the cached routes, and the thread that keeps them fresh.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <system_error>
#include <thread>
#include <utility>

#include "sidestep/fault_strategy.h"
#include "sidestep/producer/name_servers.h"

namespace sidestep::producer {

/// The cached route of a topic.
template <class Rule>
struct CachedTopic {
  enum class Source : std::uint8_t { none, template_topic, own };

  const std::string name;
  TopicPublishInfo<Rule> publish_info;
  // The mutex of Routes guards these two.
  std::map<std::string, std::string> masters{};
  Source source = Source::none;
};

/// Any number of threads may use it at once. Java: a part of MQClientInstance.
template <class Rule>
class Routes {
 public:
  using Topic = CachedTopic<Rule>;

  Routes(MQFaultStrategy<Rule>& strategy, NameServers& name_servers)
      : strategy_(strategy), name_servers_(name_servers) {}

  ~Routes() {
    {
      const std::scoped_lock lock(mutex_);
      is_closing_ = true;
    }
    closing_.notify_one();
    if (refresher_.joinable()) refresher_.join();
  }

  /// The entry of a topic, which lasts as long as this object. A new one has no route.
  Topic& find(const std::string& name) {
    const std::scoped_lock lock(mutex_);
    if (const auto found = topics_.find(name); found != topics_.end()) return found->second;
    return topics_.emplace(name, Topic{name, {strategy_, {}}}).first->second;
  }

  /// [TP-8] The latest route counts, even if the send has selected from an earlier one. Returns the
  /// address as the route spells it, which is empty if it has none.
  std::string master_of(const Topic& topic, const std::string& broker) {
    const std::scoped_lock lock(mutex_);
    const auto found = topic.masters.find(broker);
    return found == topic.masters.end() ? "" : found->second;
  }

  /// Makes one query, and caches its route. Returns nothing if that has succeeded.
  std::optional<RouteFailure> update(Topic& topic, Query query, Time deadline) {
    const bool is_template = query == Query::template_topic;
    NameServers::Result result = name_servers_.query({topic.name, is_template}, deadline);
    if (auto* route = std::get_if<TopicRoute>(&result))
      return store(topic, std::move(*route), is_template ? Source::template_topic : Source::own);
    auto& failure = std::get<RouteFailure>(result);
    // Without the template, the send would fail now.
    if (is_template && is_unknown(failure) && give_last_chance(topic, deadline))
      return std::nullopt;
    return std::move(failure);
  }

  /// [SL-16] The queries that the rule makes for a topic without a route.
  std::optional<RouteFailure> update_or_use_template(Topic& topic, Time deadline) {
    std::optional<RouteFailure> failure = update(topic, Query::topic, deadline);
    return is_unknown(failure) ? update(topic, Query::template_topic, deadline) : failure;
  }

  /// [TP-7] Queries each topic that has a route.
  void refresh() {
    std::unique_lock lock(mutex_);
    // A send may add a topic meanwhile, which invalidates no iterator.
    for (auto& [name, topic] : topics_) {
      if (is_closing_) return;
      const Source source = topic.source;
      lock.unlock();
      try {
        if (source != Source::none) refresh(topic, source);
      } catch (...) {  // NOLINT(bugprone-empty-catch)
        // [TP-13] No send is there to get the hook's exception. The cached route stays [RT-9].
      }
      lock.lock();
    }
  }

  /// [TP-7] Starts the background thread, which pauses for `interval` before each refresh.
  void start_refreshing(Duration interval) {
    try {
      refresher_ = std::thread([this, interval] { refresh_periodically(interval); });
    } catch (const std::system_error& error) {
      throw std::system_error(error.code(), "the producer cannot start its background thread");
    }
  }

 private:
  using Source = typename Topic::Source;

  /// [TP-7] How long the refresh of one topic may take, as in Java.
  static constexpr Duration kRefreshTimeout = std::chrono::seconds(3);

  static bool is_unknown(const std::optional<RouteFailure>& failure) {
    return failure && failure->kind == RouteQueryFailure::unknown_topic;
  }

  std::optional<RouteFailure> store(Topic& topic, TopicRoute route, Source source) {
    const std::scoped_lock lock(mutex_);
    // [TP-6] Else another broker would create the topic while its own ones restart.
    if (source == Source::template_topic && topic.source == Source::own)
      return RouteFailure{RouteQueryFailure::unknown_topic,
                          "no name server knows the topic " + topic.name};
    // The queues come first, because a function of the user may throw.
    topic.publish_info.set_queues(std::move(route.list));
    topic.masters = std::move(route.masters);
    topic.source = source;
    return std::nullopt;
  }

  /// [TP-6] Returns whether a slow name server has given the topic its own route.
  bool give_last_chance(Topic& topic, Time deadline) {
    std::optional<TopicRoute> route = name_servers_.give_last_chance(topic.name, deadline);
    if (route) store(topic, std::move(*route), Source::own);
    return route.has_value();
  }

  void refresh(Topic& topic, Source source) {
    const Time deadline = name_servers_.now() + kRefreshTimeout;
    const std::optional<RouteFailure> failure = update(topic, Query::topic, deadline);
    if (source == Source::own || !is_unknown(failure)) return;
    update(topic, Query::template_topic, deadline);
    give_last_chance(topic, deadline);  // the template may lead to the wrong brokers
  }

  void refresh_periodically(Duration interval) {
    std::unique_lock lock(mutex_);
    while (!closing_.wait_for(lock, interval, [this] { return is_closing_; })) {
      lock.unlock();
      refresh();
      lock.lock();
    }
  }

  MQFaultStrategy<Rule>& strategy_;
  NameServers& name_servers_;
  std::thread refresher_;

  std::mutex mutex_;                     ///< guards the members below; never held during I/O
  std::map<std::string, Topic> topics_;  ///< Java: topicPublishInfoTable; it only grows
  bool is_closing_ = false;
  std::condition_variable closing_;
};

}  // namespace sidestep::producer
