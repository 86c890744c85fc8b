// A description of some brokers, its generator, and the values of `classic` and `modern` for it.
// The properties ask the description who is isolated, and not the code under test.
#pragma once

#include <algorithm>

#include "proptests/queue_list.h"
#include "sidestep/core/classic_send.h"
#include "sidestep/core/modern_send.h"

namespace sidestep::proptests {

namespace classic = core::classic;
namespace modern = core::modern;

struct Broker {
  int queues = 1;         ///< in the route. 0 or -1: the broker has only other topics
  bool has_item = false;  ///< if false, the next three members do not count
  Millis isolation_left = 0;
  Millis latency = 0;
  bool unreachable = false;     ///< only `modern` knows this
  std::vector<Block> blocks{};  ///< its queues in an unusual list

  bool is_isolated() const { return has_item && isolation_left > 0; }
  bool is_reachable() const { return !has_item || !unreachable; }
};

struct Cluster {
  std::vector<Broker> brokers;
  Millis now = 0;
  std::int32_t counter = 0;

  BrokerId size() const { return static_cast<BrokerId>(brokers.size()); }
  const Broker& operator[](BrokerId broker) const { return brokers.at(broker); }
  std::vector<Queue> queues() const { return queue_list_of(brokers); }
};

inline std::ostream& operator<<(std::ostream& out, const Cluster& cluster) {
  out << "at " << cluster.now << " ms, counter " << cluster.counter;
  for (int id = 0; const Broker& broker : cluster.brokers) {
    out << "\n  broker " << id++ << ": " << broker.queues << " queue(s)";
    if (!broker.has_item) continue;
    out << ", available in " << broker.isolation_left << " ms, latency " << broker.latency << " ms"
        << (broker.unreachable ? ", unreachable" : "");
  }
  print_unusual_list(out, cluster.brokers);
  return out;
}

/// Up to about 16 brokers, with at least one queue.
inline rc::Gen<Cluster> any_cluster(rc::Gen<std::int32_t> counter = any_index()) {
  const auto broker = rc::gen::construct<Broker>(
      one_of<int>({1, 2, 3, 4, 0, 8, 64, -1}), one_of<bool>({false, true, true, true}),
      one_of<Millis>({0, 1, 2000, 30000, 600000, -1, -1000}), any_latency(),
      any_flag("unreachable"));
  const auto now = one_of<Millis>({1000, 1'800'000'000'000, core::kTimeEnd / 2});
  return rc::gen::suchThat(
             rc::gen::construct<Cluster>(any_brokers(broker, 16), now, std::move(counter)),
             [](const Cluster& cluster) { return !cluster.queues().empty(); })
      .as("cluster");
}

inline rc::Gen<BrokerId> any_broker(const Cluster& cluster) {
  return between<BrokerId>(0, cluster.size() - 1).as("broker");
}

/// A first attempt or a retry in a cluster.
struct Attempt {
  Cluster cluster;
  modern::SelectRequest request;
};

inline std::ostream& operator<<(std::ostream& out, const Attempt& attempt) {
  const modern::SelectRequest& request = attempt.request;
  if (request.last_broker == kNoBroker)
    out << "a first attempt";
  else
    out << "a retry after broker " << request.last_broker;
  if (request.reset_index) out << " with a reset to " << request.random_number;
  return out << ", " << attempt.cluster;
}

/// RapidCheck shrinks one member at a time, but removing a queue also changes whose turn it is. So
/// we finally try a first attempt for each pair of the brokers, with one queue each.
inline rc::Seq<Attempt> pairs_of_brokers(const Attempt& attempt) {
  const Cluster& cluster = attempt.cluster;
  if (cluster.size() <= 2 && cluster.queues().size() <= 2) return {};
  std::vector<Attempt> pairs;
  for (Broker first : cluster.brokers) {
    for (Broker second : cluster.brokers) {
      first.queues = 1;
      second.queues = 1;
      first.blocks.clear();
      second.blocks.clear();
      pairs.push_back({{{first, second}, cluster.now}, {.now = cluster.now}});
    }
  }
  return rc::seq::fromContainer(std::move(pairs));
}

/// `number` generates the counter, and the random number of a reset. The last broker may be one
/// beyond the table, which stands for a broker that has left.
inline rc::Gen<Attempt> any_attempt(const rc::Gen<std::int32_t>& number = any_signed_index()) {
  const auto make = [](const Cluster& cluster, bool is_retry, BrokerId last, bool reset,
                       int random) {
    last = is_retry ? last % (cluster.size() + 1) : kNoBroker;
    return Attempt{cluster, {last, reset, random, cluster.now}};
  };
  const auto attempt = rc::gen::apply(make, any_cluster(number), any_flag("retry"),
                                      between(0U, 16U), any_flag("reset"), number);
  return rc::gen::shrink(attempt, &pairs_of_brokers).as("attempt");
}

/// The arguments of modern's functions, with sendLatencyFaultEnable on.
struct ModernState {
  explicit ModernState(const Cluster& cluster) : topic{cluster.queues()}, counter{cluster.counter} {
    for (const Broker& broker : cluster.brokers) {
      const modern::FaultItem item{.present = true,
                                   .current_latency = broker.latency,
                                   .start_timestamp = cluster.now + broker.isolation_left,
                                   .reachable = !broker.unreachable};
      table.push_back(broker.has_item ? item : modern::FaultItem{});
    }
  }

  /// One selection of a series: stores the new state.
  modern::Selection select(modern::SelectRequest request) {
    const auto selected = select_one_message_queue(config, table, topic, counter, request);
    counter = selected.send_which_queue;
    return selected;
  }

  modern::Config config{.send_latency_fault_enable = true};
  modern::FaultTable table;
  modern::TopicPublishInfo topic;
  modern::ThreadLocalIndex counter;
};

/// The same for classic.
struct ClassicState {
  explicit ClassicState(const Cluster& cluster)
      : topic{cluster.queues(), {}}, counters{{cluster.counter}, {cluster.counter}} {
    for (const Broker& broker : cluster.brokers) {
      const classic::FaultItem item{.present = true,
                                    .current_latency = broker.latency,
                                    .start_timestamp = cluster.now + broker.isolation_left};
      table.push_back(broker.has_item ? item : classic::FaultItem{});
      topic.write_queue_nums.push_back(broker.queues);
    }
    if (topic.write_queue_nums.back() == -1) topic.write_queue_nums.pop_back();  // means the same
  }

  classic::Selection select(classic::SelectRequest request) {
    const auto selected = select_one_message_queue(config, table, topic, counters, request);
    counters = selected.counters;
    table = table_after(std::move(table), selected);
    topic = topic_after(std::move(topic), selected);
    return selected;
  }

  classic::Config config{.send_latency_fault_enable = true};
  classic::FaultTable table;
  classic::TopicPublishInfo topic;
  classic::Counters counters;
};

/// Defines the properties Classic.name and Modern.name. In the body, `State` is ClassicState or
/// ModernState. The RapidCheck of Debian 12 has no typed properties.
#define BOTH_RULES_PROP(name)                                \
  template <class State>                                     \
  void name();                                               \
  RC_GTEST_PROP(Classic, name, ()) { name<ClassicState>(); } \
  RC_GTEST_PROP(Modern, name, ()) { name<ModernState>(); }   \
  template <class State>                                     \
  void name()

}  // namespace sidestep::proptests
