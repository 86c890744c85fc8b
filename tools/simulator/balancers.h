// Other ways to choose a broker, to compare `strict` with. They are our simple versions of
// published algorithms, not the code of their projects. A balancer knows no send loop:
// balancer_rule.h connects it to that of `strict`.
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
/// topic's rotation.
using Candidates = std::vector<std::int32_t>;

struct BalancerChoice {
  std::int32_t broker = 0;
  /// only the oracle: how long the broker needs for its confirmation, on average, or kNever
  std::optional<Micros> forecast{};
};

/// What a balancer may use. All of it must outlive the balancer. Only the oracle looks at the state
/// of the brokers.
struct BalancerContext {
  const Scenario& scenario;
  const SimulatedCluster& cluster;
  support::Random& random;
};

/// The balancer of one producer. It serves all topics.
class Balancer {
 public:
  explicit Balancer(const BalancerContext& context)
      : context_(context), in_flight_(static_cast<std::size_t>(context.cluster.size())) {}
  virtual ~Balancer() = default;

  /// May remove candidates. nullopt: no attempt starts. The send may also wait instead of using the
  /// choice.
  virtual std::optional<BalancerChoice> choose(Micros now, Candidates& candidates) = 0;

  /// An attempt that expects a response has begun.
  void attempt_began(std::int32_t broker) { ++in_flight_[static_cast<std::size_t>(broker)]; }
  /// That attempt has ended after the time `took`. `stored`: the broker has confirmed the message.
  void attempt_ended(Micros now, std::int32_t broker, bool stored, Micros took) {
    --in_flight_[static_cast<std::size_t>(broker)];
    learn(now, broker, stored, took);
  }

 protected:
  virtual void learn(Micros /*now*/, std::int32_t /*broker*/, bool /*stored*/, Micros /*took*/) {}
  const BalancerContext& context() const { return context_; }
  std::int64_t in_flight(std::int32_t broker) const {
    return in_flight_[static_cast<std::size_t>(broker)];
  }

 private:
  BalancerContext context_;
  std::vector<std::int64_t> in_flight_;  ///< by broker
};

std::vector<std::string> balancer_names();
/// nullptr if `name` is not among balancer_names().
std::unique_ptr<Balancer> make_balancer(const std::string& name, const BalancerContext& context);

}  // namespace sidestep::simulator
