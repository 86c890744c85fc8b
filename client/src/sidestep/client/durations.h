// Users give and get std::chrono durations. Inside, the producer counts whole ms.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include <sidestep/strategy_types.h>

namespace sidestep::client {

using core::Millis;
using sidestep::Duration;
using std::chrono::milliseconds;

/// The longest timeout or interval: about 34 years. Use it for "no limit", because
/// milliseconds::max() overflows a Duration.
inline constexpr Duration kMaxDuration = milliseconds(std::int64_t{1} << 40);

/// Limits a timeout to the range from 0 to kMaxDuration.
constexpr Duration clamped(Duration limit) { return std::clamp(limit, {}, kMaxDuration); }

/// Rounds up, because 0 often turns a feature off.
constexpr Millis in_ms(Duration duration) {
  return std::chrono::ceil<milliseconds>(duration).count();
}

}  // namespace sidestep::client
