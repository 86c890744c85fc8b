// Shrinks a failing list of events by delta debugging.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <vector>

namespace sidestep::common {

/// Every list that results from removing one chunk of `size` elements. Later chunks come first,
/// because the events after a failure are irrelevant.
template <class T>
std::vector<std::vector<T>> without_each_chunk(const std::vector<T>& all, std::size_t size) {
  std::vector<std::vector<T>> candidates;
  for (std::size_t end = all.size(); end > 0; end = end > size ? end - size : 0) {
    std::vector<T> rest = all;
    const std::size_t begin = end > size ? end - size : 0;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(begin),
               rest.begin() + static_cast<std::ptrdiff_t>(end));
    candidates.push_back(std::move(rest));
  }
  return candidates;
}

/// Removes chunks of `all`, largest first, as long as it still fails. `still_fails` maps a list of
/// candidates to a vector<bool>, in which missing entries count as false. Returns whether anything
/// was removed.
template <class T, class StillFails>
bool shrink_list(std::vector<T>& all, StillFails still_fails,
                 std::chrono::steady_clock::time_point deadline) {
  bool any = false;
  for (std::size_t size = std::max<std::size_t>(all.size() / 2, 1); size > 0; size /= 2) {
    while (!all.empty() && std::chrono::steady_clock::now() < deadline) {
      std::vector<std::vector<T>> candidates = without_each_chunk(all, size);
      const std::vector<bool> fails = still_fails(candidates);
      const auto found = std::ranges::find(fails, true);
      if (found == fails.end()) break;
      all = std::move(candidates[static_cast<std::size_t>(found - fails.begin())]);
      any = true;
    }
  }
  return any;
}

}  // namespace sidestep::common
