#include "simulator/statistics.h"

#include <algorithm>
#include <limits>
#include <numeric>
#include <utility>

namespace sidestep::simulator {

namespace {

/// seconds at the end that must be in order for a recovery
constexpr std::size_t kStableSeconds = 5;
/// Seconds at the end that are not counted: a message that waits until the end meets idle brokers.
constexpr std::int64_t kIgnoredSeconds = 3;

/// Whether more than 1 % of a second's messages failed or were late.
bool is_degraded(const SecondStats& second, Micros late) {
  const auto slow = std::ranges::count_if(second.times(), [late](Micros t) { return t > late; });
  return 100 * std::max<std::int64_t>(slow, std::ssize(second.failed)) > second.begun;
}

std::optional<std::int64_t> recovery(const Scenario& scenario,
                                     const std::vector<SecondStats>& seconds) {
  const auto last_change = static_cast<std::size_t>(scenario.last_change() / 1000);
  std::size_t end = seconds.size();
  while (end > last_change && !is_degraded(seconds[end - 1], scenario.late * kMillisecond)) --end;
  if (end + kStableSeconds > seconds.size()) return std::nullopt;
  return static_cast<std::int64_t>(end - std::min(end, last_change));
}

/// How many queues of the topic on this broker Summary::queues_differ compares.
std::int64_t compared_queues(const Scenario& scenario, const Topic& topic,
                             const std::string& broker) {
  std::int64_t queues =
      includes(topic.brokers, broker) ? topic.queues.value_or(scenario.queues) : 0;
  for (const Fault& fault : scenario.faults) {
    if (!includes(fault.brokers, broker)) continue;
    queues = fault.brokers.empty() ? std::min(queues, fault.queues.value_or(queues)) : 0;
  }
  return queues;
}

}  // namespace

std::vector<Micros> SecondStats::times() const {
  std::vector<Micros> all = stored;
  all.insert(all.end(), failed.begin(), failed.end());
  return all;
}

std::int64_t SecondStats::all_attempts() const {
  return std::accumulate(attempts.begin(), attempts.end(), std::int64_t{0});
}

Statistics::Statistics(Scenario scenario)
    : scenario_(std::move(scenario)),
      seconds_(static_cast<std::size_t>((scenario_.end + 999) / 1000)),
      count_from_(scenario_.count_from.value_or(scenario_.first_change()) / 1000),
      count_to_(std::ssize(seconds_) -
                (std::ssize(seconds_) > 2 * kIgnoredSeconds ? kIgnoredSeconds : 0)) {
  for (SecondStats& second : seconds_)
    second.attempts.resize(static_cast<std::size_t>(scenario_.brokers));
  for (const Topic& topic : scenario_.topics) {
    auto& brokers = copies_.emplace_back();
    for (std::int64_t b = 0; b < scenario_.brokers; ++b)
      brokers.emplace_back(
          static_cast<std::size_t>(compared_queues(scenario_, topic, broker_name(b))));
  }
}

SecondStats& Statistics::at(Micros now) {
  return seconds_[std::min(static_cast<std::size_t>(now / kSecond), seconds_.size() - 1)];
}

void Statistics::copy_stored(Micros began, const TopicQueue& queue, std::int32_t copy) {
  SecondStats& second = at(began);
  ++second.copies;
  if (copy == 2) ++second.stored_twice;
  if (began < count_from_ * kSecond || began >= count_to_ * kSecond) return;
  std::vector<std::int64_t>& queues =
      copies_[static_cast<std::size_t>(queue.topic)][static_cast<std::size_t>(queue.broker)];
  if (queue.id >= 0 && queue.id < std::ssize(queues)) ++queues[static_cast<std::size_t>(queue.id)];
}

void Statistics::ended(Micros began, Micros now, bool stored) {
  SecondStats& second = at(began);
  (stored ? second.stored : second.failed).push_back(now - began);
}

Micros percentile(std::vector<Micros>& times, double percent) {
  if (times.empty()) return 0;
  const auto rank = static_cast<std::ptrdiff_t>(percent / 100 * static_cast<double>(times.size()));
  const auto nth = times.begin() + std::min(rank, std::ssize(times) - 1);
  std::nth_element(times.begin(), nth, times.end());
  return *nth;
}

std::optional<double> Statistics::queues_differ() const {
  std::optional<double> most;
  for (const auto& brokers : copies_) {
    std::vector<std::int64_t> queues;
    for (const auto& of_broker : brokers)
      queues.insert(queues.end(), of_broker.begin(), of_broker.end());
    const std::int64_t sum = std::accumulate(queues.begin(), queues.end(), std::int64_t{0});
    if (sum == 0) continue;
    const auto [emptiest, fullest] = std::ranges::minmax(queues);
    most = std::max(most.value_or(0),
                    static_cast<double>(100 * (fullest - emptiest) * std::ssize(queues)) /
                        static_cast<double>(sum));
  }
  return most;
}

Summary Statistics::summary() const {
  Summary all;
  all.by_broker.resize(static_cast<std::size_t>(scenario_.brokers));
  std::vector<Micros> stored, failed;
  for (std::int64_t i = count_from_; i < count_to_; ++i) {
    const SecondStats& second = seconds_[static_cast<std::size_t>(i)];
    all.messages += second.begun;
    all.failed += std::ssize(second.failed);
    all.attempts += second.all_attempts();
    all.copies += second.copies;
    all.stored_twice += second.stored_twice;
    std::ranges::transform(all.by_broker, second.attempts, all.by_broker.begin(), std::plus());
    stored.insert(stored.end(), second.stored.begin(), second.stored.end());
    failed.insert(failed.end(), second.failed.begin(), second.failed.end());
  }
  all.mean = all.per_message(
      std::accumulate(stored.begin(), stored.end(), all.failed * scenario_.timeout * kMillisecond));
  all.per_second = static_cast<double>(stored.size()) /
                   static_cast<double>(std::max<std::int64_t>(1, count_to_ - count_from_));
  std::vector<Micros> times = stored;
  times.insert(times.end(), failed.begin(), failed.end());
  all.p50 = percentile(times, 50);
  all.p90 = percentile(times, 90);
  all.p99 = percentile(times, 99);
  constexpr Micros kFailed = std::numeric_limits<Micros>::max();
  stored.resize(times.size(), kFailed);
  if (const Micros stored_90 = percentile(stored, 90); stored_90 != kFailed)
    all.stored_90 = stored_90;
  all.recovery = recovery(scenario_, seconds_);
  all.queues_differ = queues_differ();
  return all;
}

}  // namespace sidestep::simulator
