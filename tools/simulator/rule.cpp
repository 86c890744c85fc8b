#include "simulator/rule.h"

#include <deque>

#include "fault_strategy.h"
#include "simulator/balancer_rule.h"
#include "simulator/random_stream.h"
#include "strict.h"

namespace sidestep::simulator {

namespace {

/// Passes the events of each slot to its send.
template <class Strategy, class Send>
class PublicRule : public SimulatedRule {
 public:
  explicit PublicRule(const auto& settings) : strategy(settings) {}

  Step report(Micros now, std::int32_t slot, std::int32_t attempt, AttemptOutcome what,
              std::int32_t code) final {
    return send_of(slot)->report(attempt, what, code, rule_time(now));
  }
  Step timer(Micros now, std::int32_t slot) final { return send_of(slot)->timer(rule_time(now)); }
  Step on_route(Micros now, std::int32_t slot, std::optional<RouteQueryFailure> failure) final {
    return send_of(slot)->on_route(rule_time(now), failure);
  }

 protected:
  std::optional<Send>& send_of(std::int32_t slot) {
    while (slot >= std::ssize(sends_)) sends_.emplace_back();
    return sends_[static_cast<std::size_t>(slot)];
  }

  Strategy strategy;

 private:
  std::deque<std::optional<Send>> sends_;
};

class StrictRule final : public PublicRule<strict::Strategy, strict::Send> {
 public:
  using PublicRule::PublicRule;

  void set_route(std::int32_t topic, const Route& route) override {
    strategy.set_route(topic_name(topic), route);
  }
  Step start(Micros now, std::int32_t slot, std::int32_t topic,
             const SendOptions& options) override {
    return send_of(slot).emplace(strategy, topic_name(topic), options).start(rule_time(now));
  }

 private:
  static std::string topic_name(std::int32_t topic) { return std::to_string(topic); }
};

template <class Rule>
class JavaRule final : public PublicRule<MQFaultStrategy<Rule>, Send<Rule>> {
 public:
  using PublicRule<MQFaultStrategy<Rule>, Send<Rule>>::PublicRule;

  void set_route(std::int32_t topic, const Route& route) override {
    info_of(topic).set_route(route);
  }
  Step start(Micros now, std::int32_t slot, std::int32_t topic,
             const SendOptions& options) override {
    auto& send =
        this->send_of(slot).emplace(this->strategy, info_of(topic), options, threads_[slot]);
    return send.start(rule_time(now));
  }

 private:
  TopicPublishInfo<Rule>& info_of(std::int32_t topic) {
    return topics_.try_emplace(topic, this->strategy, Route{}).first->second;
  }

  std::map<std::int32_t, TopicPublishInfo<Rule>> topics_;
  /// By slot. With one counter for all threads, Java would look much worse than it is [IX-10].
  std::map<std::int32_t, ThreadKey> threads_;
};

std::optional<std::vector<std::chrono::milliseconds>> levels_of(
    const std::optional<std::vector<std::int64_t>>& given) {
  if (!given) return std::nullopt;
  return std::vector<std::chrono::milliseconds>(given->begin(), given->end());
}

std::unique_ptr<SimulatedRule> make_public_rule(const ClientConfig& client,
                                                const detail::RandomSource& random) {
  const RuleSettings& given = client.settings;
  if (!client.java()) {
    return std::make_unique<StrictRule>(strict::Settings{
        .tolerance = std::chrono::milliseconds(given.tolerance), .random = random});
  }
  const FaultStrategySettings settings{
      .send_latency_fault_enable = given.send_latency_fault_enable,
      .latency_max = levels_of(given.latency_max),
      .not_available_duration = levels_of(given.not_available_duration),
      .random = random};
  if (client.rule == "classic") return std::make_unique<JavaRule<Classic>>(settings);
  return std::make_unique<JavaRule<Modern>>(settings);
}

}  // namespace

void check_rule_settings(const ClientConfig& client) {
  make_public_rule(client, [] { return 0; });
}

std::unique_ptr<SimulatedRule> make_rule(const SimulationContext& context, std::uint32_t producer) {
  if (context.client.balancer()) return std::make_unique<BalancerRule>(context, producer);
  support::SeededRandom random(context.seed, stream_of(RandomStream::rule, producer));
  return make_public_rule(context.client, [random]() mutable {
    return static_cast<std::int32_t>(random.below(std::uint64_t{1} << 31U));
  });
}

}  // namespace sidestep::simulator
