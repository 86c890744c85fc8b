// The values that `strict` adds to those of all rules. Spec: spec/strict.
//
// Read the headers of this folder in this order: types, errors, fault_table, rotation, attempts,
// select, send_events, send_state, hedge, send.
#pragma once

#include "../common/types.h"

namespace sidestep::core::strict {

/// Earlier than every time point.
inline constexpr Millis kNever = -1;
inline constexpr std::uint32_t kNoPosition = 0xFFFFFFFFU;

enum class Mode : std::uint8_t { sync, async, oneway };

/// [ST-8] A smaller difference between two brokers means nothing, in ms.
inline constexpr Millis kDefaultTolerance = 25;

}  // namespace sidestep::core::strict
