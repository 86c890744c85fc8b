// The producer's metrics.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "result.h"

namespace sidestep::client {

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
  timed_out,        ///< also if a later attempt was confirmed first
  cancelled,        ///< the send ended first, or this machine could not make the request
};

/// The name of the enumerator.
inline const char* name_of(AttemptStatus status) {
  return std::array{"stored",       "not_durable",    "written",         "busy",      "rejected",
                    "broker_error", "connect_failed", "connection_lost", "timed_out", "cancelled"}
      .at(static_cast<std::size_t>(status));
}

/// The metrics of one broker.
struct BrokerCounters {
  /// The attempts that have ended. Each status has an entry, initially 0, so that a monitoring
  /// system sees its first increase.
  std::map<AttemptStatus, std::uint64_t> attempts{};
  /// Whether the rule avoids the broker for some topic, as of at most a second ago. `strict` judges
  /// each topic by its own brokers, so another topic may still use this one.
  bool isolated = false;
};

/// The counters of further brokers are added up under the name `(other)`.
inline constexpr std::size_t kMaxCountedBrokers = 1000;

/// What a producer has done since it was created.
struct Counters {
  /// The upper bounds of the histogram of send durations, in ms.
  static constexpr std::array<Millis, 14> kBounds{1,   2,   5,    10,   20,   50,    100,
                                                  200, 500, 1000, 2000, 5000, 10000, 30000};

  /// Successful sends.
  std::uint64_t sent = 0;
  /// Failed sends, by kind of error.
  std::map<SendErrorKind, std::uint64_t> failed{};
  /// Pending sends.
  std::size_t pending = 0;
  /// By name, each broker that has had an attempt. With `linger`, sends share attempts.
  std::map<std::string, BrokerCounters> brokers{};
  /// [PR-111] The successful sends that took at most kBounds[i] ms from the call to the result.
  std::array<std::uint64_t, kBounds.size()> latency_buckets{};
  /// The total duration of all successful sends.
  milliseconds total_time{};
};

}  // namespace sidestep::client
