#include "simulate/rule.h"

#include <utility>

namespace sidestep::simulate {

namespace {

constexpr std::size_t kDraws = 4;  ///< more than one event takes

}  // namespace

SimulatedRule::SimulatedRule(const ClientConfig& client, std::vector<std::string> brokers, std::uint64_t seed, std::int64_t producer)
    : executor_(client.rules(), client.settings), random_(seed, stream_of(RandomStream::draws, producer)), brokers_(std::move(brokers)) {}

core::Outcome SimulatedRule::step(Time now, const core::Event& event) {
  const std::int64_t clock = now / kMillisecond;
  if (clock != clock_) executor_.step(core::SetClock{clock});
  clock_ = clock;
  if (executor_.draws() < kDraws) supply_entropy();
  return executor_.step(event);
}

/// Releases up to 4.9.3 shuffle their fault items, too.
void SimulatedRule::supply_entropy() {
  core::SupplyEntropy entropy;
  for (std::size_t i = 0; i < 8 * kDraws; ++i) entropy.draws.push_back(static_cast<std::int32_t>(random_.below(std::size_t{1} << 32U)));
  random_.shuffle(brokers_);
  entropy.shuffle = brokers_;
  executor_.step(entropy);
}

}  // namespace sidestep::simulate
