// Runs a case of the exact vectors, on the model or on the public classes.
#pragma once

#include <algorithm>
#include <map>

#include "members.h"

namespace sidestep::testing::vectors {

/// Each case runs this often, so that its counters start at every position.
inline constexpr std::uint32_t kStartsPerCase = 64;
inline constexpr std::int64_t kClockStartMs = 1'800'000'000'000;

/// Sorted, and without duplicates.
inline json::array as_set(const json::array& values) {
  json::array set;
  for (const json::value& value : values)
    if (std::ranges::count(set, value) == 0) set.push_back(value);
  std::ranges::sort(set, {}, [](const json::value& value) { return json::serialize(value); });
  return set;
}

/// Returns the results to which each expectation refers, by the index of its step.
/// `subject.execute(step)` returns nullopt for a call without a result.
std::map<std::size_t, json::array> run_steps(auto subject, const json::array& steps) {
  std::map<std::size_t, json::array> by_step;
  json::array results;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    for (int times = member_or(steps[i], "times", 1); times > 0; --times)
      if (const auto result = subject.execute(steps[i])) results.push_back(*result);
    const json::object& step = steps[i].as_object();
    if (step.contains("expectedSet") || step.contains("expectedSequences"))
      by_step[i].swap(results);
  }
  return by_step;
}

}  // namespace sidestep::testing::vectors
