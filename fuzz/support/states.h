// Shows the fuzzer the states that a harness reaches. The rules have few branches, so edge coverage
// alone would keep only a handful of inputs, which miss most wrong numbers and conditions.
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <map>
#include <set>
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

/// One bit for each way in which a queue list can be unusual.
int shape_of(const auto& queues) {
  std::map<decltype(queues[0].broker), std::set<std::int32_t>> ids;
  bool splits_a_broker = false, repeats_a_queue = false, omits_an_id = false;
  for (std::size_t i = 0; i < queues.size(); ++i) {
    const auto& [broker, id] = queues[i];
    if (ids.contains(broker) && queues[i - 1].broker != broker) splits_a_broker = true;
    if (!ids[broker].insert(id).second) repeats_a_queue = true;
  }
  for (const auto& [broker, own] : ids)
    if (*own.begin() != 0 || *own.rbegin() != std::ssize(own) - 1) omits_an_id = true;
  const bool ends_as_it_begins = splits_a_broker && queues.front().broker == queues.back().broker;
  return splits_a_broker | repeats_a_queue << 1 | omits_an_id << 2 | ends_as_it_begins << 3;
}

}  // namespace sidestep::fuzz
