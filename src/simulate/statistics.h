// What happened to the messages, second by second.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "simulate/scenario.h"
#include "simulate/task_queue.h"

namespace sidestep::simulate {

/// The messages that were sent within one second, even if their outcome came later, and the attempts made within that second.
struct SecondStats {
  std::vector<Time> stored;  ///< for each stored message: the time from the call to the outcome
  std::vector<Time> failed;  ///< the same for each message that was not stored
  std::int64_t begun = 0;
  std::vector<std::int64_t> attempts;  ///< by broker

  /// Of all messages.
  std::vector<Time> times() const;
  std::int64_t all_attempts() const;
};

class Statistics {
 public:
  explicit Statistics(const Scenario& scenario);

  void begun(Time now) { ++at(now).begun; }
  void attempt(Time now, std::int32_t broker) { ++at(now).attempts[static_cast<std::size_t>(broker)]; }
  void ended(Time began, Time now, bool stored);

  const std::vector<SecondStats>& seconds() const { return seconds_; }

 private:
  /// The second of a moment. What happens after the end of the simulation counts for the last second.
  SecondStats& at(Time now);

  std::vector<SecondStats> seconds_;
};

/// The time within which `percent` % of the messages had their outcome; 0 if there are none. Reorders `times`.
Time percentile(std::vector<Time>& times, double percent);

/// A client's result from the first trouble on.
struct Summary {
  std::int64_t messages = 0, failed = 0, attempts = 0;
  Time p50 = 0, p90 = 0, p99 = 0;
  std::optional<Time> stored_90;        ///< the time within which 90 % of the messages were stored; nullopt: more than 10 % failed
  std::vector<std::int64_t> by_broker;  ///< attempts
  /// Seconds from the last change until at least 99 % of each second's messages are stored in time; nullopt: not within the simulation.
  std::optional<std::int64_t> recovery;

  double failed_percent() const { return messages == 0 ? 0 : 100.0 * static_cast<double>(failed) / static_cast<double>(messages); }
  double attempts_per_message() const { return messages == 0 ? 0 : static_cast<double>(attempts) / static_cast<double>(messages); }
};

Summary summarize(const Scenario& scenario, const std::vector<SecondStats>& seconds);

}  // namespace sidestep::simulate
