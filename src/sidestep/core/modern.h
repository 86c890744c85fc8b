// The modern algorithm: the fault strategy of the Java clients 5.2.0 to 5.5.1, defects included.
// Each Java method is one function of the same name. Spec: spec/modern.md.
// Java's detector, a thread that is off by default, is not here.
//
// The caller passes the time and the random numbers, and owns the arrays. <fault_strategy.h> does
// all that for you. Times are in ms; a moment is 0 <= now < kTimeEnd.
//
// formal/modern proves the seven guarantees for this very text, so it uses only the plain C++ that
// formal/common/translate.py lists.
#pragma once

#include "java_common.h"

namespace sidestep::core::modern {

using java::java_add;
using java::kIntMax;
using java::kIntMin;
using java::kLevels;

/// [FT-3] A latency of at least kLatencyMax[i] isolates a broker for kNotAvailableDuration[i].
inline constexpr Millis kLatencyMax[kLevels] = {50, 100, 550, 1800, 3000, 5000, 15000};
inline constexpr Millis kNotAvailableDuration[kLevels] = {0, 0, 2000, 5000, 6000, 10000, 30000};
/// A failed attempt counts as this latency.
inline constexpr Millis kErrorLatency = 10000;

/// In place of a position: no queue passes the filters. Java returns null.
inline constexpr std::int32_t kNoQueue = -1;

/// Java's a & 0x7FFFFFFF.
constexpr std::int32_t without_sign_bit(std::int32_t a) { return a < 0 ? a - kIntMin : a; }

struct ThreadLocalIndex {
  std::int32_t value = 0;  ///< starts at a random number, which may be negative

  /// [IX-6] Returns 0 .. kIntMax.
  constexpr std::int32_t increment_and_get() {
    value = java_add(value, 1);
    // Defect: 0 follows the largest int, so a round across that step may miss queues.
    return without_sign_bit(value);
  }

  /// [IX-8] `random_number`: any int.
  constexpr void reset(std::int32_t random_number) {
    value = without_sign_bit(random_number) % kIntMax;
  }
};

struct FaultItem {
  bool present = false;  ///< false: the broker has no fault item; the other members are as here
  Millis current_latency = 0;
  Millis start_timestamp = 0;  ///< the broker is available from then on
  bool reachable = true;
};

/// The fault table, which all topics share. A broker's `name` is a number, 0 .. brokers-1.
struct LatencyFaultTolerance {
  FaultItem* fault_item_table = nullptr;  ///< by broker
  BrokerId brokers = 0;

  /// [FT-7] [FT-8] `not_available_duration`: 0 <= ms < kTimeEnd.
  constexpr void update_fault_item(BrokerId name, Millis current_latency,
                                   Millis not_available_duration, bool reachable, Millis now) {
    Millis start = fault_item_table[name].start_timestamp;
    // An isolation only grows, so a fast response to an older attempt cannot end it.
    if (not_available_duration > 0) start = max_ms(start, now + not_available_duration);
    fault_item_table[name] = FaultItem{true, current_latency, start, reachable};
  }

  /// [FT-9] Defect: an unreachable broker is available again as soon as its isolation ends.
  constexpr bool is_available(BrokerId name, Millis now) const {
    return !fault_item_table[name].present || now >= fault_item_table[name].start_timestamp;
  }

  /// [FT-8] A broker counts as reachable until an update says otherwise.
  constexpr bool is_reachable(BrokerId name) const {
    return !fault_item_table[name].present || fault_item_table[name].reachable;
  }

  constexpr void remove(BrokerId name) { fault_item_table[name] = FaultItem{}; }

  /// [FT-25] The reachable broker with a fault item and the lowest tie-breaker, or kNoBroker.
  /// `tie_breakers`: a random number by broker, in place of Java's shuffle. No selection calls this
  /// method.
  constexpr BrokerId pick_one_at_least(const std::uint32_t* tie_breakers) const {
    BrokerId picked = kNoBroker;
    for (BrokerId b = 0; b < brokers; ++b) {
      if (!fault_item_table[b].present || !is_reachable(b)) continue;
      if (picked == kNoBroker || tie_breakers[b] < tie_breakers[picked]) picked = b;
    }
    return picked;
  }
};

/// What a pass asks of a broker. Java: availableFilter and reachableFilter.
enum class QueueFilter : std::uint8_t { available, reachable };

/// The queues of one topic. A selection returns a position in the list, 0 .. size-1, because Java
/// returns the list's own object.
struct TopicPublishInfo {
  const Queue* message_queue_list = nullptr;
  std::int32_t size = 0;  ///< at least 1
  ThreadLocalIndex send_which_queue;

  /// [SE-20] `random_number`: any int.
  constexpr void reset_index(std::int32_t random_number) { send_which_queue.reset(random_number); }

  /// [SE-3] [IX-7] The next queue in turn.
  constexpr std::int32_t select_one_message_queue() {
    const std::int32_t index = send_which_queue.increment_and_get();
    return index % size;
  }

  /// [SE-5] [SE-6] The next queue of another broker, if there is one. kNoBroker: a first attempt.
  constexpr std::int32_t select_one_message_queue(BrokerId last_broker_name) {
    for (std::int32_t i = 0; i < size; ++i) {
      const std::int32_t pos = select_one_message_queue();
      if (message_queue_list[pos].broker != last_broker_name) return pos;
    }
    return select_one_message_queue();
  }

  /// [SE-17] A pass: the next queue whose broker passes the filter and is not the last broker, or
  /// kNoQueue. Each probe steps the counter, so the queues that pass get equal shares.
  constexpr std::int32_t select_one_message_queue(QueueFilter filter, BrokerId last_broker_name,
                                                  LatencyFaultTolerance table, Millis now) {
    for (std::int32_t i = 0; i < size; ++i) {
      const std::int32_t pos = select_one_message_queue();
      const BrokerId broker = message_queue_list[pos].broker;
      const bool passes = filter == QueueFilter::available ? table.is_available(broker, now)
                                                           : table.is_reachable(broker);
      // Defect: only the last broker is left out, so a third attempt may return to the first one.
      if (passes && broker != last_broker_name) return pos;
    }
    return kNoQueue;
  }
};

struct MQFaultStrategy {
  LatencyFaultTolerance latency_fault_tolerance;
  TopicPublishInfo tp_info;  ///< the topic of this call; in Java, an argument
  bool send_latency_fault_enable = false;
  const Millis* latency_max = kLatencyMax;                       ///< `levels` elements
  const Millis* not_available_duration = kNotAvailableDuration;  ///< `levels` elements
  std::int32_t levels = kLevels;

  /// [SE-18] The position of the queue for an attempt. kNoBroker: it is the first attempt.
  /// Java's synchronous send sets `reset_index` for each retry. Only a reset reads `random_number`.
  constexpr std::int32_t select_one_message_queue(BrokerId last_broker_name, bool reset_index,
                                                  std::int32_t random_number, Millis now) {
    if (!send_latency_fault_enable) return tp_info.select_one_message_queue(last_broker_name);

    // [SE-20] Defect: the broker after the last one in the list gets the last one's retries, too.
    if (reset_index) tp_info.reset_index(random_number);

    const std::int32_t available = tp_info.select_one_message_queue(
        QueueFilter::available, last_broker_name, latency_fault_tolerance, now);
    if (available != kNoQueue) return available;

    // Defect: an isolated broker is preferred to the last broker, even if the last one is
    // available.
    const std::int32_t reachable = tp_info.select_one_message_queue(
        QueueFilter::reachable, last_broker_name, latency_fault_tolerance, now);
    if (reachable != kNoQueue) return reachable;

    return tp_info.select_one_message_queue();
  }

  /// [FT-4] [FT-5] Call it after each attempt. `isolation`: the attempt has failed.
  constexpr void update_fault_item(BrokerId broker_name, Millis current_latency, bool isolation,
                                   bool reachable, Millis now) {
    if (!send_latency_fault_enable) return;
    const Millis duration =
        compute_not_available_duration(isolation ? kErrorLatency : current_latency);
    latency_fault_tolerance.update_fault_item(broker_name, current_latency, duration, reachable,
                                              now);
  }

  /// [FT-1] The duration of the last level that the latency reaches, or 0.
  constexpr Millis compute_not_available_duration(Millis current_latency) const {
    return java::duration_for(current_latency, latency_max, not_available_duration, levels);
  }
};

}  // namespace sidestep::core::modern
