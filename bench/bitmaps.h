// The fastest selection that we can think of, to compare `strict` with: one bitmap of queues for each health. It is given the health and so
// leaves out what `strict` does to find it.
#pragma once

#include <bit>
#include <cstdint>
#include <vector>

#include "core/rule/select.h"
#include "world.h"

namespace sidestep::bench {

class Bitmaps {
 public:
  explicit Bitmaps(const BenchWorld& world) : queues_(world.view.list.size) {
    for (auto& map : maps_) map.resize((queues_ + 63) / 64);
    for (std::uint32_t p = 0; p < queues_; ++p) {
      const core::BrokerId broker = world.view.list.data[p].broker;
      const bool tried = world.view.marks != nullptr && world.view.marks[broker].tried > 0;
      if (tried) continue;  // a retry: the tried broker's queues are masked out
      const auto health = static_cast<std::size_t>(core::health_of(world.view.table.data[broker], kNow));
      maps_[health][p / 64] |= std::uint64_t{1} << (p % 64);
    }
  }

  /// The first queue at or after the cursor in the best bitmap that has one.
  std::uint32_t select() {
    for (const auto& map : maps_) {
      const std::uint32_t found = next(map);
      if (found == queues_) continue;
      cursor_ = found + 1 == queues_ ? 0 : found + 1;
      return found;
    }
    return queues_;
  }

 private:
  std::uint32_t next(const std::vector<std::uint64_t>& map) const {
    std::uint64_t bits = map[cursor_ / 64] & (~std::uint64_t{0} << (cursor_ % 64));
    for (std::size_t i = 0, word = cursor_ / 64; i <= map.size(); ++i) {
      if (bits != 0) return static_cast<std::uint32_t>(word * 64) + static_cast<std::uint32_t>(std::countr_zero(bits));
      word = word + 1 == map.size() ? 0 : word + 1;
      bits = map[word];
    }
    return queues_;
  }

  std::uint32_t queues_;
  std::uint32_t cursor_ = 0;
  std::vector<std::uint64_t> maps_[3];
};

}  // namespace sidestep::bench
