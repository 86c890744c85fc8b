// Step 2 of a send: from route data to the queue list. Spec: spec/route.md.
#include <set>

#include "proptests/generators.h"
#include "sidestep/publish_info.h"

namespace sidestep::proptests {
namespace {

/// What a route says about one broker.
struct RouteEntry {
  std::string broker;
  int queues;
  int perm;
  bool has_master;
};

std::ostream& operator<<(std::ostream& out, const RouteEntry& entry) {
  return out << "\n  " << entry.broker << ": " << entry.queues << " queue(s), perm " << entry.perm
             << (entry.has_master ? "" : ", no master");
}

/// Brokers with distinct names, in any order.
rc::Gen<std::vector<RouteEntry>> any_entries() {
  const auto name = one_of<std::string>({"a", "b", "c", "d", "a2", "a10", "A", "B", "broker-a"});
  const auto entry = rc::gen::construct<RouteEntry>(name, between(-1, 4), between(0, 7),
                                                    one_of<bool>({true, true, false}));
  const auto entries = rc::gen::uniqueBy<std::vector<RouteEntry>>(
      entry, [](const RouteEntry& e) { return e.broker; });
  return rc::gen::resize(6, entries).as("brokers");
}

RouteData route_with(const std::vector<RouteEntry>& entries) {
  RouteData route{{}, std::vector<QueueData>(), std::vector<BrokerData>(), {}};
  for (const auto& [broker, queues, perm, has_master] : entries) {
    route.queue_datas->push_back({broker, /*read_queue_nums=*/8, queues, perm});
    route.broker_datas->push_back({broker, {{{has_master ? 0 : 1, "host:1"}}}});
  }
  return route;
}

// [QL-9] [QL-10] [QL-11] [QL-13] The usual route, of a topic that is neither ordered nor static.
RC_GTEST_PROP(Route, lists_the_writable_queues_of_masters_by_name, ()) {
  const std::vector<RouteEntry> entries = *any_entries();
  std::vector<MessageQueue> expected;
  for (const auto& [broker, queues, perm, has_master] : entries) {
    if ((perm & 2) == 0 || !has_master) continue;
    for (int id = 0; id < queues; ++id) expected.push_back({broker, id});
  }
  std::ranges::stable_sort(expected, {}, &MessageQueue::broker_name);

  RC_ASSERT(std::get<PublishInfo>(to_publish_info(route_with(entries))).list.queues == expected);
}

// [QL-1] [QL-2] orderTopicConf takes precedence over the brokers' queue data.
RC_GTEST_PROP(Route, order_configuration_alone_defines_the_list, ()) {
  const std::vector<RouteEntry> entries = *any_entries();
  RC_PRE(!entries.empty());
  RouteData route = route_with(entries);
  std::string& configuration = route.order_topic_conf.emplace();
  std::vector<MessageQueue> expected;
  for (const RouteEntry& entry : entries) {
    configuration += entry.broker + ":" + std::to_string(entry.queues) + ";";
    for (int id = 0; id < entry.queues; ++id) expected.push_back({entry.broker, id});
  }

  RC_ASSERT(std::get<PublishInfo>(to_publish_info(route)).list.queues == expected);
}

// [QL-6] [QL-7] [QL-16] Several brokers may claim a queue, and the highest epoch wins.
RC_GTEST_PROP(Route, a_static_queue_belongs_to_its_newest_entry, ()) {
  RouteData route;
  route.topic_queue_mapping.emplace();
  std::int32_t total = 0;
  std::map<std::int32_t, std::set<std::pair<std::int64_t, std::string>>> claims;  // epoch, broker
  for (const std::string broker : {"a", "b", "c"}) {
    QueueMapping entry{
        broker, "__global__", *between(-2, 1).as("epoch"), *between(0, 4).as("total"), {}};
    entry.curr_id_map.emplace();
    if (entry.epoch >= -1) total = std::max(total, entry.total_queues);
    for (const std::int32_t id : *list_of(between(0, 4), 4).as("ids")) {
      entry.curr_id_map->emplace(id, 0);
      claims[id].emplace(entry.epoch, broker);
    }
    route.topic_queue_mapping->emplace(broker, entry);
  }
  const std::string mock_broker = "__syslo__global__";
  QueueList expected;
  for (std::int32_t id = 0; id < total; ++id) {
    expected.queues.push_back({mock_broker, id});
    expected.owners.push_back(claims.contains(id) ? claims[id].rbegin()->second : mock_broker);
  }

  const QueueList list = std::get<PublishInfo>(to_publish_info(route)).list;
  RC_ASSERT(list.queues == expected.queues);
  RC_ASSERT(list.owners == expected.owners);
}

// [RT-5] A topic that does not exist yet borrows the route of the default topic.
RC_GTEST_PROP(Route, a_template_offers_at_most_its_read_queues, ()) {
  const std::int32_t reads = *between(0, 8).as("reads");
  const std::int32_t writes = *between(0, 8).as("writes");
  const std::int32_t wanted = *between(1, 8).as("defaultTopicQueueNums");
  RouteData route = route_with({{.broker = "a", .queues = writes, .perm = 7, .has_master = true}});
  route.queue_datas->front().read_queue_nums = reads;

  const auto converted = to_publish_info(from_template(route, wanted));
  RC_ASSERT(std::ssize(std::get<PublishInfo>(converted).list.queues) == std::min(reads, wanted));
}

// [QL-14] The limit applies to the whole list, not to each broker.
RC_GTEST_PROP(Route, the_limit_counts_all_brokers, ()) {
  // A list at the limit takes milliseconds, so most cases are above it, and fail at broker b.
  const std::int32_t first = *between(1, 1000).as("queues of a");
  const std::int32_t excess = *between(0, 100).as("queues above the limit");
  RouteData route;
  route.order_topic_conf =
      "a:" + std::to_string(first) + ";b:" + std::to_string(kMaxQueues - first + excess);

  RC_ASSERT(std::holds_alternative<RouteError>(to_publish_info(route)) == (excess > 0));
}

}  // namespace
}  // namespace sidestep::proptests
