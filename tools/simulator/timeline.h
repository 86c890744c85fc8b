// When the faults of one broker, or of the producers, hold.
#pragma once

#include <string>
#include <vector>

#include "simulator/scenario.h"
#include "simulator/task_queue.h"

namespace sidestep::simulator {

class Timeline {
 public:
  /// The faults that `broker` has. Without a broker: the faults that name no brokers.
  /// `scenario` must outlive this object.
  explicit Timeline(const Scenario& scenario, const std::string& broker = "");

  /// The first fault of this kind that holds at `now`; nullptr if none does.
  const Fault* active(FaultKind kind, Micros now) const {
    for (const Entry& entry : entries_)
      if (entry.fault->kind == kind && entry.holds_until(now) > now) return entry.fault;
    return nullptr;
  }
  /// The earliest time from `now` on at which no fault of this kind holds; kNever if there is
  /// none.
  Micros next_inactive(FaultKind kind, Micros now) const;
  /// The next moment after `now` at which a fault of this kind begins or comes back; kNever if
  /// there is none.
  Micros next_start(FaultKind kind, Micros now) const;
  /// How many faults of this kind have ended permanently by `now`.
  std::int32_t ended(FaultKind kind, Micros now) const;

 private:
  struct Entry {
    const Fault* fault;
    Micros from, to;
    Micros period, lasts;  ///< 0: the fault does not flap

    /// `now` if the fault does not hold at `now`.
    Micros holds_until(Micros now) const;
    /// The start of the period of flapping that contains `now`.
    Micros period_start(Micros now) const { return now - (now - from) % period; }
  };

  std::vector<Entry> entries_;
};

}  // namespace sidestep::simulator
