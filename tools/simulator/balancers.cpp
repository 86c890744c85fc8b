#include "simulator/balancers.h"

#include <algorithm>
#include <cmath>
#include <string_view>

namespace sidestep::simulator {

namespace {

/// Removes the candidates that are `bad`, unless all are.
void avoid(Candidates& candidates, auto bad) {
  if (!std::ranges::all_of(candidates, bad)) std::erase_if(candidates, bad);
}

/// "The power of two choices": the cheaper one of two random candidates.
BalancerChoice cheaper_of_two(support::Random& random, const Candidates& candidates, auto cost) {
  const std::size_t size = candidates.size();
  if (size == 1) return {candidates.front()};
  const std::size_t first = random.below(size),
                    second = (first + 1 + random.below(size - 1)) % size;
  return {cost(candidates[second]) < cost(candidates[first]) ? candidates[second]
                                                             : candidates[first]};
}

/// A balancer that remembers a `Record` of each broker.
template <class Record>
class BalancerWith : public Balancer {
 public:
  explicit BalancerWith(const BalancerContext& context)
      : Balancer(context), records_(static_cast<std::size_t>(context.cluster.size())) {}

 protected:
  Record& record(std::int32_t broker) { return records_[static_cast<std::size_t>(broker)]; }
  const std::vector<Record>& records() const { return records_; }

 private:
  std::vector<Record> records_;
};

/// The brokers take turns, whatever their health.
class RoundRobin final : public Balancer {
 public:
  using Balancer::Balancer;

  std::optional<BalancerChoice> choose(Micros, Candidates& candidates) override {
    return BalancerChoice{candidates.front()};
  }
};

/// After Kafka's adaptive partitioner (KIP-794): the shorter a backlog, the likelier the broker.
/// The backlog is the attempts in flight.
class Kafka final : public Balancer {
 public:
  using Balancer::Balancer;

  std::optional<BalancerChoice> choose(Micros, Candidates& candidates) override {
    std::int64_t longest = 0, total = 0;
    for (const std::int32_t broker : candidates) longest = std::max(longest, in_flight(broker));
    const auto weight = [&](std::int32_t broker) { return longest + 1 - in_flight(broker); };
    for (const std::int32_t broker : candidates) total += weight(broker);
    auto drawn = candidates.begin();
    for (std::int64_t rest = context().random.between(1, total); rest > weight(*drawn); ++drawn)
      rest -= weight(*drawn);
    return BalancerChoice{*drawn};
  }
};

struct Outlier {
  std::int32_t failures = 0;  ///< in a row
  std::int32_t ejections = 0;
  Micros ejected_until = 0;
};

/// After Envoy's "least request" with outlier detection: failures in a row eject a broker, each
/// time for longer.
class Envoy final : public BalancerWith<Outlier> {
 public:
  using BalancerWith::BalancerWith;

  std::optional<BalancerChoice> choose(Micros now, Candidates& candidates) override {
    avoid(candidates, [&](std::int32_t broker) { return now < record(broker).ejected_until; });
    return cheaper_of_two(context().random, candidates,
                          [&](std::int32_t broker) { return in_flight(broker); });
  }

 private:
  static constexpr std::int32_t kConsecutiveFailures = 5;
  static constexpr Micros kBaseEjection = 30 * kSecond;

  void learn(Micros now, std::int32_t broker, bool stored, Micros) override {
    Outlier& outlier = record(broker);
    outlier.failures = stored ? 0 : outlier.failures + 1;
    if (outlier.failures < kConsecutiveFailures || now < outlier.ejected_until || !may_eject(now))
      return;
    outlier.failures = 0;
    outlier.ejected_until = now + kBaseEjection * ++outlier.ejections;
  }

  /// A tenth of the brokers may be ejected, and always one.
  bool may_eject(Micros now) const {
    const auto ejected = std::ranges::count_if(
        records(), [now](const Outlier& outlier) { return now < outlier.ejected_until; });
    return ejected == 0 || 10 * (ejected + 1) <= std::ssize(records());
  }
};

struct PeakLatency {
  double average = 0;  ///< µs; 0: no attempt has ended yet
  Micros updated_at = 0;
  std::int32_t failures = 0;  ///< in a row
  std::int32_t removals = 0;  ///< since the last success
  Micros removed_until = 0;
};

/// After Finagle and Linkerd: a broker costs its latency times its attempts in flight. The latency
/// is a moving average that jumps to each peak. Failures in a row remove a broker, each time for
/// twice as long.
class PeakEwma final : public BalancerWith<PeakLatency> {
 public:
  using BalancerWith::BalancerWith;

  std::optional<BalancerChoice> choose(Micros now, Candidates& candidates) override {
    avoid(candidates, [&](std::int32_t broker) { return now < record(broker).removed_until; });
    return cheaper_of_two(context().random, candidates,
                          [&](std::int32_t broker) { return cost(now, broker); });
  }

 private:
  static constexpr double kDecayTime = 10.0 * kSecond;
  /// keeps further messages from a broker until its first attempt has ended
  static constexpr double kUnknownLatency = 1e12;
  static constexpr std::int32_t kConsecutiveFailures = 5, kMaxDoublings = 6;
  static constexpr Micros kFirstRemoval = 5 * kSecond;

  /// The weight that the average has left at `now`.
  static double decay(const PeakLatency& peak, Micros now) {
    return std::exp(static_cast<double>(peak.updated_at - now) / kDecayTime);
  }

  double cost(Micros now, std::int32_t broker) {
    const PeakLatency& peak = record(broker);
    const auto open = static_cast<double>(in_flight(broker));
    return peak.average == 0 ? kUnknownLatency * open
                             : peak.average * decay(peak, now) * (open + 1);
  }

  void learn(Micros now, std::int32_t broker, bool stored, Micros took) override {
    PeakLatency& peak = record(broker);
    const double weight = decay(peak, now), latency = static_cast<double>(took);
    peak.average =
        latency > peak.average * weight ? latency : std::lerp(latency, peak.average, weight);
    peak.updated_at = now;
    peak.failures = stored ? 0 : peak.failures + 1;
    if (stored) peak.removals = 0;
    if (peak.failures >= kConsecutiveFailures && now >= peak.removed_until)
      peak.removed_until = now + (kFirstRemoval << std::min(peak.removals++, kMaxDoublings));
  }
};

/// Knows the true state of every broker, takes the broker that confirms first, and waits for that
/// response. The oracle does not plan ahead, so it is a yardstick, not a proven bound.
class Oracle final : public Balancer {
 public:
  using Balancer::Balancer;

  std::optional<BalancerChoice> choose(Micros now, Candidates& candidates) override {
    const SimulatedCluster& cluster = context().cluster;
    std::optional<BalancerChoice> best;
    Micros soonest = context().scenario.timeout * kMillisecond;
    for (const std::int32_t broker : candidates) {
      const Micros forecast = cluster.broker(broker).forecast(now);
      if (forecast >= soonest) continue;
      soonest = forecast;
      best = {broker, forecast};
    }
    // a hopeless attempt would take time from the other messages
    if (best || context().scenario.busy_cost > 0) return best;
    avoid(candidates,
          [&](std::int32_t broker) { return cluster.broker(broker).unresponsive(now); });
    return BalancerChoice{candidates.front(), kNever};
  }
};

struct NamedBalancer {
  std::string_view name;
  std::unique_ptr<Balancer> (*make)(const BalancerContext&);
};

template <class T>
std::unique_ptr<Balancer> construct(const BalancerContext& context) {
  return std::make_unique<T>(context);
}

constexpr NamedBalancer kBalancers[] = {
    {"round-robin", construct<RoundRobin>},
    {"kafka", construct<Kafka>},
    {"envoy", construct<Envoy>},
    {"peak-ewma", construct<PeakEwma>},
    {"oracle", construct<Oracle>},
};

}  // namespace

std::vector<std::string> balancer_names() {
  std::vector<std::string> names;
  for (const NamedBalancer& balancer : kBalancers) names.emplace_back(balancer.name);
  return names;
}

std::unique_ptr<Balancer> make_balancer(const std::string& name, const BalancerContext& context) {
  const auto* found = std::ranges::find(kBalancers, name, &NamedBalancer::name);
  return found == std::end(kBalancers) ? nullptr : found->make(context);
}

}  // namespace sidestep::simulator
