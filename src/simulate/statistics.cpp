#include "simulate/statistics.h"

#include <algorithm>
#include <limits>
#include <numeric>

namespace sidestep::simulate {

namespace {

constexpr std::size_t kStableSeconds = 5;  ///< seconds at the end that must be in order for a recovery
/// Seconds at the end that are not counted: a message that waits until the end meets idle brokers.
constexpr std::size_t kIgnoredSeconds = 3;

/// Whether more than 1 % of a second's messages failed or were late.
bool is_degraded(const SecondStats& second, Time late) {
  const auto slow = std::ranges::count_if(second.times(), [late](Time t) { return t > late; });
  return 100 * std::max<std::int64_t>(slow, std::ssize(second.failed)) > second.begun;
}

std::optional<std::int64_t> recovery(const Scenario& scenario, const std::vector<SecondStats>& seconds) {
  const auto last_change = static_cast<std::size_t>(scenario.last_change() / 1000);
  std::size_t end = seconds.size();
  while (end > last_change && !is_degraded(seconds[end - 1], scenario.late * kMillisecond)) --end;
  if (end + kStableSeconds > seconds.size()) return std::nullopt;
  return static_cast<std::int64_t>(end - std::min(end, last_change));
}

}  // namespace

std::vector<Time> SecondStats::times() const {
  std::vector<Time> all = stored;
  all.insert(all.end(), failed.begin(), failed.end());
  return all;
}

std::int64_t SecondStats::all_attempts() const { return std::accumulate(attempts.begin(), attempts.end(), std::int64_t{0}); }

Statistics::Statistics(const Scenario& scenario) : seconds_(static_cast<std::size_t>((scenario.end + 999) / 1000)) {
  for (SecondStats& second : seconds_) second.attempts.resize(static_cast<std::size_t>(scenario.brokers));
}

SecondStats& Statistics::at(Time now) { return seconds_[std::min(static_cast<std::size_t>(now / kSecond), seconds_.size() - 1)]; }

void Statistics::ended(Time began, Time now, bool stored) {
  SecondStats& second = at(began);
  (stored ? second.stored : second.failed).push_back(now - began);
}

Time percentile(std::vector<Time>& times, double percent) {
  if (times.empty()) return 0;
  const auto rank = static_cast<std::ptrdiff_t>(percent / 100 * static_cast<double>(times.size()));
  const auto nth = times.begin() + std::min(rank, std::ssize(times) - 1);
  std::nth_element(times.begin(), nth, times.end());
  return *nth;
}

Summary summarize(const Scenario& scenario, const std::vector<SecondStats>& seconds) {
  Summary all;
  all.by_broker.resize(static_cast<std::size_t>(scenario.brokers));
  std::vector<Time> stored, failed;
  const std::size_t counted = seconds.size() > 2 * kIgnoredSeconds ? seconds.size() - kIgnoredSeconds : seconds.size();
  for (auto i = static_cast<std::size_t>(scenario.first_change() / 1000); i < counted; ++i) {
    const SecondStats& second = seconds[i];
    all.messages += second.begun;
    all.failed += std::ssize(second.failed);
    all.attempts += second.all_attempts();
    std::ranges::transform(all.by_broker, second.attempts, all.by_broker.begin(), std::plus());
    stored.insert(stored.end(), second.stored.begin(), second.stored.end());
    failed.insert(failed.end(), second.failed.begin(), second.failed.end());
  }
  std::vector<Time> times = stored;
  times.insert(times.end(), failed.begin(), failed.end());
  all.p50 = percentile(times, 50);
  all.p90 = percentile(times, 90);
  all.p99 = percentile(times, 99);
  constexpr Time kFailed = std::numeric_limits<Time>::max();
  stored.resize(times.size(), kFailed);
  if (const Time stored_90 = percentile(stored, 90); stored_90 != kFailed) all.stored_90 = stored_90;
  all.recovery = recovery(scenario, seconds);
  return all;
}

}  // namespace sidestep::simulate
