#include "net/meter.h"

namespace sidestep::net {

void Meter::add(const SendResult& result) {
  const std::lock_guard lock(mutex_);
  counters_.attempts += result.attempts.size();
  if (result.error) {
    ++counters_.failed[result.error->kind];
    return;
  }
  ++counters_.sent;
  counters_.total_time += result.time.total;
  for (std::size_t i = 0; i < Counters::kBounds.size(); ++i) counters_.took[i] += result.time.total <= Counters::kBounds[i] ? 1 : 0;
}

}  // namespace sidestep::net
