// The ladders that are not configured (spec/fault-table.md), and how long "system busy" counts.
#pragma once

#include "core/event.h"

namespace sidestep::model {

/// [FT-2] The last number is the latency that an error counts as.
inline const core::Ladder kLongLadder{{50, 100, 550, 1000, 2000, 3000, 15000}, {0, 0, 30000, 60000, 120000, 180000, 600000}, 30000};
/// [FT-3] The last number has two uses. In `strict` it is the isolation after an error. Java counts an error as this latency.
inline const core::Ladder kShortLadder{{50, 100, 550, 1800, 3000, 5000, 15000}, {0, 0, 2000, 5000, 6000, 10000, 30000}, 10000};

/// [SE-36] How long a broker counts as busy after it answered "system busy", in ms.
inline constexpr std::int64_t kBusyWindow = 10000;

}  // namespace sidestep::model
