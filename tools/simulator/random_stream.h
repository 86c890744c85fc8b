// The random numbers of a simulation.
#pragma once

#include <cmath>
#include <cstdint>

#include "support/random.h"

namespace sidestep::simulator {

/// The uses of random numbers. Each has its own stream, so that every client gets the same load.
enum class RandomStream : std::uint8_t { messages, start_times, rule, broker };
/// The stream's number within a seed. `of`: the number of the producer or broker that uses the
/// stream.
constexpr std::uint64_t stream_of(RandomStream stream, std::int64_t of) {
  return static_cast<std::uint64_t>(of) * 4 + static_cast<std::uint64_t>(stream);
}

/// From 0 to below 1.
inline double uniform(support::Random& random) {
  return static_cast<double>(random.below(std::uint64_t{1} << 53U)) * 0x1p-53;
}

inline double exponential(support::Random& random, double mean) {
  return -std::log1p(-uniform(random)) * mean;
}

/// True once in `n` calls, on average; n >= 1.
inline bool one_in(support::Random& random, std::int64_t n) { return random.between(1, n) == 1; }

}  // namespace sidestep::simulator
