// The attempts of one send: all that the selection knows about it. Spec: spec/strict/selection.md.
//
// An attempt's `number` counts from 1, and its `index` from 0.
#pragma once

#include <vector>

#include "../common/types.h"

namespace sidestep::core::strict {

enum class AttemptStatus : std::uint8_t {
  open,     ///< it has no outcome yet
  refused,  ///< [ST-29] the broker does not take this message
  ended     ///< it has any other outcome
};

struct AttemptState {
  Queue queue;
  AttemptStatus status = AttemptStatus::open;

  // Only the send loop uses these.
  Millis since = 0;          ///< [ST-22] its start, or its latest write
  Millis overdue_after = 0;  ///< [ST-21] its hedging delay, counted from `since`
  bool is_revisit = false;   ///< the send had tried this broker before
  bool stalled = false;      ///< [ST-26] the client has stalled since its start
  bool operator==(const AttemptState&) const = default;
};

/// [ST-41] What a send has tried. A simple retry loop needs only `attempts`.
struct AttemptLog {
  std::vector<AttemptState> attempts;    ///< in the order of their starts
  Millis refusals_expire_at = kTimeEnd;  ///< [ST-29] from then on, `refused` counts as `ended`
  bool reconnects = false;               ///< [ST-33] the latest failure needs only a new connection
  bool operator==(const AttemptLog&) const = default;
};

inline constexpr std::int32_t kNoAttempt = 0;  ///< lower than the number of any attempt

constexpr std::size_t index_of(std::int32_t number) { return static_cast<std::size_t>(number - 1); }

inline std::int32_t attempts_made(const AttemptLog& log) {
  return static_cast<std::int32_t>(log.attempts.size());
}

inline bool is_open(const AttemptLog& log, std::int32_t number) {
  return number >= 1 && number <= attempts_made(log) &&
         log.attempts[index_of(number)].status == AttemptStatus::open;
}

inline bool has_open_attempt(const AttemptLog& log) {
  for (std::size_t i = 0; i < log.attempts.size(); ++i) {
    if (log.attempts[i].status == AttemptStatus::open) return true;
  }
  return false;
}

/// The number of the last attempt at the broker, or kNoAttempt. No earlier one can be open.
inline std::int32_t last_attempt_at(const AttemptLog& log, BrokerId broker) {
  for (std::int32_t age = 0; age < attempts_made(log); ++age) {
    const std::int32_t number = attempts_made(log) - age;
    if (log.attempts[index_of(number)].queue.broker == broker) return number;
  }
  return kNoAttempt;
}

/// [ST-22] The open attempt with the shortest wait. An attempt must be open.
inline AttemptState newest_open(const AttemptLog& log) {
  AttemptState newest;
  for (std::size_t i = 0; i < log.attempts.size(); ++i) {
    const AttemptState& attempt = log.attempts[i];
    if (attempt.status == AttemptStatus::open && attempt.since >= newest.since) newest = attempt;
  }
  return newest;
}

}  // namespace sidestep::core::strict
