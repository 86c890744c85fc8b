// Numbers for metrics.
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

  /// The sends without an error.
  std::uint64_t sent = 0;
  /// The sends with an error, by its kind.
  std::map<SendErrorKind, std::uint64_t> failed{};
  /// The attempts of all sends, retries included. With `linger`, sends share requests.
  std::uint64_t attempts = 0;
  /// The sends without an outcome.
  std::size_t in_flight = 0;
  /// The sends without an error that took at most kBounds[i] ms.
  std::array<std::uint64_t, kBounds.size()> took{};
  /// The time of all sends without an error.
  milliseconds total_time{};
  /// The brokers that get no messages for now. The set is updated once a second.
  std::set<std::string> isolated{};
};

}  // namespace sidestep::producer
