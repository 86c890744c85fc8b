// Other ways to choose a broker, to compare `strict` with. They are our simple versions of
// published algorithms, not the code of their projects. A rival knows no send loop: rival_rule.h
// connects it to that of `strict`.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "simulator/cluster.h"
#include "support/random.h"

namespace sidestep::simulator {

/// The numbers of the brokers that an attempt may use, at least one. The first one is next in the
/// topic's turn.
using Candidates = std::vector<std::int32_t>;

struct RivalChoice {
  std::int32_t broker = 0;
  /// only the oracle: how long the broker needs for its confirmation, on average, or kNever
  std::optional<Time> forecast{};
};

/// What a rival may use. All of it must outlive the rival. Only the oracle looks at the state of
/// the brokers.
struct RivalContext {
  const Scenario& scenario;
  const SimulatedCluster& cluster;
  support::Random& random;
};

/// The rival of one producer. It serves all topics.
class Rival {
 public:
  explicit Rival(const RivalContext& context)
      : context_(context), in_flight_(static_cast<std::size_t>(context.cluster.size())) {}
  virtual ~Rival() = default;

  /// May remove candidates. nullopt: no attempt starts. The send may also wait instead of using the
  /// choice.
  virtual std::optional<RivalChoice> choose(Time now, Candidates& candidates) = 0;

  /// An attempt that expects an answer has begun.
  void attempt_began(std::int32_t broker) { ++in_flight_[static_cast<std::size_t>(broker)]; }
  /// That attempt has ended after the time `took`. `stored`: the broker has confirmed the message.
  void attempt_ended(Time now, std::int32_t broker, bool stored, Time took) {
    --in_flight_[static_cast<std::size_t>(broker)];
    learn(now, broker, stored, took);
  }

 protected:
  virtual void learn(Time /*now*/, std::int32_t /*broker*/, bool /*stored*/, Time /*took*/) {}
  const RivalContext& context() const { return context_; }
  std::int64_t in_flight(std::int32_t broker) const {
    return in_flight_[static_cast<std::size_t>(broker)];
  }

 private:
  RivalContext context_;
  std::vector<std::int64_t> in_flight_;  ///< by broker
};

std::vector<std::string> rival_names();
/// nullptr if `name` is not among rival_names().
std::unique_ptr<Rival> make_rival(const std::string& name, const RivalContext& context);

}  // namespace sidestep::simulator
