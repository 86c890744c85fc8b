// When the troubles of one broker, or of the producers, hold.
#pragma once

#include <string>
#include <vector>

#include "simulator/scenario.h"
#include "simulator/task_queue.h"

namespace sidestep::simulator {

class Timeline {
 public:
  /// The troubles that `broker` has. Without a broker: the troubles that name no brokers.
  /// `scenario` must outlive this object.
  explicit Timeline(const Scenario& scenario, const std::string& broker = "");

  /// The first trouble of this kind that holds at `now`; nullptr if none does.
  const Trouble* active(TroubleKind kind, Time now) const {
    for (const Entry& entry : entries_)
      if (entry.trouble->kind == kind && entry.holds_until(now) > now) return entry.trouble;
    return nullptr;
  }
  /// The first moment from `now` on at which no trouble of this kind holds; kNever if there is
  /// none.
  Time free_of(TroubleKind kind, Time now) const;
  /// The next moment after `now` at which a trouble of this kind begins or comes back; kNever if
  /// there is none.
  Time next_start(TroubleKind kind, Time now) const;
  /// How many troubles of this kind are over for good at `now`.
  std::int32_t ended(TroubleKind kind, Time now) const;

 private:
  struct Entry {
    const Trouble* trouble;
    Time from, to;
    Time period, lasts;  ///< 0: the trouble does not flap

    /// `now` if the trouble does not hold at `now`.
    Time holds_until(Time now) const;
    /// The start of the period of flapping that contains `now`.
    Time period_start(Time now) const { return now - (now - from) % period; }
  };

  std::vector<Entry> entries_;
};

}  // namespace sidestep::simulator
