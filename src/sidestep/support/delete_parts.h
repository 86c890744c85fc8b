// Shortens a failing list of events. Shared by the cases of the rule and the random cases of
// tools/check.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <vector>

namespace sidestep::support {

/// Each list that lacks one part of `size` elements. Starts at the end, to delete the events after
/// the fault first.
template <class T>
std::vector<std::vector<T>> without_each_chunk(const std::vector<T>& all, std::size_t size) {
  std::vector<std::vector<T>> rests;
  for (std::size_t end = all.size(); end > 0; end = end > size ? end - size : 0) {
    std::vector<T> rest = all;
    const std::size_t begin = end > size ? end - size : 0;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(begin),
               rest.begin() + static_cast<std::ptrdiff_t>(end));
    rests.push_back(std::move(rest));
  }
  return rests;
}

/// Deletes parts of `all` while the rest still fails, large parts first. `still_fails` returns a
/// vector<bool> for a list of rests; missing responses count as false. Returns whether anything was
/// deleted.
template <class T, class StillFails>
bool delete_parts(std::vector<T>& all, StillFails still_fails,
                  std::chrono::steady_clock::time_point deadline) {
  bool any = false;
  for (std::size_t size = std::max<std::size_t>(all.size() / 2, 1); size > 0; size /= 2) {
    while (!all.empty() && std::chrono::steady_clock::now() < deadline) {
      std::vector<std::vector<T>> rests = without_each_chunk(all, size);
      const std::vector<bool> fails = still_fails(rests);
      const auto found = std::ranges::find(fails, true);
      if (found == fails.end()) break;
      all = std::move(rests[static_cast<std::size_t>(found - fails.begin())]);
      any = true;
    }
  }
  return any;
}

}  // namespace sidestep::support
