// A model of the Java client's queue selection and fault table, written to be read.
// Spec: spec/classic.md, spec/modern.md. It shares no logic and no table with the core.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace sidestep::model {

using Millis = std::int64_t;
using Thread = int;

/// The six ways in which Java releases select, each named after its first release. The model knows
/// what happens at a counter's overflow only for `classic` and `modern`.
enum Behaviour : std::uint8_t {
  v4_0_0,  ///< a retry looks for the last broker
  v4_8_0,  ///< a retry ignores the last broker; with sendLatencyFaultEnable off, each probe steps
           ///< the counter
  v4_9_8,  ///< as 4.8.0, but the fallback does not overwrite the list
  v5_1_1,  ///< as 4.8.0, but a retry avoids the last broker
  v5_1_4,  ///< as 5.2.0, but an unreachable broker is never available
  v5_2_0,  ///< two passes over the list, and shorter isolations
  classic = v4_0_0,
  modern = v5_2_0,
};

/// Java's latencyMax and notAvailableDuration: a latency of at least the key isolates for the
/// value.
using LatencyTable = std::map<Millis, Millis>;

/// [FT-2] [FT-3] Without the steps that isolate for 0 ms.
inline LatencyTable default_table(Behaviour behaviour) {
  if (behaviour < v5_1_4)
    return {{550, 30000}, {1000, 60000}, {2000, 120000}, {3000, 180000}, {15000, 600000}};
  return {{550, 2000}, {1800, 5000}, {3000, 6000}, {5000, 10000}, {15000, 30000}};
}
inline Millis latency_of_a_failure(Behaviour behaviour) {
  return behaviour < v5_1_4 ? 30000 : 10000;
}

struct Queue {
  std::string broker;
  std::int32_t id = 0;
  auto operator<=>(const Queue&) const = default;
};

/// One thread's value of a ThreadLocalIndex. It has none before its first step.
using Counter = std::optional<std::int32_t>;

/// Java's TopicPublishInfo. A changed route makes a new one.
struct Topic {
  explicit Topic(const std::map<std::string, std::int32_t>& write_queues) {
    for (const auto& [broker, count] : write_queues)
      for (std::int32_t id = 0; id < count; ++id) add({broker, id});
  }

  /// Appends any queue to the list, even one that it already has.
  void add(const Queue& queue) {
    route.push_back(queue);
    queues.push_back(queue);
  }
  /// [SE-21] The distinct ids of the broker's queues in the route.
  std::set<std::int32_t> ids_of(const std::string& broker) const {
    std::set<std::int32_t> ids;
    for (const Queue& queue : route)
      if (queue.broker == broker) ids.insert(queue.id);
    return ids;
  }

  std::vector<Queue> route;
  std::vector<Queue> queues;  ///< the same, until the fallback overwrites an entry
  std::map<Thread, Counter> send_which_queue;
};

struct FaultItem {
  Millis latency = 0;
  Millis until = 0;  ///< the end of the isolation
  bool reachable = true;
};

/// Java's MQFaultStrategy with its fault table. The caller sets `now` and `thread` between calls.
struct Strategy {
  Behaviour behaviour;
  bool send_latency_fault_enable;
  /// The first value of a counter, or the random number of a reset.
  std::function<std::int32_t()> random{};
  /// Stands for Java's shuffle: the broker with the lower tie-breaker comes first.
  std::function<std::uint32_t(const std::string& broker)> tie_breaker{};

  Millis now = 0;
  Thread thread = 0;
  LatencyTable table = default_table(behaviour);
  std::map<std::string, FaultItem> items{};
  std::map<Thread, Counter> which_item_worst{};
  /// If set, these see the arguments of each select() and update().
  std::function<void(const std::string& last, bool reset)> on_select{};
  std::function<void(const std::string& broker, Millis, bool failed, bool reachable)> on_update{};

  /// [FT-1] [FT-4] [FT-5] MQFaultStrategy.updateFaultItem
  void update(const std::string& broker, Millis latency, bool failed, bool reachable) {
    if (on_update) on_update(broker, latency, failed, reachable);
    if (!send_latency_fault_enable) return;
    const auto above = table.upper_bound(failed ? latency_of_a_failure(behaviour) : latency);
    isolate(broker, latency, above == table.begin() ? 0 : std::prev(above)->second, reachable);
  }

  /// [FT-6] [FT-7] LatencyFaultTolerance.updateFaultItem
  void isolate(const std::string& broker, Millis latency, Millis duration, bool reachable) {
    FaultItem& item = items[broker];
    if (behaviour < v5_1_4)
      item = {latency, now + duration};
    else
      item = {latency, duration > 0 ? std::max(item.until, now + duration) : item.until, reachable};
  }

  /// [FT-8] A broker without a fault item counts as reachable.
  bool is_reachable(const std::string& broker) const {
    return !items.contains(broker) || items.at(broker).reachable;
  }

  /// [FT-9] A broker is available from the very moment at which its isolation ends.
  bool is_available(const std::string& broker) const {
    if (behaviour == v5_1_4 && !is_reachable(broker)) return false;
    return !items.contains(broker) || now >= items.at(broker).until;
  }

  std::optional<std::string> pick_one_at_least() {
    std::vector<std::string> brokers;
    for (const auto& [broker, item] : items)
      if (item.reachable) brokers.push_back(broker);
    // [FT-20] Only a broker with a fault item can be picked.
    if (brokers.empty()) return std::nullopt;
    std::ranges::stable_sort(brokers, {}, tie_breaker);
    // [FT-25] The newer releases only shuffle.
    if (behaviour >= v5_1_4) return brokers[0];

    // [FT-21] Available brokers come first, then fast ones, then those that are back soon.
    std::ranges::stable_sort(brokers, {}, [&](const std::string& broker) {
      return std::tuple(!is_available(broker), items[broker].latency, items[broker].until);
    });
    const std::size_t half = brokers.size() / 2;
    // [FT-23] The brokers of the better half take turns.
    return brokers[half == 0 ? 0 : step(which_item_worst[thread]) % half];
  }

  /// MQFaultStrategy.selectOneMessageQueue. The topic must have a queue. `last` is the broker of
  /// the previous attempt, or empty. `reset` is Java's resetIndex.
  Queue select(Topic& topic, const std::string& last, bool reset) {
    if (on_select) on_select(last, reset);
    std::optional<Queue> queue;
    if (!send_latency_fault_enable)
      queue = select_in_turn(topic, last);
    else if (behaviour < v5_1_4)
      queue = select_classic(topic, last);
    else
      queue = select_modern(topic, last, reset);
    return queue ? *queue : next_queue(topic);
  }

 private:
  using Filter = std::function<bool(const std::string& broker)>;

  /// [SE-5] While isolation is off, a selection avoids only the last broker.
  std::optional<Queue> select_in_turn(Topic& topic, const std::string& last) {
    const Filter is_other = [&](auto& broker) { return broker != last; };
    return behaviour == v4_0_0 ? look_ahead(topic, is_other) : walk(topic, is_other);
  }

  /// [SE-18] [SE-20] Prefers another available broker, and then another reachable one.
  std::optional<Queue> select_modern(Topic& topic, const std::string& last, bool reset) {
    // [IX-8] A reset continues from a random index.
    if (reset) topic.send_which_queue[thread] = (random() & INT32_MAX) % INT32_MAX;
    const auto queue = walk(topic, [&](auto& b) { return b != last && is_available(b); });
    return queue ? queue : walk(topic, [&](auto& b) { return b != last && is_reachable(b); });
  }

  std::optional<Queue> select_classic(Topic& topic, const std::string& last) {
    // [SE-8] The releases differ in what a retry makes of the last broker.
    const Filter fits = [&](auto& broker) {
      if (behaviour == v4_0_0 && !last.empty() && broker != last) return false;
      if (behaviour == v5_1_1 && broker == last) return false;
      return is_available(broker);
    };
    if (const auto queue = look_ahead(topic, fits)) return queue;

    // [SE-11] No queue fits, so the fault table decides.
    const std::optional<std::string> picked = pick_one_at_least();
    // [SE-16] With an empty table, the next queue in turn is taken.
    if (!picked) return std::nullopt;
    const std::set<std::int32_t> ids = topic.ids_of(*picked);
    if (ids.empty()) {
      // [SE-15] The broker is not in this topic, and loses its item for all topics.
      items.erase(*picked);
      return std::nullopt;
    }
    Queue& entry = next_queue(topic);
    const auto index = static_cast<std::ptrdiff_t>(step(topic.send_which_queue[thread]));
    const Queue queue{*picked, *std::next(ids.begin(), index % std::ssize(ids))};
    // [SE-12] Java changes the list's own object, so the list loses a queue.
    if (behaviour != v4_9_8) entry = queue;
    return queue;
  }

  /// [SE-17] The next queue whose broker fits. Each probe steps the counter.
  std::optional<Queue> walk(Topic& topic, const Filter& fits) {
    for (std::size_t i = 0; i < topic.queues.size(); ++i)
      if (const Queue& queue = next_queue(topic); fits(queue.broker)) return queue;
    return std::nullopt;
  }

  /// [SE-7] The same, but the counter steps only once.
  std::optional<Queue> look_ahead(Topic& topic, const Filter& fits) {
    const std::size_t index = step(topic.send_which_queue[thread]);
    for (std::size_t i = 0; i < topic.queues.size(); ++i) {
      // [IX-1] Java's int wraps around.
      const auto wrapped = static_cast<std::int32_t>(index + i);
      const Queue& queue = topic.queues[abs_or_zero(wrapped) % topic.queues.size()];
      if (fits(queue.broker)) return queue;
    }
    return std::nullopt;
  }

  /// [SE-3] Plain round robin.
  Queue& next_queue(Topic& topic) {
    return topic.queues[step(topic.send_which_queue[thread]) % topic.queues.size()];
  }

  /// [IX-2] [IX-6] Steps a counter, and returns its index.
  std::size_t step(Counter& counter) const {
    counter = static_cast<std::int32_t>(std::int64_t{counter ? *counter : random()} + 1);
    if (behaviour < v5_1_4) counter = static_cast<std::int32_t>(abs_or_zero(*counter));
    return static_cast<std::size_t>(*counter & INT32_MAX);
  }

  static std::size_t abs_or_zero(std::int32_t number) {
    return number == INT32_MIN ? 0 : static_cast<std::size_t>(std::abs(number));
  }
};

}  // namespace sidestep::model
