// Step 2 of a send: the cached routes, and the thread that keeps them fresh.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <map>
#include <memory>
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
  // The mutex of Routes guards these three.
  std::map<std::string, std::string> masters{};
  Source source = Source::none;
  std::uint64_t query_number = 0;  ///< of the query that has given the route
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

  /// The entry of a topic, which a send holds while it runs. A new one has no route.
  std::shared_ptr<Topic> find(const std::string& name) {
    const std::scoped_lock lock(mutex_);
    if (const auto found = topics_.find(name); found != topics_.end()) return found->second;
    auto topic = std::make_shared<Topic>(Topic{name, {strategy_, {}}});
    return topics_.emplace(name, std::move(topic)).first->second;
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
    const Source source = is_template ? Source::template_topic : Source::own;
    const std::uint64_t number = ++queries_;
    NameServers::Result result = name_servers_.query({topic.name, is_template}, deadline);
    if (auto* route = std::get_if<TopicRoute>(&result))
      return store(topic, std::move(*route), source, number);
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

  /// [TP-7] Queries each topic that has a route. [TP-17] Forgets the others, unless a send holds
  /// them.
  void refresh() {
    std::unique_lock lock(mutex_);
    for (auto entry = topics_.begin(); entry != topics_.end() && !is_closing_;) {
      Topic& topic = *entry->second;
      const Source source = topic.source;
      if (source != Source::none) {
        lock.unlock();  // the iterator stays valid, because a topic with a route is never erased
        refresh(topic, source);
        lock.lock();
        ++entry;
      } else if (entry->second.use_count() == 1) {
        entry = topics_.erase(entry);
      } else {
        ++entry;
      }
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

  std::optional<RouteFailure> store(Topic& topic, TopicRoute route, Source source,
                                    std::uint64_t query_number) {
    const std::scoped_lock lock(mutex_);
    // [TP-6] Else another broker would create the topic while its own ones restart.
    if (source == Source::template_topic && topic.source == Source::own)
      return RouteFailure{RouteQueryFailure::unknown_topic,
                          "no name server knows the topic " + topic.name};
    // [TP-8] A query that began later has ended first.
    if (source == topic.source && query_number < topic.query_number) return std::nullopt;
    // The queues come first, because a function of the user may throw.
    topic.publish_info.set_queues(std::move(route.list));
    topic.masters = std::move(route.masters);
    topic.source = source;
    topic.query_number = query_number;
    return std::nullopt;
  }

  /// [TP-6] Returns whether a slow name server has given the topic its own route.
  bool give_last_chance(Topic& topic, Time deadline) {
    const std::uint64_t number = ++queries_;
    std::optional<TopicRoute> route = name_servers_.give_last_chance(topic.name, deadline);
    if (route) store(topic, std::move(*route), Source::own, number);
    return route.has_value();
  }

  void refresh(Topic& topic, Source source) try {
    const Time deadline = name_servers_.now() + kRefreshTimeout;
    const std::optional<RouteFailure> failure = update(topic, Query::topic, deadline);
    if (source == Source::own || !is_unknown(failure)) return;
    update(topic, Query::template_topic, deadline);
    give_last_chance(topic, deadline);  // the template may lead to the wrong brokers
  } catch (...) {                       // NOLINT(bugprone-empty-catch)
    // [TP-13] No send is there to get the hook's exception. The cached route stays [RT-9].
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
  std::atomic<std::uint64_t> queries_ = 0;  ///< how many have begun

  std::mutex mutex_;  ///< guards the members below; never held during I/O
  std::map<std::string, std::shared_ptr<Topic>> topics_;  ///< Java: topicPublishInfoTable
  bool is_closing_ = false;
  std::condition_variable closing_;
};

}  // namespace sidestep::producer
