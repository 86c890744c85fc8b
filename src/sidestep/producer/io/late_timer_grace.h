// Lets a late timer wait for responses that have arrived but are not read yet.
#pragma once

#include <optional>

#include "producer/io/connection.h"

namespace sidestep::producer {

/// If the producer's thread was blocked for a while, its timers run before it reads the responses
/// that have arrived in the meantime. Without this class, these responses would count as missing.
/// [PR-26]
class LateTimerGrace {
 public:
  explicit LateTimerGrace(Millis due = 0) : due_(due) {}
  Millis due() const { return due_; }

  /// Call this when the timer runs. `reads`: how many times data has arrived so far. Returns true
  /// if the timer is late and something may still be waiting to be read. Then set the timer again,
  /// for 0 ms. A peer that never stops sending delays the timer by at most 200 ms.
  bool should_keep_reading(std::uint64_t reads, Millis now) {
    if (now - due_ < kMinLateness) return false;
    if (!first_poll_) first_poll_ = now;
    if (now - *first_poll_ >= kMaxGrace) return false;
    empty_polls_ = reads == reads_ ? empty_polls_ + 1 : 0;
    reads_ = reads;
    return empty_polls_ < kMaxEmptyPolls;
  }

 private:
  static constexpr Millis kMinLateness = 20;
  static constexpr Millis kMaxGrace = 200;
  static constexpr int kMaxEmptyPolls = 3;  ///< calls in a row without new data

  Millis due_;
  std::optional<Millis> first_poll_;
  int empty_polls_ = 0;
  std::uint64_t reads_ = 0;  ///< how many times data had arrived at the last call
};

}  // namespace sidestep::producer
