// Shrinks a failing case to fewer events and simpler values.
#pragma once

#include <chrono>
#include <functional>
#include <vector>

#include "spec/format/json_form.h"

namespace sidestep::conform {

using StillFails = std::function<bool(const spec::Case& candidate)>;

/// The smallest failing case found until `deadline`. Deletes events, first in chunks, and
/// simplifies values. Drops the expectations.
spec::Case shrink(spec::Case c, const StillFails& still_fails,
                  std::chrono::steady_clock::time_point deadline);

/// Simpler variants of a JSON value, simplest first: integers nearer to 0, false for true, arrays
/// and objects without one part or with a simpler part.
std::vector<boost::json::value> simpler(const boost::json::value& value);

}  // namespace sidestep::conform
