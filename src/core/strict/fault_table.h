// The fault table: what an attempt costs at each broker, and which brokers are isolated. Spec:
// spec/strict/fault-table.md.
#pragma once

#include "codes.h"
#include "terms.h"

namespace sidestep::core {

/// [ST-2] What an attempt says about its broker. `none`: the broker has had no result yet.
enum class AttemptResult : std::uint8_t {
  none,
  stored,
  unsafe,
  rejected,
  busy,
  refused,
  unreached,
  failed,
  unanswered,
  declined,
  neutral
};

/// [ST-1] What the producer knows about one broker. Times are in ms.
struct FaultItem {
  AttemptResult last = AttemptResult::none;
  bool declines = false;         ///< the broker has declined a message, and has stored none since
  Millis latest = 0;             ///< what the latest attempt cost
  Millis cost = 0;               ///< what counts against the broker; at most `latest`
  Millis attempted_at = kNever;  ///< the start of the latest attempt
  std::int64_t selections = 0;   ///< how many selections the producer had counted then
  Millis silent_since = kNever;  ///< the start of the first attempt after the latest result
  Millis busy_at = kNever;       ///< the latest answer "system busy"
};

/// An isolation lasts for a time, and for a number of selections [ST-10].
struct Now {
  Millis time = 0;
  std::int64_t selections = 0;
};

inline constexpr Millis kMaxCost = 1000000;  ///< [ST-1] keeps the products below from overflowing
inline constexpr Millis kPenalty = 500;      ///< [ST-4] what an error costs in addition to its time
inline constexpr Millis kBusyMemory = 10000;       ///< [ST-7]
inline constexpr Millis kMaxIsolation = 30000;     ///< [ST-9]
inline constexpr Millis kRefusedIsolation = 2000;  ///< [ST-9]
inline constexpr Millis kTimePerSelection = 1000;  ///< [ST-10]
inline constexpr Millis kNoThreshold = kTimeEnd;   ///< [ST-7] no broker is a standard

/// [ST-2] `code`: the store status or the error code.
constexpr AttemptResult result_of(ObservationKind what, std::int32_t code) {
  switch (what) {
    case ObservationKind::answer:
      return code == kSuccess ? AttemptResult::stored : AttemptResult::unsafe;
    case ObservationKind::broker_error:
      if (code == kSystemError) return AttemptResult::rejected;
      if (code == kSystemBusy) return AttemptResult::busy;
      return code == kServiceNotAvailable ? AttemptResult::failed : AttemptResult::declined;
    case ObservationKind::connect_refused: return AttemptResult::refused;
    case ObservationKind::connect_timed_out:
    case ObservationKind::name_not_resolved:
    case ObservationKind::send_failed: return AttemptResult::unreached;
    case ObservationKind::undecodable:
    case ObservationKind::closed_fresh: return AttemptResult::failed;
    case ObservationKind::silent:
    case ObservationKind::interrupted:
    case ObservationKind::cancelled: return AttemptResult::unanswered;
    default: return AttemptResult::neutral;
  }
}

constexpr bool is_cut_off(const FaultItem& item) {
  return item.last == AttemptResult::refused || item.last == AttemptResult::unreached;
}
constexpr bool is_failing(const FaultItem& item) {
  return is_cut_off(item) || item.last == AttemptResult::failed;
}

constexpr Millis silence(const FaultItem& item, Millis now) {
  return item.silent_since == kNever ? 0 : min(elapsed(item.silent_since, now), kMaxCost);
}
constexpr Millis current_cost(const FaultItem& item, Millis now) {
  return max(item.cost, silence(item, now));
}
constexpr Millis expected_cost(const FaultItem& item, Millis now) {
  return max(item.latest, silence(item, now));
}

/// [ST-3] Returns the fault item after the start of an attempt.
constexpr FaultItem record_attempt(FaultItem item, Now start) {
  item.attempted_at = max(item.attempted_at, start.time);
  item.selections = start.selections;
  if (item.silent_since == kNever) item.silent_since = start.time;
  return item;
}

/// [ST-4] Returns the fault item after the result of an attempt. `wait`: its latency in ms, at
/// least 0. Java: updateFaultItem.
constexpr FaultItem record_result(FaultItem item, AttemptResult result, Millis wait, Millis now) {
  const Millis latency = min(wait, kMaxCost);
  const Millis silent_for = silence(item, now);
  if (result == AttemptResult::unanswered && silent_for < latency) return item;  // [ST-5]
  item.silent_since = kNever;
  const bool is_stored = result == AttemptResult::stored || result == AttemptResult::unsafe;
  item.declines = result == AttemptResult::declined || (item.declines && !is_stored);
  if (result == AttemptResult::neutral || result == AttemptResult::declined) return item;
  if (result == AttemptResult::rejected &&
      (item.last == AttemptResult::rejected || is_failing(item)))
    result = AttemptResult::failed;
  item.last = result;
  if (result == AttemptResult::busy) item.busy_at = now;
  if (result == AttemptResult::unanswered) {
    item.cost = max(item.cost, silent_for);
    item.latest = max(item.latest, silent_for);
  } else if (result != AttemptResult::rejected) {
    const Millis cost = result == AttemptResult::stored ? latency : latency + kPenalty;
    item.cost = is_stored ? min(cost, item.latest) : cost;  // one slow answer may be chance
    item.latest = cost;
  }
  return item;
}

/// [ST-25] Returns the fault item after the hand-over of a oneway message. That shows only that the
/// connection works, so it cuts no isolation short. But a producer that never gets an answer must
/// not regard a broker as failing for ever.
constexpr FaultItem record_hand_over(FaultItem item, Millis now) {
  if (!is_cut_off(item) || (item.attempted_at != kNever && now - item.attempted_at < kMaxIsolation))
    return item;
  item.last = AttemptResult::none;
  item.latest = 0;
  item.cost = 0;
  return item;
}

/// [ST-7] A cost above this one is much worse than `cost`. `tolerance`: 1 .. kMaxCost ms [ST-8].
constexpr Millis much_more_than(Millis cost, Millis tolerance) { return 2 * cost + tolerance; }

/// [ST-7] The highest cost that is acceptable beside this broker. The threshold of a topic is the
/// lowest of these.
constexpr Millis threshold_beside(const FaultItem& item, Millis now, Millis tolerance) {
  if (is_failing(item) || item.declines) return kNoThreshold;
  const bool was_busy = item.busy_at != kNever && now - item.busy_at < kBusyMemory;
  return much_more_than(max(expected_cost(item, now), was_busy ? kPenalty : 0), tolerance);
}

/// [ST-9] The duration of the isolation in ms, 0 .. kMaxIsolation. Java:
/// computeNotAvailableDuration.
constexpr Millis isolation(const FaultItem& item, Millis threshold, Millis now) {
  if (threshold == kNoThreshold) return 0;
  const Millis excess = current_cost(item, now) - (is_failing(item) ? 0 : threshold);
  if (excess <= 0) return 0;
  const bool refuses_at_once = item.last == AttemptResult::refused && item.silent_since == kNever;
  return min((threshold + excess) * excess / threshold,
             refuses_at_once ? kRefusedIsolation : kMaxIsolation);
}

/// [ST-10] Each attempt starts the isolation anew, so a broker that stays bad gets one message at a
/// time. Java: !isAvailable.
constexpr bool is_isolated(const FaultItem& item, Millis threshold, Now now) {
  const Millis duration = isolation(item, threshold, now.time);
  const bool is_recent =
      item.attempted_at != kNever && elapsed(item.attempted_at, now.time) < duration;
  return is_recent || now.selections - item.selections < duration / kTimePerSelection;
}

}  // namespace sidestep::core
