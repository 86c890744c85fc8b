// Random route data and messages.
#include <algorithm>

#include "proptests/generators/generate.h"

namespace sidestep::proptests {
namespace {

core::QueueData random_queue_data(support::Random& random, const std::string& broker) {
  core::QueueData data;
  data.broker_name = broker;
  data.write_queue_nums = static_cast<std::int32_t>(random.between(1, 3));
  data.read_queue_nums =
      random.percent(70) ? data.write_queue_nums : static_cast<std::int32_t>(random.between(0, 5));
  data.perm = random.percent(88) ? 6 : random.of<std::int32_t>({0, 1, 2, 3, 4, 5, 7});
  if (random.percent(5)) data.write_queue_nums = random.of<std::int32_t>({0, -1, 8});
  if (random.percent(3)) data.topic_sys_flag = static_cast<std::int32_t>(random.below(4));
  return data;
}

core::BrokerData random_broker_data(support::Random& random, const std::string& broker) {
  core::BrokerData data;
  data.broker_name = broker;
  // short, so that a copy allocates nothing
  const std::string address = "127.0.0." + std::to_string(1 + random.below(200)) + ":1";
  data.broker_addrs.emplace();
  if (random.percent(94)) (*data.broker_addrs)[0] = address;
  if (random.percent(20)) (*data.broker_addrs)[1] = "127.0.1.1:1";
  if (random.percent(2)) (*data.broker_addrs)[0] = std::nullopt;
  return data;
}

/// The queue mapping of a static topic. All brokers share one scope: two scopes could give equal
/// ids, whose order Java leaves open.
std::map<std::string, core::QueueMapping> random_mapping(support::Random& random,
                                                         const std::vector<std::string>& brokers) {
  std::map<std::string, core::QueueMapping> mapping;
  const auto total = static_cast<std::int32_t>(random.between(0, 6));
  std::int32_t next = 0;
  for (const std::string& broker : brokers) {
    core::QueueMapping part;
    part.bname = broker;
    part.scope = "s1";
    part.epoch = random.between(1, 3);
    part.total_queues =
        random.percent(80) ? total : static_cast<std::int32_t>(random.between(0, 6));
    part.curr_id_map.emplace();
    for (std::size_t i = random.below(4); i > 0; --i)
      (*part.curr_id_map)[next++] = static_cast<std::int32_t>(random.below(3));
    if (random.percent(10)) ++next;
    mapping[broker] = std::move(part);
  }
  if (random.percent(6)) mapping.begin()->second.scope.reset();
  if (random.percent(3)) mapping.begin()->second.curr_id_map.reset();
  return mapping;
}

/// Changes the route into one that no correct name server sends.
void corrupt_route(support::Random& random, core::RouteData& route) {
  switch (random.below(8)) {
    case 0: route.queue_datas.reset(); break;
    case 1: route.broker_datas.reset(); break;
    case 2:
      route.queue_datas->push_back(
          random_queue_data(random, *random.of(*route.queue_datas).broker_name));
      break;
    case 3:
      route.broker_datas->push_back(
          random_broker_data(random, *random.of(*route.broker_datas).broker_name));
      break;
    case 4: route.broker_datas->erase(route.broker_datas->begin()); break;
    case 5: route.queue_datas->clear(); break;
    case 6: route.broker_datas->front().broker_addrs.reset(); break;
    case 7:
      (random.percent(50) ? route.queue_datas->front().broker_name
                          : route.broker_datas->front().broker_name)
          .reset();
      break;
  }
}

/// Gives the queue data 32 to 500 queues together.
void add_many_queues(support::Random& random, core::RouteData& route) {
  if (!route.queue_datas || route.queue_datas->empty()) return;
  const auto parts = static_cast<std::int64_t>(route.queue_datas->size());
  for (core::QueueData& data : *route.queue_datas) {
    data.write_queue_nums =
        static_cast<std::int32_t>(random.between((31 + parts) / parts, 500 / parts));
    data.perm = 6;
  }
}

}  // namespace

std::string random_order_conf(support::Random& random, const NamePool& names) {
  static const std::vector<std::string> kBadEntries = {"a:x;b:2",    "b;a:1",  "a b:2;a:2",
                                                       "a:2;:1;b:1", "b:1;a:", "a:2147483648;b:3"};
  if (names.strict && random.percent(40)) return random.of(kBadEntries);
  static const std::vector<std::string> kPool = {
      "a:2;b:1", "b:1;a:2;", "a:1;b:2;a:2", "a",     "a:",       ";", "a:x", "a: 2", "a:-1",
      "a:0",     "a:+2",     ":2",          "a:2:9", "a:4;;b:2", "",  " ",   ";a:2", "a:2;;"};
  if (random.percent(40)) return random.of(kPool);
  std::string conf;
  for (const std::string& broker : random.some(names.brokers, 80))
    conf += (conf.empty() ? "" : ";") + broker + ":" + std::to_string(random.between(1, 3));
  return conf;
}

core::RouteData random_route(support::Random& random, const NamePool& names) {
  std::vector<std::string> brokers =
      random.percent(60) ? names.brokers : random.some(names.brokers, 70);
  if (brokers.empty()) brokers = names.brokers;
  random.shuffle(brokers);
  core::RouteData route;
  route.queue_datas.emplace().reserve(brokers.size());
  route.broker_datas.emplace().reserve(brokers.size());
  for (const std::string& broker : brokers) {
    route.queue_datas->push_back(random_queue_data(random, broker));
    route.broker_datas->push_back(random_broker_data(random, broker));
  }
  random.shuffle(*route.broker_datas);
  if (random.percent(12))
    route.order_topic_conf = random_order_conf(random, names);
  else if (random.percent(names.static_topics ? 10 : 2))
    route.topic_queue_mapping = random_mapping(random, brokers);
  if (random.percent(10)) corrupt_route(random, route);
  if (names.strict && random.percent(2)) add_many_queues(random, route);
  return route;
}

core::RouteData next_route(support::Random& random, core::RouteData route) {
  const bool can_lose = route.queue_datas && route.broker_datas && route.broker_datas->size() > 1;
  if (!can_lose || random.percent(60)) return changed_route(random, std::move(route));
  const std::optional<std::string> lost = random.of(*route.broker_datas).broker_name;
  std::erase_if(*route.broker_datas,
                [&](const core::BrokerData& data) { return data.broker_name == lost; });
  std::erase_if(*route.queue_datas,
                [&](const core::QueueData& data) { return data.broker_name == lost; });
  if (route.topic_queue_mapping && lost) route.topic_queue_mapping->erase(*lost);
  return route;
}

core::RouteData changed_route(support::Random& random, core::RouteData route) {
  switch (random.below(4)) {
    case 0: break;
    case 1:
      if (route.queue_datas) random.shuffle(*route.queue_datas);
      if (route.broker_datas) random.shuffle(*route.broker_datas);
      break;
    case 2:
      if (route.queue_datas && !route.queue_datas->empty())
        route.queue_datas->front().read_queue_nums += 1;
      break;
    case 3:
      if (route.broker_datas && !route.broker_datas->empty())
        route.broker_datas->back() =
            random_broker_data(random, route.broker_datas->back().broker_name.value_or("a"));
      break;
  }
  return route;
}

const std::vector<std::string>& notable_topics() {
  static const std::vector<std::string> kTopics = {
      "T1",
      "T2",
      "%DLQ%g",
      "%RETRY%g",
      "a|b-c_d",  // legal
      "",
      " ",
      "\t",
      "\t\n",
      "\u3000",  // blank
      "a b",
      "T\n",
      "T.1",
      "T/1",
      "\u00e9",
      "T\u3042",
      "T\U0001D4B3",  // characters
      "TBW102",
      "AUTO_CREATE_TOPIC_KEY",  // template topics
      "SCHEDULE_TOPIC_XXXX",
      "RMQ_SYS_TRANS_HALF_TOPIC",
      "RMQ_SYS_TRANS_OP_HALF_TOPIC",  // forbidden by some rules
      "TRANS_CHECK_MAX_TIME_TOPIC",
      "SELF_TEST_TOPIC",
      "OFFSET_MOVED_EVENT",
      "RMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC",
      "RMQ_SYS_ROCKSDB_TRANS_OP_HALF_TOPIC",
      "RMQ_SYS_TRACE_TOPIC"};
  return kTopics;
}

core::Validate random_message(support::Random& random) {
  core::Validate message;
  message.message = !random.percent(4);
  if (!random.percent(5)) message.topic = random.of(notable_topics());
  if (random.percent(25))
    message.topic = std::string(random.of<std::size_t>({126, 127, 128, 254, 255, 256}), 'x') +
                    (random.percent(10) ? "." : "");
  if (random.percent(20)) message.max_message_size = random.of<std::int64_t>({0, 1, 100, 1 << 22});
  if (!random.percent(5))
    message.body_size = random.of<std::int64_t>({0, 1, 10, 100, 101, 1 << 20});
  return message;
}

core::RouteData route_of(const std::vector<std::string>& brokers, std::int32_t queues) {
  core::RouteData route;
  route.queue_datas.emplace();
  route.broker_datas.emplace();
  for (const std::string& broker : brokers) {
    route.queue_datas->push_back({broker, queues, queues, 6, 0});
    route.broker_datas->push_back(
        {broker, std::map<std::int64_t, std::optional<std::string>>{{0, "127.0.0.1:10911"}}});
  }
  return route;
}

}  // namespace sidestep::proptests
