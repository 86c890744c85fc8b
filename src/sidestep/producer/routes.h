// Step 2 of a send: the cached routes, and the thread that keeps them fresh.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <system_error>
#include <utility>

#include "sidestep/fault_strategy.h"
#include "sidestep/producer/name_servers.h"
#include "sidestep/support/periodic_thread.h"

namespace sidestep::producer {

/// The cached route of a topic.
template <class Rule>
struct CachedTopic {
  enum class Source : std::uint8_t { none, template_topic, own };

  const std::string name;
  TopicPublishInfo<Rule> publish_info;
  // The mutex of Routes guards these four.
  std::map<std::string, std::string> masters{};
  Source source = Source::none;
  std::uint64_t query_number = 0;  ///< of the query that has given the route
  bool has_timed_out = false;      ///< a name server has, in a send since the latest refresh
};

/// Any number of threads may use it at once. Java: a part of MQClientInstance.
template <class Rule>
class Routes {
 public:
  using Topic = CachedTopic<Rule>;

  Routes(MQFaultStrategy<Rule>& strategy, NameServers& name_servers)
      : strategy_(strategy), name_servers_(name_servers) {}

  /// [TP-7] So the background thread ends after its current request.
  ~Routes() { name_servers_.stop(); }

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
  std::optional<RouteFailure> update(Topic& topic, Query query, QuerySeries& series) {
    const bool is_template = query == Query::template_topic;
    const bool is_send = series.deadline.has_value();
    const bool is_for_first_queues = is_send || !topic.publish_info.ok();
    const std::uint64_t number = ++queries_;
    NameServers::Result result = name_servers_.query({topic.name, is_template}, series);

    const std::scoped_lock lock(mutex_);
    if (is_send && !series.timed_out.empty()) topic.has_timed_out = true;
    if (auto* failure = std::get_if<RouteFailure>(&result)) return std::move(*failure);
    auto& route = std::get<TopicRoute>(result);
    // [TP-8] If another thread has got the template's route meanwhile, its message has created the
    // topic on one broker. With that broker as its route, the topic would never reach the others.
    const auto is_known = [&](const auto& master) { return topic.masters.contains(master.first); };
    const bool was_overtaken = is_for_first_queues && topic.publish_info.ok();
    if (was_overtaken && std::ranges::all_of(route.masters, is_known)) return std::nullopt;
    // [TP-8] Else another broker would create the topic while its own ones restart.
    if (is_template && topic.source == Source::own)
      return RouteFailure{RouteQueryFailure::unknown_topic,
                          "no name server knows the topic " + topic.name};
    const Source source = is_template ? Source::template_topic : Source::own;
    // [TP-8] A query that began later has ended first.
    if (source == topic.source && number < topic.query_number) return std::nullopt;

    // The queues come first, because a function of the user may throw.
    topic.publish_info.set_queues(std::move(route.list));
    topic.masters = std::move(route.masters);
    topic.source = source;
    topic.query_number = number;
    return std::nullopt;
  }

  /// [SL-16] The queries that the rule makes for a topic without a route.
  std::optional<RouteFailure> update_or_use_template(Topic& topic, QuerySeries& series) {
    std::optional<RouteFailure> failure = update(topic, Query::topic, series);
    if (failure && failure->is_unknown()) return update(topic, Query::template_topic, series);
    return failure;
  }

  /// [TP-7] Queries each topic that has a route, or may only lack one because a name server is
  /// slow. [TP-17] Forgets the others, unless a send holds them.
  void refresh() {
    QuerySeries series;
    std::unique_lock lock(mutex_);
    for (auto entry = topics_.begin(); entry != topics_.end();) {
      const Source source = entry->second->source;
      const bool has_timed_out = std::exchange(entry->second->has_timed_out, false);
      if (source != Source::none || has_timed_out) {
        const std::shared_ptr<Topic> held = entry->second;  // so that the iterator stays valid
        lock.unlock();
        refresh(*held, source, series);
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
      refresher_.emplace(interval, [this] { refresh(); });
    } catch (const std::system_error& error) {
      throw std::system_error(error.code(), "the producer cannot start its background thread");
    }
  }

 private:
  using Source = typename Topic::Source;

  void refresh(Topic& topic, Source source, QuerySeries& series) try {
    if (source == Source::own)
      update(topic, Query::topic, series);
    else
      update_or_use_template(topic, series);
  } catch (...) {  // NOLINT(bugprone-empty-catch)
    // [TP-13] No send is there to get the hook's exception. The cached route stays [RT-9].
  }

  MQFaultStrategy<Rule>& strategy_;
  NameServers& name_servers_;
  std::atomic<std::uint64_t> queries_ = 0;  ///< how many have begun

  std::mutex mutex_;                                      ///< never held during I/O
  std::map<std::string, std::shared_ptr<Topic>> topics_;  ///< Java: topicPublishInfoTable
  std::optional<support::PeriodicThread> refresher_;  ///< the last member, so that it ends first
};

}  // namespace sidestep::producer
