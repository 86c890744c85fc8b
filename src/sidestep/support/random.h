// Random choices. The standard library's distributions differ between machines, so none is used.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <random>
#include <utility>
#include <vector>

namespace sidestep::support {

/// A source of random choices.
class Random {
 public:
  virtual ~Random() = default;
  /// 0 .. n-1; n > 0.
  virtual std::uint64_t below(std::uint64_t n) = 0;

  std::int64_t between(std::int64_t low, std::int64_t high) {
    return low + static_cast<std::int64_t>(below(static_cast<std::uint64_t>(high - low + 1)));
  }
  bool percent(std::size_t p) { return below(100) < p; }
  template <class T>
  const T& of(const std::vector<T>& all) {
    return all[below(all.size())];
  }
  /// Chooses one element, and allocates no vector.
  template <class T>
  T of(std::initializer_list<T> all) {
    return all.begin()[below(all.size())];
  }
  template <class T>
  void shuffle(std::vector<T>& all) {
    for (std::size_t i = all.size(); i > 1; --i) std::swap(all[i - 1], all[below(i)]);
  }
  /// Each element with a probability of p percent, in a random order.
  template <class T>
  std::vector<T> some(std::vector<T> all, std::size_t p) {
    std::erase_if(all, [&](const T&) { return !percent(p); });
    shuffle(all);
    return all;
  }
  /// An int32 that is often near 0 or near a limit.
  std::int32_t int32_edge() {
    constexpr std::int32_t kMax = 0x7FFFFFFF;
    switch (below(5)) {
      case 0: return kMax - static_cast<std::int32_t>(below(4));
      case 1: return -kMax - 1 + static_cast<std::int32_t>(below(4));
      case 2: return static_cast<std::int32_t>(below(4)) - 2;
      case 3: return static_cast<std::int32_t>(below(40));
      default: return static_cast<std::int32_t>(below(std::uint64_t{1} << 32));
    }
  }
};

class SeededRandom final : public Random {
 public:
  /// The choices for case `k` of `seed`.
  SeededRandom(std::uint64_t seed, std::uint64_t k) {
    std::seed_seq sequence{static_cast<std::uint32_t>(seed), static_cast<std::uint32_t>(seed >> 32),
                           static_cast<std::uint32_t>(k), static_cast<std::uint32_t>(k >> 32)};
    engine_.seed(sequence);
  }
  std::uint64_t below(std::uint64_t n) override { return engine_() % n; }

 private:
  std::mt19937_64 engine_;
};

}  // namespace sidestep::support
