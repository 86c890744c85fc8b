// The producer's metrics.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "result.h"

namespace sidestep::producer {

/// What a producer has done since it was created.
struct Counters {
  /// The upper bounds of the latency histogram, in ms.
  static constexpr std::array<Millis, 12> kBounds{1,   2,   5,   10,   20,   50,
                                                  100, 200, 500, 1000, 2000, 5000};

  /// Successful sends.
  std::uint64_t sent = 0;
  /// Failed sends, by kind of error.
  std::map<SendErrorKind, std::uint64_t> failed{};
  /// The attempts of all sends, retries included. With `linger`, sends share requests.
  std::uint64_t attempts = 0;
  /// Pending sends.
  std::size_t in_flight = 0;
  /// Successful sends that took at most kBounds[i] ms.
  std::array<std::uint64_t, kBounds.size()> took{};
  /// The total duration of all successful sends.
  milliseconds total_time{};
  /// The brokers that are currently isolated. The set is updated once a second.
  std::set<std::string> isolated{};
};

}  // namespace sidestep::producer
