// Shows the fuzzer the states that a harness reaches. The rules have few branches, so edge coverage
// alone would keep only a handful of inputs, which miss most wrong numbers and conditions.
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <string_view>

namespace sidestep::fuzz {

/// libFuzzer treats each counter in this section like an edge, and clears them before each run.
#if defined(__clang__) && defined(__linux__)
[[gnu::section("__libfuzzer_extra_counters")]]
#endif
inline std::array<std::uint8_t, 1U << 16U> state_counters{};

/// The fuzzer keeps an input for each new combination of these small numbers.
void reach(std::string_view subject, auto... numbers) {
  std::uint64_t hash = 0;
  const auto mix = [&](std::uint64_t part) {
    hash = std::rotl((hash + part + 1) * 0x9E3779B97F4A7C15U, 16);
  };
  for (const char letter : subject) mix(static_cast<std::uint8_t>(letter));
  (mix(static_cast<std::uint64_t>(numbers)), ...);
  state_counters[hash % state_counters.size()] = 1;
}

/// The number of bits, which makes a large number small and tells the usual limits apart.
int scale(auto number) {
  return static_cast<int>(std::bit_width(static_cast<std::uint64_t>(number)));
}

}  // namespace sidestep::fuzz
