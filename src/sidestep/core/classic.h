// The classic algorithm: the fault strategy of the Java clients 4.0.0 to 4.7.1, defects included.
// Each Java method is one function of the same name. Spec: spec/classic.md.
//
// The caller passes the time and the random numbers, and owns the arrays. <fault_strategy.h> does
// all that for you. Times are in ms; a moment is 0 <= now < kTimeEnd.
//
// formal/classic proves statements about this very text, so it uses only the plain C++ that
// formal/common/translate.py lists.
#pragma once

#include "java_common.h"

namespace sidestep::core::classic {

using java::java_add;
using java::kIntMax;
using java::kIntMin;
using java::kLevels;

/// [FT-2] A latency of at least kLatencyMax[i] isolates a broker for kNotAvailableDuration[i].
inline constexpr Millis kLatencyMax[kLevels] = {50, 100, 550, 1000, 2000, 3000, 15000};
inline constexpr Millis kNotAvailableDuration[kLevels] = {0,      0,      30000, 60000,
                                                          120000, 180000, 600000};
/// A failed attempt counts as this latency.
inline constexpr Millis kErrorLatency = 30000;

/// [IX-1] Java's Math.abs, which leaves the least int negative.
constexpr std::int32_t java_abs(std::int32_t a) { return a < 0 && a != kIntMin ? 0 - a : a; }

struct ThreadLocalIndex {
  std::int32_t value = 0;  ///< starts at a random number

  /// [IX-2] In spite of its name it returns the new value. That is never negative: 0 follows the
  /// largest int.
  constexpr std::int32_t get_and_increment() {
    value = java_abs(java_add(value, 1));
    if (value < 0) value = 0;
    return value;
  }
};

struct FaultItem {
  bool present = false;  ///< false: the broker has no fault item
  Millis current_latency = 0;
  Millis start_timestamp = 0;  ///< the broker is available from then on
};

/// The fault table, which all topics share. A broker's `name` is a number, 0 .. brokers-1.
struct LatencyFaultTolerance {
  FaultItem* fault_item_table = nullptr;  ///< by broker
  /// [FT-22] By broker, in place of Java's shuffle: among equal items the lower tie-breaker comes
  /// first.
  const std::uint32_t* tie_breakers = nullptr;
  BrokerId brokers = 0;
  ThreadLocalIndex which_item_worst;

  /// [FT-6] `not_available_duration`: 0 <= ms < kTimeEnd.
  constexpr void update_fault_item(BrokerId name, Millis current_latency,
                                   Millis not_available_duration, Millis now) {
    // Defect: a fast response to an older attempt ends an isolation that has just begun.
    fault_item_table[name] = FaultItem{true, current_latency, now + not_available_duration};
  }

  /// [FT-9] A broker that was never tried has no fault item and counts as available.
  constexpr bool is_available(BrokerId name, Millis now) const {
    return !fault_item_table[name].present || now >= fault_item_table[name].start_timestamp;
  }

  constexpr void remove(BrokerId name) { fault_item_table[name] = FaultItem{}; }

  /// [FT-21] Java: FaultItem.compareTo. Available brokers come first, then fast ones, then those
  /// that are back soon.
  constexpr bool sorts_before(BrokerId a, BrokerId b, Millis now) const {
    const FaultItem one = fault_item_table[a];
    const FaultItem other = fault_item_table[b];
    if (is_available(a, now) && !is_available(b, now)) return true;
    if (is_available(b, now) && !is_available(a, now)) return false;
    if (one.current_latency != other.current_latency)
      return one.current_latency < other.current_latency;
    if (one.start_timestamp != other.start_timestamp)
      return one.start_timestamp < other.start_timestamp;
    return tie_breakers[a] != tie_breakers[b] ? tie_breakers[a] < tie_breakers[b] : a < b;
  }

  /// Where Java's sort puts the item. Counting needs no memory, unlike sorting.
  constexpr std::int64_t rank_of(BrokerId name, Millis now) const {
    std::int64_t rank = 0;
    for (BrokerId b = 0; b < brokers; ++b)
      if (fault_item_table[b].present && sorts_before(b, name, now)) ++rank;
    return rank;
  }

  /// [FT-20] [FT-23] Takes the brokers of the better half in turn. kNoBroker: the table is empty.
  constexpr BrokerId pick_one_at_least(Millis now) {
    std::int64_t items = 0;
    for (BrokerId b = 0; b < brokers; ++b)
      if (fault_item_table[b].present) ++items;
    std::int64_t rank = 0;
    if (items / 2 > 0) {
      const std::int32_t index = which_item_worst.get_and_increment();
      // Defect: the better half may have isolated brokers, although another broker is available.
      rank = index % (items / 2);
    }
    for (BrokerId b = 0; b < brokers; ++b)
      if (fault_item_table[b].present && rank_of(b, now) == rank) return b;
    return kNoBroker;
  }
};

/// The queues of one topic. A selection returns a position in the list, 0 .. size-1, because Java
/// returns the list's own object.
struct TopicPublishInfo {
  Queue* message_queue_list = nullptr;
  std::int32_t size = 0;                           ///< at least 1
  const std::int32_t* write_queue_nums = nullptr;  ///< by broker; -1: the topic is not there
  ThreadLocalIndex send_which_queue;

  /// [SE-21] In spite of its name it returns the broker's number of queues, or -1.
  constexpr std::int32_t get_queue_id_by_broker(BrokerId name) const {
    return write_queue_nums[name];
  }

  /// [IX-7] Defect: an index that has overflowed walks backwards, so a round may miss queues.
  constexpr std::int32_t position_of(std::int32_t index) const {
    const std::int32_t pos = java_abs(index) % size;
    return pos < 0 ? 0 : pos;
  }

  /// [SE-3] The next queue in turn.
  constexpr std::int32_t select_one_message_queue() {
    const std::int32_t index = send_which_queue.get_and_increment();
    return position_of(index);
  }

  /// [SE-5] The next queue of another broker, if there is one. kNoBroker: a first attempt.
  constexpr std::int32_t select_one_message_queue(BrokerId last_broker_name) {
    if (last_broker_name == kNoBroker) return select_one_message_queue();
    const std::int32_t index = send_which_queue.get_and_increment();
    for (std::int32_t i = 0; i < size; ++i) {
      const std::int32_t pos = position_of(java_add(index, i));
      if (message_queue_list[pos].broker != last_broker_name) return pos;
    }
    return select_one_message_queue();
  }
};

struct MQFaultStrategy {
  LatencyFaultTolerance latency_fault_tolerance;
  TopicPublishInfo tp_info;  ///< the topic of this call; in Java, an argument
  bool send_latency_fault_enable = false;
  const Millis* latency_max = kLatencyMax;                       ///< `levels` elements
  const Millis* not_available_duration = kNotAvailableDuration;  ///< `levels` elements
  std::int32_t levels = kLevels;

  /// [SE-7] The position of the queue for an attempt. kNoBroker: it is the first attempt.
  constexpr std::int32_t select_one_message_queue(BrokerId last_broker_name, Millis now) {
    if (!send_latency_fault_enable) return tp_info.select_one_message_queue(last_broker_name);

    // Defect: the counter steps only once, so the queue after an isolated broker gets its share.
    const std::int32_t index = tp_info.send_which_queue.get_and_increment();
    for (std::int32_t i = 0; i < tp_info.size; ++i) {
      const std::int32_t pos = tp_info.position_of(java_add(index, i));
      const BrokerId broker = tp_info.message_queue_list[pos].broker;
      // [SE-8] Defect: a retry looks for the broker that has just failed.
      const bool is_wanted = last_broker_name == kNoBroker || broker == last_broker_name;
      if (latency_fault_tolerance.is_available(broker, now) && is_wanted) return pos;
    }

    // [SE-11] Defect: a broker that was never tried has no fault item, so it cannot be picked.
    const BrokerId not_best_broker = latency_fault_tolerance.pick_one_at_least(now);
    // [SE-16] The fault table is empty, so fall back to round robin.
    if (not_best_broker == kNoBroker) return tp_info.select_one_message_queue();
    const std::int32_t write_queue_nums = tp_info.get_queue_id_by_broker(not_best_broker);
    if (write_queue_nums > 0) {
      const std::int32_t pos = tp_info.select_one_message_queue();
      const std::int32_t id = tp_info.send_which_queue.get_and_increment();
      // [SE-12] Defect: this overwrites the list, which loses a queue until the route changes.
      tp_info.message_queue_list[pos] = Queue{not_best_broker, id % write_queue_nums};
      return pos;
    }
    // [SE-15] Defect: the broker belongs to another topic, and this ends its isolation there.
    latency_fault_tolerance.remove(not_best_broker);
    return tp_info.select_one_message_queue();
  }

  /// [FT-4] [FT-5] Call it after each attempt. `isolation`: the attempt has failed.
  constexpr void update_fault_item(BrokerId broker_name, Millis current_latency, bool isolation,
                                   Millis now) {
    if (!send_latency_fault_enable) return;
    const Millis duration =
        compute_not_available_duration(isolation ? kErrorLatency : current_latency);
    latency_fault_tolerance.update_fault_item(broker_name, current_latency, duration, now);
  }

  /// [FT-1] The duration of the last level that the latency reaches, or 0.
  constexpr Millis compute_not_available_duration(Millis current_latency) const {
    return java::duration_for(current_latency, latency_max, not_available_duration, levels);
  }
};

}  // namespace sidestep::core::classic
