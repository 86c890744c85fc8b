// The producer's metrics.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>

#include "result.h"

namespace sidestep::producer {

/// [PR-111] The outcome of an attempt, as the metrics group it.
enum class AttemptStatus : std::uint8_t {
  stored,           ///< with the store status OK
  not_durable,      ///< stored, but not flushed or replicated in time
  written,          ///< a oneway request was handed to the socket
  busy,             ///< code 2 (system busy) or 215 (flow control)
  rejected,         ///< the broker does not take this message or topic, as with code 13, 16 or 17
  broker_error,     ///< any other error code
  connect_failed,   ///< also if the broker has no address
  connection_lost,  ///< also if the response was invalid
  timed_out,        ///< also if another broker confirmed the message after the hedging delay
  cancelled,        ///< the send ended first, or this machine could not make the request
};
inline constexpr std::size_t kAttemptStatuses =
    static_cast<std::size_t>(AttemptStatus::cancelled) + 1;

/// [PR-112] A broker's latest problem. Unlike an isolation, it is reported even if all brokers have
/// the same problem.
enum class BrokerHealth : std::uint8_t {
  healthy,
  slow,          ///< it stores messages, but the rule has isolated it for its latency
  busy,          ///< it refuses messages because it is overloaded
  failing,       ///< it responds with errors or a store status other than OK, or drops connections
  unresponsive,  ///< requests get no response
  unreachable,   ///< connects fail
  absent,        ///< no route has its master any more, as after a crash
};

/// The name of the enumerator.
const char* name_of(AttemptStatus status);
/// Prints name_of(status).
inline std::ostream& operator<<(std::ostream& out, AttemptStatus status) {
  return out << name_of(status);
}
/// The name of the enumerator.
const char* name_of(BrokerHealth health);
/// Prints name_of(health).
inline std::ostream& operator<<(std::ostream& out, BrokerHealth health) {
  return out << name_of(health);
}

/// The metrics of one broker. `health` and `isolated` are updated once a second.
struct BrokerCounters {
  /// The attempts that have ended. Each status has an entry, initially 0, so that a monitoring
  /// system sees its first increase.
  std::map<AttemptStatus, std::uint64_t> attempts{};
  /// Attempts that started while their send was still waiting for another broker.
  std::uint64_t hedges = 0;
  /// Attempts that are connecting or waiting for a response.
  std::uint64_t in_flight = 0;
  BrokerHealth health = BrokerHealth::healthy;
  /// Whether the rule avoids the broker for some topic.
  bool isolated = false;
};

/// [PR-111] [PR-131] How long the metrics keep a broker that has left all routes, and a topic whose
/// sends no longer fail.
inline constexpr milliseconds kMetricsRetention = std::chrono::minutes(10);

/// A topic without its namespace, and a kind of error.
using TopicAndKind = std::pair<std::string, SendErrorKind>;
/// Stands for the further topics once Counters::failed_by_topic has 256 entries.
inline constexpr const char* kOtherTopics = "(other)";

/// What a producer has done since it was created.
struct Counters {
  /// The upper bounds of the latency histogram, in ms.
  static constexpr std::array<Millis, 12> kBounds{1,   2,   5,   10,   20,   50,
                                                  100, 200, 500, 1000, 2000, 5000};

  /// Successful sends.
  std::uint64_t sent = 0;
  /// Failed sends, by kind of error.
  std::map<SendErrorKind, std::uint64_t> failed{};
  /// Pending sends.
  std::size_t pending = 0;
  /// Successful sends that took at most kBounds[i] ms.
  std::array<std::uint64_t, kBounds.size()> latency_buckets{};
  /// The total duration of all successful sends.
  milliseconds total_time{};
  /// By name, each broker that has had an attempt, until kMetricsRetention after it has left all
  /// routes. With `linger`, sends share attempts.
  std::map<std::string, BrokerCounters> brokers{};
  /// [PR-131] Failed sends, except those that their caller cancelled. An entry is dropped
  /// kMetricsRetention after its last increase.
  std::map<TopicAndKind, std::uint64_t> failed_by_topic{};
  /// [PR-111] Whether no name server could serve the latest route query; updated once a second.
  bool name_servers_unreachable = false;
};

}  // namespace sidestep::producer
