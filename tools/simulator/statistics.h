// What happened to the messages, second by second.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "simulator/scenario.h"
#include "simulator/task_queue.h"

namespace sidestep::simulator {

/// The messages that were sent within one second, even if their outcome came later, and the
/// attempts made within that second.
struct SecondStats {
  std::vector<Micros> stored;  ///< for each stored message: the time from the call to the outcome
  std::vector<Micros> failed;  ///< the same for each message whose send failed
  std::int64_t begun = 0;
  std::int64_t copies = 0;  ///< what the brokers stored of these messages, also of the failed ones
  std::int64_t stored_twice = 0;       ///< the messages with two copies or more
  std::vector<std::int64_t> attempts;  ///< by broker

  /// Of all messages.
  std::vector<Micros> times() const;
  std::int64_t all_attempts() const;
};

/// A client's result from the scenario's `count_from` on. The last 3 s do not count.
struct Summary {
  std::int64_t messages = 0, failed = 0, attempts = 0, copies = 0, stored_twice = 0;
  Micros p50 = 0, p90 = 0, p99 = 0;
  /// µs; a failed send counts as its timeout, so that failing quickly gains nothing
  double mean = 0;
  double per_second = 0;  ///< sends that succeeded
  /// the time within which 90 % of the messages were stored; nullopt: more than 10 % failed
  std::optional<Micros> stored_90{};
  std::vector<std::int64_t> by_broker{};  ///< attempts
  /// Seconds from the last change until at least 99 % of each second's messages are stored in time;
  /// nullopt: not within the simulation.
  std::optional<std::int64_t> recovery{};
  /// The fullest queue minus the emptiest one, in % of their average, for the topic where this is
  /// most. Only the brokers count that no fault names, and only the queues that always exist.
  /// nullopt: these queues got no message.
  std::optional<double> queues_differ{};

  double per_message(std::int64_t count) const {
    return messages == 0 ? 0 : static_cast<double>(count) / static_cast<double>(messages);
  }
  double failed_percent() const { return 100 * per_message(failed); }
  double stored_twice_percent() const { return 100 * per_message(stored_twice); }
};

/// A queue of a topic. `topic` is a position in the scenario's topics.
struct TopicQueue {
  std::int32_t topic = 0, broker = 0, id = 0;
};

class Statistics {
 public:
  explicit Statistics(Scenario scenario);

  void begun(Micros now) { ++at(now).begun; }
  void attempt(Micros now, std::int32_t broker) {
    ++at(now).attempts[static_cast<std::size_t>(broker)];
  }
  /// A broker stores the message that was sent at `began`. `copy` is 1 for the first copy of the
  /// message.
  void copy_stored(Micros began, const TopicQueue& queue, std::int32_t copy);
  void ended(Micros began, Micros now, bool stored);

  const std::vector<SecondStats>& seconds() const { return seconds_; }
  Summary summary() const;

 private:
  /// The second of a moment. What happens after the end of the simulation counts for the last
  /// second.
  SecondStats& at(Micros now);
  std::optional<double> queues_differ() const;

  Scenario scenario_;
  std::vector<SecondStats> seconds_;
  /// the seconds that the summary counts, without `count_to_`
  std::int64_t count_from_, count_to_;
  /// By topic, broker and id: the copies in the queues that Summary::queues_differ compares.
  std::vector<std::vector<std::vector<std::int64_t>>> copies_;
};

/// The time within which `percent` % of the messages had their outcome; 0 if there are none.
/// Reorders `times`.
Micros percentile(std::vector<Micros>& times, double percent);

}  // namespace sidestep::simulator
