// The modern algorithm: the fault strategy of the Java clients 5.2.0 to 5.5.1, defects included.
// Each Java method is one pure function of the same name. Spec: spec/modern.md.
// Java's detector, a thread that is off by default, is not here.
//
//   table = update_fault_item(config, std::move(table), {.broker = 0, .isolation = true}, now);
//   Selection selected = select_one_message_queue(config, table, tp_info, counter, {.now = now});
//   counter = selected.send_which_queue;
//
// The caller keeps the state, and passes the time and the random numbers. No function allocates if
// the table is moved into it; without std::move, it returns an updated copy.
//
// Preconditions are not checked; <fault_strategy.h> does that for you. Times are in ms, and each
// `now` is 0 <= now < kTimeEnd.
//
// formal/modern proves the guarantees, apart from a part of `returns`, for this very text. So it
// uses only the plain C++ that formal/common/translate.py lists.
#pragma once

#include "java_common.h"

namespace sidestep::core::modern {

using java::java_add, java::java_get, java::java_size, java::kIntMax, java::kIntMin;
using java::ThreadLocalIndex;

// ---- Values ----

/// The settings of Java's MQFaultStrategy.
struct Config {
  bool send_latency_fault_enable = false;
  /// [FT-3] A latency of at least latency_max[i] isolates a broker for not_available_duration[i].
  /// Both have the same length, and each duration is 0 <= ms < kTimeEnd.
  std::vector<Millis> latency_max = {50, 100, 550, 1800, 3000, 5000, 15000};
  std::vector<Millis> not_available_duration = {0, 0, 2000, 5000, 6000, 10000, 30000};
  bool operator==(const Config&) const = default;
};
/// A failed attempt counts as this latency.
inline constexpr Millis kErrorLatency = 10000;

struct FaultItem {
  bool present = false;  ///< false: the broker has no fault item; the other members are as here
  Millis current_latency = 0;
  Millis start_timestamp = 0;  ///< the broker is available from then on
  bool reachable = true;
  bool operator==(const FaultItem&) const = default;
};

/// Java's faultItemTable, which all topics share. It is indexed by broker, so a new table for n
/// brokers is FaultTable(n), with n <= kNoBroker.
using FaultTable = std::vector<FaultItem>;

/// The queues of one topic.
struct TopicPublishInfo {
  std::vector<Queue> message_queue_list;  ///< 1 .. kIntMax queues, on brokers within the table
  bool operator==(const TopicPublishInfo&) const = default;
};

/// In place of a position: no queue passes the filters. Java returns null.
inline constexpr std::int32_t kNoQueue = -1;

/// The selected queue. A selection changes nothing but the counter.
struct Selection {
  Queue mq{};
  std::int32_t position = kNoQueue;     ///< of `mq` in the list
  ThreadLocalIndex send_which_queue{};  ///< the counter for the next selection
  bool operator==(const Selection&) const = default;
};

// ---- Java's ThreadLocalIndex ----

/// Java's a & 0x7FFFFFFF.
[[nodiscard]] inline std::int32_t without_sign_bit(std::int32_t a) {
  return a < 0 ? a - kIntMin : a;
}

struct Increment {
  std::int32_t index = 0;  ///< 0 .. kIntMax
  ThreadLocalIndex counter{};
  bool operator==(const Increment&) const = default;
};

/// [IX-6] Steps the counter, which may become negative, and returns it with its index.
[[nodiscard]] inline Increment increment_and_get(ThreadLocalIndex counter) {
  counter.value = java_add(counter.value, 1);
  // Defect: 0 follows the largest int, so a round across that step may miss queues.
  return {without_sign_bit(counter.value), counter};
}

/// [IX-8] [SE-20] A counter at a random index. `random_number`: any int.
[[nodiscard]] inline ThreadLocalIndex reset(std::int32_t random_number) {
  return {without_sign_bit(random_number) % kIntMax};
}

// ---- Java's LatencyFaultTolerance ----
// Each `broker` must be less than table.size().

struct ItemUpdate {
  BrokerId broker = kNoBroker;
  Millis current_latency = 0;
  Millis not_available_duration = 0;  ///< 0 <= ms < kTimeEnd
  bool reachable = true;
};

/// [FT-7] [FT-8] Isolates the broker for at least the given duration from `now`.
[[nodiscard]] inline FaultTable update_fault_item(FaultTable table, ItemUpdate update, Millis now) {
  Millis start = table[update.broker].start_timestamp;
  // An isolation only grows, so a fast response to an older attempt cannot end it.
  if (update.not_available_duration > 0) start = max_ms(start, now + update.not_available_duration);
  table[update.broker] = {.present = true,
                          .current_latency = update.current_latency,
                          .start_timestamp = start,
                          .reachable = update.reachable};
  return table;
}

/// [FT-9] Even an unreachable broker is available once its isolation ends. That is how it recovers,
/// because only another attempt can mark it as reachable.
[[nodiscard]] inline bool is_available(const FaultTable& table, BrokerId broker, Millis now) {
  return !table[broker].present || now >= table[broker].start_timestamp;
}

/// [FT-8] A broker counts as reachable until an update says otherwise.
[[nodiscard]] inline bool is_reachable(const FaultTable& table, BrokerId broker) {
  return !table[broker].present || table[broker].reachable;
}

/// Removes the fault item, which ends an isolation.
[[nodiscard]] inline FaultTable remove(FaultTable table, BrokerId broker) {
  table[broker] = FaultItem{};
  return table;
}

/// [FT-25] The reachable broker with a fault item and the lowest tie-breaker, or kNoBroker.
/// `tie_breakers`: a random number for each broker of the table, in place of Java's shuffle.
/// No selection calls this function.
[[nodiscard]] inline BrokerId pick_one_at_least(const FaultTable& table,
                                                const std::vector<std::uint32_t>& tie_breakers) {
  BrokerId picked = kNoBroker;
  for (BrokerId b = 0; b < table.size(); ++b) {
    if (!table[b].present || !is_reachable(table, b)) continue;
    if (picked == kNoBroker || tie_breakers[b] < tie_breakers[picked]) picked = b;
  }
  return picked;
}

// ---- Java's TopicPublishInfo ----

/// [SE-3] [IX-7] The next queue in turn.
[[nodiscard]] inline Selection select_one_message_queue(const TopicPublishInfo& tp_info,
                                                        ThreadLocalIndex send_which_queue) {
  const Increment step = increment_and_get(send_which_queue);
  const std::int32_t pos = step.index % java_size(tp_info.message_queue_list);
  return {java_get(tp_info.message_queue_list, pos), pos, step.counter};
}

/// [SE-5] [SE-6] The next queue of another broker, if there is one. kNoBroker: a first attempt.
[[nodiscard]] inline Selection select_one_message_queue(const TopicPublishInfo& tp_info,
                                                        ThreadLocalIndex send_which_queue,
                                                        BrokerId last_broker) {
  for (std::size_t i = 0; i < tp_info.message_queue_list.size(); ++i) {
    const Selection probe = select_one_message_queue(tp_info, send_which_queue);
    if (probe.mq.broker != last_broker) return probe;
    send_which_queue = probe.send_which_queue;
  }
  return select_one_message_queue(tp_info, send_which_queue);
}

/// What a pass asks of a broker. Java: availableFilter and reachableFilter.
enum class QueueFilter : std::uint8_t { available, reachable };

/// One round through the list, in search of a broker that passes the filter and is not the last
/// one.
struct Pass {
  QueueFilter filter = QueueFilter::available;
  BrokerId last_broker = kNoBroker;
  Millis now = 0;
};

/// [SE-17] The next queue that the pass accepts, or the position kNoQueue. Each probe steps the
/// counter, so the accepted queues get equal shares.
[[nodiscard]] inline Selection select_one_message_queue(const FaultTable& table,
                                                        const TopicPublishInfo& tp_info,
                                                        ThreadLocalIndex send_which_queue,
                                                        Pass pass) {
  for (std::size_t i = 0; i < tp_info.message_queue_list.size(); ++i) {
    const Selection probe = select_one_message_queue(tp_info, send_which_queue);
    const BrokerId broker = probe.mq.broker;
    const bool passes = pass.filter == QueueFilter::available
                            ? is_available(table, broker, pass.now)
                            : is_reachable(table, broker);
    // Java remembers only the last broker, so a third attempt may return to the first one.
    if (passes && broker != pass.last_broker) return probe;
    send_which_queue = probe.send_which_queue;
  }
  return {.position = kNoQueue, .send_which_queue = send_which_queue};
}

// ---- Java's MQFaultStrategy ----

/// The attempt for which a queue is selected.
struct SelectRequest {
  BrokerId last_broker = kNoBroker;  ///< of the previous attempt; kNoBroker for a first attempt
  bool reset_index = false;          ///< Java's synchronous send sets it for each retry
  std::int32_t random_number = 0;    ///< any int; only a reset reads it
  Millis now = 0;
};

/// [SE-18] The queue for an attempt: on an available broker if possible, else on a reachable one,
/// else on any.
[[nodiscard]] inline Selection select_one_message_queue(const Config& config,
                                                        const FaultTable& table,
                                                        const TopicPublishInfo& tp_info,
                                                        ThreadLocalIndex send_which_queue,
                                                        SelectRequest request) {
  if (!config.send_latency_fault_enable)
    return select_one_message_queue(tp_info, send_which_queue, request.last_broker);

  // [SE-20] From a random start, the broker after the last one gets the last one's share, too.
  if (request.reset_index) send_which_queue = reset(request.random_number);

  const Selection available = select_one_message_queue(
      table, tp_info, send_which_queue, {QueueFilter::available, request.last_broker, request.now});
  if (available.position != kNoQueue) return available;

  // An isolated broker is preferred to the last one, even if that is available: not every failure
  // isolates its broker, and a retry there would probably fail again.
  const Selection reachable =
      select_one_message_queue(table, tp_info, available.send_which_queue,
                               {QueueFilter::reachable, request.last_broker, request.now});
  if (reachable.position != kNoQueue) return reachable;

  return select_one_message_queue(tp_info, reachable.send_which_queue);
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
  bool reachable = true;
};

/// [FT-4] [FT-5] The table after an attempt that ended at `now`.
[[nodiscard]] inline FaultTable update_fault_item(const Config& config, FaultTable table,
                                                  FaultUpdate update, Millis now) {
  if (!config.send_latency_fault_enable) return table;
  const Millis duration = compute_not_available_duration(
      config, update.isolation ? kErrorLatency : update.current_latency);
  return update_fault_item(
      std::move(table), {update.broker, update.current_latency, duration, update.reachable}, now);
}

}  // namespace sidestep::core::modern
