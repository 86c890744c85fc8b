// Shrinks a failing list by removing ever smaller chunks of it.
#pragma once

#include <bit>
#include <cstddef>
#include <optional>
#include <vector>

namespace sidestep::support {

/// The lists that result from removing one chunk before the index `end`. Later chunks come first,
/// because what follows a failure can mostly go. Each list is built on demand.
template <class T>
struct ShorterLists {
  const std::vector<T>& whole;
  std::size_t chunk_size;
  std::size_t end;

  std::size_t size() const { return end / chunk_size; }
  std::size_t chunk_begin(std::size_t index) const { return end - (index + 1) * chunk_size; }

  std::vector<T> operator[](std::size_t index) const {
    std::vector<T> rest = whole;
    const auto chunk = rest.begin() + static_cast<std::ptrdiff_t>(chunk_begin(index));
    rest.erase(chunk, chunk + static_cast<std::ptrdiff_t>(chunk_size));
    return rest;
  }
};

/// Makes one pass over `list` for each chunk size, down to `min_chunk_size`, which is at least 1.
/// `first_failing` gets ShorterLists, which it may try in parallel. It returns the index of the
/// first one that still fails, or nullopt if none does or its budget is spent.
template <class T, class FirstFailing>
void shrink_list(std::vector<T>& list, FirstFailing first_failing, std::size_t min_chunk_size = 1) {
  for (std::size_t size = std::bit_floor(list.size()); size >= min_chunk_size; size /= 2) {
    ShorterLists<T> candidates{.whole = list, .chunk_size = size, .end = list.size()};
    while (const std::optional<std::size_t> index = first_failing(candidates)) {
      list = candidates[*index];
      candidates.end = candidates.chunk_begin(*index);
    }
  }
}

}  // namespace sidestep::support
