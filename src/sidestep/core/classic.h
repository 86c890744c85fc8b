// The classic algorithm: the fault strategy of the Java clients 4.0.0 to 4.7.1, defects included.
// Each Java method is one pure function of the same name. Spec: spec/classic.md.
//
//   table = update_fault_item(config, std::move(table), {.broker = 0, .isolation = true}, now);
//   Selection selected = select_one_message_queue(config, table, tp_info, counters, {.now = now});
//   counters = selected.counters;
//   table = table_after(std::move(table), selected);      // the fallback may remove a fault item
//   tp_info = topic_after(std::move(tp_info), selected);  // or overwrite a queue
//
// The caller keeps the state, and passes the time and the random numbers. No function allocates if
// the state is moved into it; without std::move, it returns an updated copy.
//
// Preconditions are not checked; <fault_strategy.h> does that for you. Times are in ms, and each
// `now` is 0 <= now < kTimeEnd.
//
// formal/classic proves statements about this very text, so it uses only the plain C++ that
// formal/common/translate.py lists.
#pragma once

#include "java_common.h"

namespace sidestep::core::classic {

using java::java_add, java::java_get, java::java_size, java::kIntMax, java::kIntMin;
using java::ThreadLocalIndex;

// ---- Values ----

/// The settings of Java's MQFaultStrategy.
struct Config {
  bool send_latency_fault_enable = false;
  /// [FT-2] A latency of at least latency_max[i] isolates a broker for not_available_duration[i].
  /// Both have the same length, and each duration is 0 <= ms < kTimeEnd.
  std::vector<Millis> latency_max = {50, 100, 550, 1000, 2000, 3000, 15000};
  std::vector<Millis> not_available_duration = {0, 0, 30000, 60000, 120000, 180000, 600000};
  bool operator==(const Config&) const = default;
};
/// A failed attempt counts as this latency.
inline constexpr Millis kErrorLatency = 30000;

struct FaultItem {
  bool present = false;  ///< false: the broker has no fault item
  Millis current_latency = 0;
  Millis start_timestamp = 0;  ///< the broker is available from then on
  /// [FT-22] In place of Java's shuffle: among equal items, the lower number comes first. Only the
  /// caller changes it, to a random number before each pick.
  std::uint32_t tie_breaker = 0;
  bool operator==(const FaultItem&) const = default;
};

/// Java's faultItemTable, which all topics share. It is indexed by broker, so a new table for n
/// brokers is FaultTable(n), with n <= kNoBroker.
using FaultTable = std::vector<FaultItem>;

/// The queues of one topic.
struct TopicPublishInfo {
  std::vector<Queue> message_queue_list;  ///< 1 .. kIntMax queues, on brokers within the table
  /// By broker, and no longer than the table. -1 or no element: the topic is not on that broker.
  std::vector<std::int32_t> write_queue_nums;
  bool operator==(const TopicPublishInfo&) const = default;
};

/// The counters of one thread.
struct Counters {
  ThreadLocalIndex send_which_queue{};  ///< for the topic
  ThreadLocalIndex which_item_worst{};  ///< for the fault table
  bool operator==(const Counters&) const = default;
};

/// The selected queue, and all that the selection changes.
struct Selection {
  Queue mq{};
  std::int32_t position = 0;     ///< in the list
  Counters counters{};           ///< for the next selection
  bool overwrites = false;       ///< `mq` replaces the queue at this position: topic_after()
  BrokerId removed = kNoBroker;  ///< this broker loses its fault item: table_after()
  bool operator==(const Selection&) const = default;
};

// ---- Java's ThreadLocalIndex ----

/// [IX-1] Java's Math.abs, which leaves the least int negative.
[[nodiscard]] inline std::int32_t java_abs(std::int32_t a) {
  return a < 0 && a != kIntMin ? 0 - a : a;
}

/// [IX-2] In spite of its name it returns the new value. That is never negative: 0 follows the
/// largest int.
[[nodiscard]] inline ThreadLocalIndex get_and_increment(ThreadLocalIndex counter) {
  counter.value = java_abs(java_add(counter.value, 1));
  if (counter.value < 0) counter.value = 0;
  return counter;
}

// ---- Java's LatencyFaultTolerance ----
// Each broker must be less than table.size().

struct ItemUpdate {
  BrokerId broker = kNoBroker;
  Millis current_latency = 0;
  Millis not_available_duration = 0;  ///< 0 <= ms < kTimeEnd
};

/// [FT-6] Isolates the broker for exactly the given duration from `now`.
[[nodiscard]] inline FaultTable update_fault_item(FaultTable table, ItemUpdate update, Millis now) {
  // Defect: a fast response to an older attempt ends an isolation that has just begun.
  table[update.broker] = {.present = true,
                          .current_latency = update.current_latency,
                          .start_timestamp = now + update.not_available_duration,
                          .tie_breaker = table[update.broker].tie_breaker};
  return table;
}

/// [FT-9] A broker that was never tried has no fault item and counts as available.
[[nodiscard]] inline bool is_available(const FaultTable& table, BrokerId broker, Millis now) {
  return !table[broker].present || now >= table[broker].start_timestamp;
}

/// Removes the fault item, which ends an isolation.
[[nodiscard]] inline FaultTable remove(FaultTable table, BrokerId broker) {
  table[broker] = {.present = false, .tie_breaker = table[broker].tie_breaker};
  return table;
}

/// [FT-21] [FT-22] Java: FaultItem.compareTo. Available brokers come first, then fast ones, then
/// those that are back soon.
[[nodiscard]] inline bool sorts_before(const FaultTable& table, BrokerId a, BrokerId b,
                                       Millis now) {
  if (is_available(table, a, now) && !is_available(table, b, now)) return true;
  if (is_available(table, b, now) && !is_available(table, a, now)) return false;
  const FaultItem one = table[a];
  const FaultItem other = table[b];
  if (one.current_latency != other.current_latency)
    return one.current_latency < other.current_latency;
  if (one.start_timestamp != other.start_timestamp)
    return one.start_timestamp < other.start_timestamp;
  return one.tie_breaker != other.tie_breaker ? one.tie_breaker < other.tie_breaker : a < b;
}

/// Where Java's sort puts the item. Counting needs no memory, unlike sorting.
[[nodiscard]] inline std::int64_t rank_of(const FaultTable& table, BrokerId broker, Millis now) {
  std::int64_t rank = 0;
  for (BrokerId b = 0; b < table.size(); ++b)
    if (table[b].present && sorts_before(table, b, broker, now)) ++rank;
  return rank;
}

struct Pick {
  BrokerId broker = kNoBroker;          ///< kNoBroker: no broker has a fault item
  ThreadLocalIndex which_item_worst{};  ///< the counter for the next pick
  bool operator==(const Pick&) const = default;
};

/// [FT-20] [FT-23] Takes the brokers of the better half in turn.
[[nodiscard]] inline Pick pick_one_at_least(const FaultTable& table,
                                            ThreadLocalIndex which_item_worst, Millis now) {
  std::int64_t items = 0;
  for (BrokerId b = 0; b < table.size(); ++b)
    if (table[b].present) ++items;
  std::int64_t rank = 0;
  if (items / 2 > 0) {
    which_item_worst = get_and_increment(which_item_worst);
    // Defect: the better half may have isolated brokers, although another broker is available.
    rank = which_item_worst.value % (items / 2);
  }
  for (BrokerId b = 0; b < table.size(); ++b)
    if (table[b].present && rank_of(table, b, now) == rank) return {b, which_item_worst};
  return {kNoBroker, which_item_worst};
}

// ---- Java's TopicPublishInfo ----

/// [SE-21] In spite of its name it returns the broker's number of queues, or -1.
[[nodiscard]] inline std::int32_t get_queue_id_by_broker(const TopicPublishInfo& tp_info,
                                                         BrokerId broker) {
  return broker < tp_info.write_queue_nums.size() ? tp_info.write_queue_nums[broker] : -1;
}

/// [IX-7] The queue that is `i` steps after the counter, for i >= 0.
[[nodiscard]] inline Selection queue_at(const TopicPublishInfo& tp_info, Counters counters,
                                        std::int32_t i) {
  const std::int32_t index = java_add(counters.send_which_queue.value, i);
  // Defect: an index that has overflowed walks backwards, so a round may miss queues.
  std::int32_t pos = java_abs(index) % java_size(tp_info.message_queue_list);
  if (pos < 0) pos = 0;
  return {java_get(tp_info.message_queue_list, pos), pos, counters};
}

/// [SE-3] The next queue in turn.
[[nodiscard]] inline Selection select_one_message_queue(const TopicPublishInfo& tp_info,
                                                        Counters counters) {
  counters.send_which_queue = get_and_increment(counters.send_which_queue);
  return queue_at(tp_info, counters, 0);
}

/// [SE-5] The next queue of another broker, if there is one. kNoBroker: a first attempt.
[[nodiscard]] inline Selection select_one_message_queue(const TopicPublishInfo& tp_info,
                                                        Counters counters, BrokerId last_broker) {
  if (last_broker == kNoBroker) return select_one_message_queue(tp_info, counters);
  counters.send_which_queue = get_and_increment(counters.send_which_queue);
  for (std::int32_t i = 0; i < java_size(tp_info.message_queue_list); ++i) {
    const Selection probe = queue_at(tp_info, counters, i);
    if (probe.mq.broker != last_broker) return probe;
  }
  return select_one_message_queue(tp_info, counters);
}

// ---- Java's MQFaultStrategy ----

/// The attempt for which a queue is selected.
struct SelectRequest {
  BrokerId last_broker = kNoBroker;  ///< of the previous attempt; kNoBroker for a first attempt
  Millis now = 0;
};

/// [SE-7] The queue for an attempt: on an available broker, else on that of pick_one_at_least().
[[nodiscard]] inline Selection select_one_message_queue(const Config& config,
                                                        const FaultTable& table,
                                                        const TopicPublishInfo& tp_info,
                                                        Counters counters, SelectRequest request) {
  if (!config.send_latency_fault_enable)
    return select_one_message_queue(tp_info, counters, request.last_broker);

  // Defect: the counter steps only once, so the queue after an isolated broker gets its share.
  counters.send_which_queue = get_and_increment(counters.send_which_queue);
  for (std::int32_t i = 0; i < java_size(tp_info.message_queue_list); ++i) {
    const Selection probe = queue_at(tp_info, counters, i);
    // [SE-8] Defect: a retry looks for the broker that has just failed.
    const bool is_wanted =
        request.last_broker == kNoBroker || probe.mq.broker == request.last_broker;
    if (is_available(table, probe.mq.broker, request.now) && is_wanted) return probe;
  }

  // [SE-11] Defect: a broker that was never tried has no fault item, so it cannot be picked.
  const Pick not_best = pick_one_at_least(table, counters.which_item_worst, request.now);
  counters.which_item_worst = not_best.which_item_worst;
  const std::int32_t write_queue_nums = get_queue_id_by_broker(tp_info, not_best.broker);
  Selection selected = select_one_message_queue(tp_info, counters);
  if (write_queue_nums > 0) {
    const ThreadLocalIndex id = get_and_increment(selected.counters.send_which_queue);
    selected.counters.send_which_queue = id;
    // [SE-12] Defect: this overwrites the list, which loses a queue until the route changes.
    selected.mq = Queue{not_best.broker, id.value % write_queue_nums};
    selected.overwrites = true;
  } else {
    // [SE-15] Defect: the broker belongs to another topic, and this ends its isolation there.
    // [SE-16] An empty fault table has nothing to remove.
    selected.removed = not_best.broker;
  }
  return selected;
}

/// [SE-12] The topic after a selection from it. Java changes the list's own object.
[[nodiscard]] inline TopicPublishInfo topic_after(TopicPublishInfo tp_info, Selection selected) {
  if (selected.overwrites)
    tp_info.message_queue_list[static_cast<std::size_t>(selected.position)] = selected.mq;
  return tp_info;
}

/// [SE-15] The table after a selection that has read it.
[[nodiscard]] inline FaultTable table_after(FaultTable table, Selection selected) {
  if (selected.removed == kNoBroker) return table;
  return remove(std::move(table), selected.removed);
}

/// [FT-1] The duration of the last level that the latency reaches, or 0.
[[nodiscard]] inline Millis compute_not_available_duration(const Config& config,
                                                           Millis current_latency) {
  return java::duration_for(current_latency, config.latency_max, config.not_available_duration);
}

/// What an attempt has shown about its broker.
struct FaultUpdate {
  BrokerId broker = kNoBroker;  ///< less than table.size()
  Millis current_latency = 0;
  bool isolation = false;  ///< in spite of Java's name: the attempt has failed
};

/// [FT-4] [FT-5] The table after an attempt that ended at `now`.
[[nodiscard]] inline FaultTable update_fault_item(const Config& config, FaultTable table,
                                                  FaultUpdate update, Millis now) {
  if (!config.send_latency_fault_enable) return table;
  const Millis duration = compute_not_available_duration(
      config, update.isolation ? kErrorLatency : update.current_latency);
  return update_fault_item(std::move(table), {update.broker, update.current_latency, duration},
                           now);
}

}  // namespace sidestep::core::classic
