// The brokers and the turn of the harness `selection`, and what the bytes of an input do to them.
#pragma once

#include <algorithm>
#include <vector>

#include "core/world/turn_table.h"
#include "fuzz/harness.h"

namespace sidestep::fuzz {

using core::Millis;
using core::What;

/// Spans around the limits of the fault table, in ms.
inline constexpr Millis kSpans[] = {0, 5, 50, 51, 60, 61, 499, 500, 999, 1000, 1999, 2000, 9999, 10000, 30000, 1000001};
inline constexpr std::int32_t kCodes[] = {core::kSystemBusy, core::kServiceNotAvailable, core::kSystemError, core::kFlowControl};

/// An attempt and its result, as four bytes of the input describe them.
struct InputObservation {
  core::BrokerId broker;
  What what;
  std::int32_t code;
  Millis sent;
};

struct SelectionState {
  static constexpr std::uint32_t kMaxBrokers = 12;
  std::uint32_t brokers;
  std::vector<core::Queue> queues;
  core::TurnTable turn;
  core::FaultItem items[kMaxBrokers];
  core::Mark marks[kMaxBrokers];
  std::int32_t attempts = 0;
  std::int32_t cursor;
  core::Now now{2000000, 0};

  /// Each broker has one to five queues.
  explicit SelectionState(const InputRecord& record) : brokers(1 + record.kind % kMaxBrokers), cursor(record.y - 128) {
    for (core::BrokerId b = 0; b < brokers; ++b) {
      const auto count = static_cast<std::int32_t>(1 + (record.target + b * record.x / 4) % 5);
      for (std::int32_t id = 0; id < count; ++id) queues.push_back({b, id});
    }
    turn.build(queues);
  }

  core::SelectionView view() const { return {turn.view(), items, marks, attempts > 0, now, core::kDefaultTolerance}; }
  core::BrokerId broker_at(std::uint32_t place) const { return queues[turn.view().entries[place].position].broker; }

  InputObservation observation_of(const InputRecord& record) const {
    const auto what = static_cast<What>(record.x % (static_cast<unsigned>(What::handed_off) + 1U));
    const std::int32_t status = what == What::answer && record.y >= 192 ? core::kFlushDiskTimeout : core::kSuccess;
    return {record.target % brokers, what, what == What::broker_error ? kCodes[record.y / 16 % 4] : status,
            now.time - kSpans[record.y % 16]};
  }
  void pass_time(const InputRecord& record) { now.time += kSpans[record.y % 16]; }
  /// A new send has made no attempt. The cursor may have any value, because the list of a topic can become shorter.
  void begin_send(const InputRecord& record) {
    std::fill_n(marks, brokers, core::Mark{});
    attempts = 0;
    if (record.x % 4 == 0) cursor = record.y - 64;
  }
};

}  // namespace sidestep::fuzz
