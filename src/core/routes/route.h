// Publish info: the queue list that a producer makes from route data. Spec: spec/route.md (RT, QL).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "../event.h"

namespace sidestep::core {

/// [QL-14] The length of the longest queue list. Route data that would give a longer one are
/// refused.
inline constexpr std::size_t kMaxQueues = 65536;

/// The publish info of a topic. Java: TopicPublishInfo.
struct PublishInfo {
  std::vector<QueueName> queues;  ///< the queue list, in its order
  bool order = false;             ///< the list comes from an order configuration
  /// Java releases: the queue data, in which the fallback looks up write queue numbers [SE-21].
  /// They are sorted by broker name if the list was made from them. nullopt: the route has none, or
  /// there is no route yet.
  std::optional<std::vector<QueueData>> queue_datas;
  /// `strict`, static topics: the broker that has each queue [QL-16]; else empty
  std::vector<std::string> owners{};
  /// `strict`: the bad entries of the order configuration that were left out [QL-15]
  std::vector<std::string> skipped{};
  /// Java releases: like `owners`, but only for the address of a request.
  /// Java: topicEndPointsTable.
  std::vector<std::string> endpoints{};
};

/// A topic before a refresh: its publish info, and its latest route data. nullptr: no route yet.
struct KnownRoute {
  const PublishInfo& info;
  const RouteData* route = nullptr;
};

/// The result of a refresh.
struct Refresh {
  /// replaces the previous publish info; nullopt: the previous one stays
  std::optional<PublishInfo> info;
  std::optional<Fault> fault;  ///< may be set together with `info` [RT-13]
  /// `strict`: the bad entries of the new route's order configuration [QL-15]
  std::vector<std::string> skipped{};
  bool keeps_cursors = false;  ///< the cursors stay, although the publish info is replaced
  /// the fault items of brokers that no route names any more are removed [ST-6]
  bool removes_lost_brokers = false;
};

/// [RT-5] Adapts the route of the template topic, so that it can be used for another topic.
RouteData from_template(RouteData route, std::int32_t default_queue_nums);

}  // namespace sidestep::core
