#include "simulator/timeline.h"

#include <algorithm>

namespace sidestep::simulator {

Timeline::Timeline(const Scenario& scenario, const std::string& broker) {
  for (const Fault& fault : scenario.faults) {
    if (!includes(fault.brokers, broker)) continue;
    // Flapping stops with the scenario. Otherwise next_inactive() would never return if two
    // flapping faults fill each other's gaps.
    const Micros to =
        fault.to || fault.period ? fault.to.value_or(scenario.end) * kMillisecond : kNever;
    entries_.push_back({&fault, fault.from * kMillisecond, to,
                        fault.period.value_or(0) * kMillisecond,
                        fault.lasts.value_or(0) * kMillisecond});
  }
}

Micros Timeline::Entry::holds_until(Micros now) const {
  if (now < from || now >= to) return now;
  return period == 0 ? to : std::clamp(period_start(now) + lasts, now, to);
}

Micros Timeline::next_inactive(FaultKind kind, Micros now) const {
  while (active(kind, now) != nullptr) {
    for (const Entry& entry : entries_)
      if (entry.fault->kind == kind) now = entry.holds_until(now);
  }
  return now;
}

Micros Timeline::next_start(FaultKind kind, Micros now) const {
  Micros next = kNever;
  for (const Entry& entry : entries_) {
    if (entry.fault->kind != kind) continue;
    const Micros start =
        entry.period == 0 || now < entry.from ? entry.from : entry.period_start(now) + entry.period;
    if (start > now && start < entry.to) next = std::min(next, start);
  }
  return next;
}

std::int32_t Timeline::ended(FaultKind kind, Micros now) const {
  return static_cast<std::int32_t>(std::ranges::count_if(
      entries_, [&](const Entry& entry) { return entry.fault->kind == kind && now >= entry.to; }));
}

}  // namespace sidestep::simulator
