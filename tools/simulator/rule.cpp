#include "simulator/rule.h"

#include <string>
#include <vector>

#include "core/executor.h"
#include "simulator/chance.h"
#include "simulator/rival_rule.h"

namespace sidestep::simulator {

namespace {

constexpr std::size_t kRandomNumbers = 4;  ///< more than one event takes

/// The core's executor, with virtual time and seeded random numbers.
class CoreRule final : public SimulatedRule {
 public:
  CoreRule(const SimulationContext& context, std::uint32_t producer)
      : executor_(*context.client.rules(), context.client.settings),
        random_(context.seed, stream_of(RandomStream::rule, producer)) {
    for (std::int32_t b = 0; b < context.cluster.size(); ++b)
      brokers_.push_back(context.cluster.broker(b).name());
  }

  /// Sets the clock and supplies random numbers first, as the networked producer does.
  core::Outcome step(Time now, const core::Event& event) override {
    const std::int64_t clock = now / kMillisecond;
    if (clock != clock_) executor_.step(core::SetClock{clock});
    clock_ = clock;
    if (executor_.random_numbers() < kRandomNumbers) supply_entropy();
    return executor_.step(event);
  }

 private:
  /// Releases up to 4.9.3 shuffle their fault items, too.
  void supply_entropy() {
    core::SupplyEntropy entropy;
    for (std::size_t i = 0; i < 8 * kRandomNumbers; ++i)
      entropy.random_numbers.push_back(
          static_cast<std::int32_t>(random_.below(std::uint64_t{1} << 32U)));
    random_.shuffle(brokers_);
    entropy.shuffle = brokers_;
    executor_.step(entropy);
  }

  core::Executor executor_;
  support::SeededRandom random_;
  std::vector<std::string> brokers_;
  std::int64_t clock_ = -1;
};

}  // namespace

std::unique_ptr<SimulatedRule> make_rule(const SimulationContext& context, std::uint32_t producer) {
  if (context.client.rules() == nullptr) return std::make_unique<RivalRule>(context, producer);
  return std::make_unique<CoreRule>(context, producer);
}

}  // namespace sidestep::simulator
