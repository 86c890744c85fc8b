// The route of a topic, as a name server sends it. Java: TopicRouteData.
// A member is nullopt if the document has null or nothing there. See publish_info.h.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace sidestep {

inline constexpr std::int32_t kWritable = 2;  ///< [QL-10] the bit of `perm` for write permission

/// A topic's queue counts and permissions on one broker.
struct QueueData {
  std::optional<std::string> broker_name;
  std::int32_t read_queue_nums = 0;
  std::int32_t write_queue_nums = 0;
  std::int32_t perm = 0;
  std::int32_t topic_sys_flag = 0;
  bool operator==(const QueueData&) const = default;
};

/// The addresses of a broker's master and slaves, by broker id.
struct BrokerData {
  std::optional<std::string> broker_name;
  /// key 0 is the master
  std::optional<std::map<std::int64_t, std::optional<std::string>>> broker_addrs;
  bool operator==(const BrokerData&) const = default;
};

/// The entry of one broker in the queue mapping of a static topic: a topic with a fixed number of
/// logical queues, which can move between brokers.
struct QueueMapping {
  std::optional<std::string> bname;
  std::optional<std::string> scope;
  std::int64_t epoch = 0;
  std::int32_t total_queues = 0;
  /// Maps logical queue ids to the physical ones on the broker named `bname`.
  std::optional<std::map<std::int32_t, std::int32_t>> curr_id_map;
  bool operator==(const QueueMapping&) const = default;
};

/// The route of one topic. to_publish_info() converts it to a queue list.
struct RouteData {
  /// The order configuration: brokers and their queue counts in a fixed order, such as `a:4;b:8`.
  std::optional<std::string> order_topic_conf;
  std::optional<std::vector<QueueData>> queue_datas;
  std::optional<std::vector<BrokerData>> broker_datas;
  /// topicQueueMappingByBroker
  std::optional<std::map<std::string, QueueMapping>> topic_queue_mapping;
  bool operator==(const RouteData&) const = default;
};

}  // namespace sidestep
