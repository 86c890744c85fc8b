// Tells the fuzzer modern_invariant_fuzz.cpp which states its inputs have reached. It tests
// the rule `modern`, which chooses the queue for a message, and isolates slow and failed brokers.
//
// libFuzzer keeps an input only if it reaches new code. The rule has few branches, so that alone
// would keep too few inputs to catch a wrong number or condition. The functions here therefore
// describe the current state with a few small values, and pass them to reach(subject, values...).
// The fuzzer then also keeps one input for each new combination of a subject and its values.
//
// - Nothing here checks anything. These functions only decide which inputs are kept.
// - The fuzzer checks that the rule chooses an eligible broker if there is one. A broker is
//   eligible if it is not isolated, and is not the last broker, which got the previous attempt.
// - Most functions ignore a state in which no mistake could break that invariant.
// - scale(n) is the number of bits of n. It makes a large number small, and still changes where a
//   narrow integer overflows, as from 127 to 128.
// - The corpus was chosen with these subjects and values, in this order. After a change to them,
//   merge it again (fuzz/README.md).
#pragma once

#include "fuzz/support/java_events.h"
#include "fuzz/support/states.h"
#include "model/fault_strategy.h"
#include "sidestep/core/modern.h"

namespace sidestep::fuzz {

/// Everything that the fuzzer keeps while it runs one input. It begins with one broker.
struct ModernState {
  // The arguments of the core's selection.
  core::modern::Config config{.send_latency_fault_enable = true};
  core::modern::FaultTable table = core::modern::FaultTable(1);
  core::modern::TopicPublishInfo topic{{core::Queue{0, 0}}};
  core::modern::TopicPublishInfo other_topic = topic;  ///< it shares the table
  /// The latest event of the kind `request`. It gives the next selections their last broker and
  /// the start of their counter, and says whether they reset that counter.
  JavaEvent request{};

  /// The model's fault item of each broker, which does not depend on the core's table. A broker is
  /// isolated while `now < until`.
  std::vector<model::FaultItem> items = std::vector<model::FaultItem>(1);
  /// How many updates each broker has had.
  std::vector<int> updates = std::vector<int>(1);
  /// The time at which each broker has had its latest update.
  std::vector<core::Millis> updated_at = std::vector<core::Millis>(1);
};

/// The number of queues whose broker is eligible at this time.
inline std::ptrdiff_t eligible_queues(const ModernState& s, core::Millis now) {
  return std::ranges::count_if(s.topic.message_queue_list, [&](core::Queue queue) {
    return queue.broker != s.request.last && now >= s.items[queue.broker].until;
  });
}

/// Records how far a selection had to search, because a search that ends one queue too early fails
/// only if the right queue is the last one that it probes.
///
/// A selection makes up to three passes over the list: for an eligible broker, then for a reachable
/// one, and then for any queue. Each probe of a queue steps the counter, and `steps` is the number
/// of these steps, at least 1.
inline void reach_selection(const ModernState& s, const core::modern::Selection& chosen,
                            std::ptrdiff_t steps) {
  const std::ptrdiff_t size = std::ssize(s.topic.message_queue_list);
  const std::ptrdiff_t pass = (steps - 1) / size;  // the one that has chosen, counted from 0
  const bool is_retry = s.request.last != core::kNoBroker;
  // Whether the first pass needed its very last probe. Lists of one or two queues do not count,
  // because that is common there.
  const bool ends_first_pass = steps == size && size > 2;
  reach("pass", pass, is_retry, s.request.resets, scale(steps), ends_first_pass);

  // The chosen queue is of interest only if the first pass has skipped others to find it.
  if (steps == 1 || pass > 0) return;
  const bool is_first_in_list = chosen.position == 0;
  const bool is_last_in_list = chosen.position == size - 1;
  const bool is_reachable = s.items[chosen.mq.broker].reachable;
  const bool has_fault_item = s.table[chosen.mq.broker].present;
  reach("chosen", ends_first_pass, is_retry, is_first_in_list, is_last_in_list, is_reachable,
        has_fault_item);
}

/// Records how large the numbers of a selection are: the count of isolated brokers, the id of the
/// last broker, the counter and the time. A bug may show only once one of them passes a limit.
inline void reach_cluster(const ModernState& s, core::Millis now) {
  // If no queue or every queue is eligible, no choice can break the invariant.
  const std::ptrdiff_t eligible = eligible_queues(s, now);
  if (eligible == 0 || eligible == std::ssize(s.topic.message_queue_list)) return;

  const JavaEvent& request = s.request;
  const auto isolated_brokers =
      std::ranges::count_if(s.items, [&](const auto& item) { return now < item.until; });
  const bool has_isolation = isolated_brokers > 0;
  const bool has_one_right_choice = eligible == 1;
  const bool is_first_attempt = request.last == core::kNoBroker;
  const std::int32_t counter_without_sign = request.counter & INT32_MAX;
  const bool is_counter_negative = request.counter < 0;
  const int pairs_of_time_bits = scale(now) / 2;  // coarser, because a time has up to 63 bits
  reach("isolated", scale(isolated_brokers), has_one_right_choice, is_first_attempt,
        request.resets);
  reach("last", scale(request.last), has_isolation, s.config.send_latency_fault_enable,
        request.resets);
  reach("counter", scale(counter_without_sign), is_counter_negative, has_one_right_choice,
        request.resets);
  reach("time", pairs_of_time_bits, has_isolation);
}

/// Records in which ways the list is unusual, and whether the clock is behind a broker's update.
inline void reach_unusual(const ModernState& s, core::Millis now) {
  const std::vector<core::Queue>& queues = s.topic.message_queue_list;
  const std::ptrdiff_t eligible = eligible_queues(s, now);
  if (eligible == 0 || eligible == std::ssize(queues)) return;

  const bool is_first_attempt = s.request.last == core::kNoBroker;
  const bool has_one_right_choice = eligible == 1;
  reach("shape", shape_of(queues), scale(queues.size()) / 2, has_one_right_choice, is_first_attempt,
        s.config.send_latency_fault_enable);
  for (const core::Queue queue : queues) {
    const model::FaultItem& item = s.items[queue.broker];
    if (now >= s.updated_at[queue.broker]) continue;
    reach("set back", scale(s.updated_at[queue.broker] - now) / 4, now < item.until,
          item.latency < 0, has_one_right_choice, is_first_attempt);
  }
}

/// Whether a broker was isolated before an update. The numbers are values for reach().
enum class PastIsolation : std::uint8_t { never = 0, ended = 1, running = 2 };

inline PastIsolation past_isolation(const model::FaultItem& item, core::Millis now) {
  if (item.until > now) return PastIsolation::running;
  return item.until > 0 ? PastIsolation::ended : PastIsolation::never;
}

/// Records an update that has just been applied to `s`. `old` is the broker's item before it.
///
/// A wrong update ends the broker's isolation either too early or too late. After an update, the
/// fuzzer selects 1 ms before the right end and again at that end. Whether these selections would
/// notice a mistake depends on the other brokers, so an update is recorded only for the mistakes
/// that they would notice.
inline void reach_update(const ModernState& s, const JavaEvent& update, const model::FaultItem& old,
                         core::Millis now) {
  const std::vector<core::Queue>& queues = s.topic.message_queue_list;
  const auto own_queues = std::ranges::count(queues, update.broker, &core::Queue::broker);
  // A broker without queues is never chosen, and the last broker is never eligible. So the length
  // of their isolation does not matter.
  if (own_queues == 0 || update.broker == s.request.last) return;

  // The time from which the broker is available.
  const core::Millis end = std::max(s.items[update.broker].until, now);
  const PastIsolation before = past_isolation(old, now);
  const bool extends_isolation = end > std::max(old.until, now);
  const core::Millis latency = update.time;  // the time that the attempt has taken
  const bool is_faster_than_before = latency < old.latency;
  const bool is_slower_than_before = latency > old.latency;
  constexpr core::Millis kShortestIsolatingLatency = 550;  // of Java's table
  const bool is_too_fast_to_isolate = latency < kShortestIsolatingLatency;
  // The fuzzer uses either Java's latency table or a shorter one of its own.
  const std::size_t latency_table_size = s.config.latency_max.size();

  // All values together would have too many combinations, so they are recorded in four groups.
  enum Group : std::uint8_t { exact_latency, change_of_item, broker_id, update_count };
  const auto reach_groups = [&](std::string_view mistake) {
    reach(mistake, exact_latency, before, extends_isolation, update.failed, latency,
          latency_table_size);
    reach(mistake, change_of_item, before, extends_isolation, update.failed, update.reachable,
          old.reachable, is_faster_than_before, is_slower_than_before, is_too_fast_to_isolate);
    reach(mistake, broker_id, extends_isolation, scale(update.broker));
    reach(mistake, update_count, extends_isolation, scale(s.updates[update.broker]));
  };

  // An early end lets the rule choose this broker, which is wrong only if another one is eligible.
  const bool would_notice_early_end = end > now && eligible_queues(s, end - 1) > 0;
  // A late end makes the rule avoid this broker. That is wrong only if no other broker is eligible,
  // and there is another one that the rule could choose instead.
  const bool would_notice_late_end =
      eligible_queues(s, end) == own_queues && own_queues < std::ssize(queues);
  if (would_notice_early_end) reach_groups("an early end");
  if (would_notice_late_end) reach_groups("a late end");
}

/// Records the state just before the fault item of `broker` is removed.
///
/// A wrong removal may leave the broker isolated, or may remove the item of another broker, most
/// likely that of a neighbour in the table or the first one. A missing or a surplus removal shows
/// only at a broker that is isolated, so this records which of these brokers are. A removal also
/// clears the flag `reachable`, which a selection reads only if no queue is eligible.
inline void reach_removal(const ModernState& s, core::BrokerId broker, core::Millis now) {
  // An id outside the table counts as not isolated. That includes the one before 0, which wraps.
  const auto is_isolated = [&](std::size_t other) {
    return other < s.items.size() && now < s.items[other].until;
  };
  const bool is_next_isolated = is_isolated(broker + 1);
  const bool is_previous_isolated = is_isolated(broker - 1);
  const bool is_first_isolated = is_isolated(0);
  const bool has_no_eligible_queue = eligible_queues(s, now) == 0;
  reach("removal", is_isolated(broker), is_next_isolated, is_previous_isolated, is_first_isolated,
        s.items[broker].reachable, has_no_eligible_queue);
}

}  // namespace sidestep::fuzz
