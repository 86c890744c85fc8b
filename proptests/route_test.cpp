// Step 2 of a send: from route data to the queue list. Spec: spec/route.md.
#include "proptests/generators.h"
#include "publish_info.h"

namespace sidestep::proptests {
namespace {

/// What a route says about one broker.
struct RouteEntry {
  std::string broker;
  int queues, perm;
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

// [QL-9] [QL-10] [QL-11] [QL-13]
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

// [QL-1] [QL-2]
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

}  // namespace
}  // namespace sidestep::proptests
