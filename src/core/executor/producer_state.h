// The state that the executor keeps between events. Not part of the public interface.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "../../detail/broker_names.h"
#include "../../detail/turn_table.h"
#include "../event.h"
#include "../releases/counter.h"
#include "../releases/fault_table.h"
#include "../routes/route.h"
#include "../rule.h"

namespace sidestep::core {

using detail::BrokerNames;
using detail::TurnTable;

/// The publish info in use, with its cursors. Java: TopicPublishInfo, with its sendWhichQueue.
struct ActivePublishInfo {
  PublishInfo info;
  /// `info.queues` with the number of the broker that has the queue; the fallback of some Java
  /// releases overwrites entries [SE-12]
  std::vector<Queue> list;
  TurnTable turn;                           ///< `strict`: the turn of the list
  std::map<std::int32_t, Counter> cursors;  ///< by caller slot
};

/// What a producer knows about a topic. A topic without a route has an empty queue list [RT-1].
struct TopicEntry {
  /// shared with sends of Java releases [SL-19]
  std::shared_ptr<ActivePublishInfo> active = std::make_shared<ActivePublishInfo>();
  /// whether a route was ever installed, even by a refresh that then failed
  bool published = false;
  std::optional<RouteData> route;  ///< the newest route data that a refresh accepted
};

/// The fault table of the Java releases. It also keeps the order in which Java's hash table would
/// have the items.
/// Java: LatencyFaultTolerance, and the faultItemTable of LatencyFaultToleranceImpl.
class FaultItemTable {
 public:
  /// The fault item of a broker. A broker without one gets a default item whose `present` is false.
  JavaFaultItem& at(BrokerId broker);
  void remove(BrokerId broker);
  /// Stores a fault item. The item of a new broker goes to the end of its hash bucket.
  void put(BrokerId broker, const JavaFaultItem& item);
  JavaFaultTable table(std::size_t brokers);
  /// [FT-22] The brokers with a fault item, in the order of Java's ConcurrentHashMap(16).
  std::vector<BrokerId> in_table_order(const BrokerNames& names) const;
  /// The brokers with a fault item, sorted by name.
  std::vector<BrokerId> by_name(const BrokerNames& names) const;

 private:
  std::vector<JavaFaultItem> items_;
  std::vector<std::uint64_t> insertion_order_;
  std::uint64_t insertions_ = 0;
  std::size_t present_ = 0;
  /// the largest `present_` so far: Java's table never shrinks [FT-22]
  std::size_t max_present_ = 0;
};

/// The supplied random numbers, first in, first out.
class Entropy {
 public:
  void supply(const std::vector<std::int32_t>& random_numbers) {
    random_numbers_.insert(random_numbers_.end(), random_numbers.begin(), random_numbers.end());
  }
  RandomNumbers view() const {
    return {random_numbers_.data(), static_cast<std::uint32_t>(random_numbers_.size())};
  }
  void take(std::uint32_t n) {
    random_numbers_.erase(
        random_numbers_.begin(),
        random_numbers_.begin() + std::min<std::ptrdiff_t>(n, std::ssize(random_numbers_)));
  }

 private:
  std::vector<std::int32_t> random_numbers_;
};

/// The state of one producer, except its sends.
struct ProducerState {
  const Rule* rule = nullptr;
  Settings settings;
  Millis now = 0;
  BrokerNames names;
  std::map<std::string, TopicEntry> topics;
  Entropy entropy;
  std::vector<std::string>* isolated = nullptr;  ///< as in Executor::step()

  // `strict`
  std::vector<FaultItem> strict_items;  ///< by broker; may be shorter than `names`
  std::int64_t selections = 0;          ///< [ST-15]
  Millis usual_wait = 0;                ///< [ST-36]
  /// by broker: a buffer for the marks during a selection; otherwise all are empty
  std::vector<Mark> marks;

  // Java releases
  FaultItemTable java_items;
  std::vector<std::string> shuffle;
  std::map<std::int32_t, Counter> pick_cursors;  ///< the counters of pick, by caller slot

  /// The fault item of a broker in `strict`. A broker without one gets a new item.
  FaultItem& strict_item(BrokerId broker);
  void remove_fault_item(const std::string& name);
  /// The brokers with a fault item, in the order in which pick reads them. `shuffles`: after a
  /// shuffle.
  std::vector<BrokerId> pick_order(bool shuffles) const;
};

}  // namespace sidestep::core
