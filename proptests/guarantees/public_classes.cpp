#include "proptests/guarantees/public_classes.h"

#include <memory>
#include <utility>

#include "sidestep/fault_strategy.h"

namespace sidestep::testing::guarantees {

namespace {

using std::chrono::milliseconds;

/// An upper bound on how often a script increments a counter.
constexpr std::int32_t kMaxSteps = 1 << 24;

/// A counter whose index will not start again at 0 soon. That happens after the largest int, and in
/// `modern` also after -1.
bool is_far_from_overflow(std::int32_t counter) {
  return (counter & core::java::kIntMax) < core::java::kIntMax - kMaxSteps;
}

template <class Rule>
class PublicStrategy final : public Selector {
 public:
  PublicStrategy(bool send_latency_fault_enable, support::Random& random)
      : strategy_({.send_latency_fault_enable = send_latency_fault_enable,
                   .seed = static_cast<std::uint32_t>(random.below(1U << 30U))}),
        random_(random) {}

  void set_route(const std::string& topic, const Route& route) override {
    topics_.try_emplace(topic, strategy_, route).first->second.set_route(route);
    // After a refresh, the class itself decides where the rotation continues.
    if (std::exchange(routes_[topic], route) != route)
      topics_.at(topic).set_send_which_queue(any_start());
  }

  void update(const std::string& broker, milliseconds latency, bool isolation, bool reachable,
              Time now) override {
    if constexpr (kIsModern)
      strategy_.update_fault_item(broker, latency, isolation, reachable, now);
    else
      strategy_.update_fault_item(broker, latency, isolation, now);
  }

  MessageQueue select(const std::string& name, const std::string& last, Time now) override {
    TopicPublishInfo<Rule>& topic = topics_.at(name);
    MessageQueue queue;
    if constexpr (kIsModern) {
      // Java's synchronous send resets the counter for a retry, and the asynchronous one does not.
      const bool resets = !last.empty() && random_.percent(50);
      queue = strategy_.select_one_message_queue(topic, last, resets, now);
      const std::int32_t counter = topic.send_which_queue();
      if (resets && (counter < 0 || !is_far_from_overflow(counter))) may_overflow = true;
    } else {
      queue = strategy_.select_one_message_queue(topic, last, now);
    }
    return queue;
  }

  bool may_overflow = false;  ///< the guarantees do not cover a counter overflow

 private:
  static constexpr bool kIsModern = std::same_as<Rule, Modern>;

  /// Often just below a power of two, where a narrow counter would wrap around.
  std::int32_t any_start() {
    const std::int64_t start =
        random_.percent(50) ? (std::int64_t{1} << random_.between(4, 30)) - random_.between(1, 16)
                            : random_.between(0, core::java::kIntMax - kMaxSteps - 1);
    const bool is_negative = kIsModern && random_.percent(25);
    return static_cast<std::int32_t>(start) + (is_negative ? core::java::kIntMin : 0);
  }

  MQFaultStrategy<Rule> strategy_;
  std::map<std::string, TopicPublishInfo<Rule>> topics_;
  std::map<std::string, Route> routes_;
  support::Random& random_;
};

template <class Rule>
std::optional<Answers> run_on(const Script& script, support::Random& random) {
  PublicStrategy<Rule> strategy(script.send_latency_fault_enable, random);
  const Time start(milliseconds(random.of<Millis>({0, 1000, 1'800'000'000'000})));
  Answers answers = run_script(strategy, script, start);
  return strategy.may_overflow ? std::nullopt : std::optional(std::move(answers));
}

/// Whether no selection up to the violation may have reached a defect of `classic`.
bool is_kept_by_classic(const Script& script, const GuaranteeViolation& violation) {
  if (violation.guarantee <= Guarantee::exists || !script.send_latency_fault_enable) return true;
  Cluster cluster(isolation_rule_of(model::classic), /*send_latency_fault_enable=*/true);
  for (const Call& call : std::span(script.calls).first(violation.call + 1)) {
    cluster.apply(call);
    const auto* select = std::get_if<Select>(&call);
    if (select == nullptr) continue;
    if (!select->last.empty() || cluster.reachable_eligible(*select).empty()) return false;
    const bool has_isolation = cluster.not_isolated(select->topic) != cluster.route(select->topic);
    if (violation.guarantee == Guarantee::shares && has_isolation) return false;
  }
  return true;
}

}  // namespace

Runner public_runner(model::Behaviour rule, std::uint32_t seed) {
  const auto random = std::make_shared<support::SeededRandom>(seed, 0);
  return [rule, random](const Script& script) {
    return rule == model::modern ? run_on<Modern>(script, *random)
                                 : run_on<Classic>(script, *random);
  };
}

std::optional<std::string> broken_guarantee(model::Behaviour rule, const Runner& runner,
                                            const Scenario& scenario) {
  const ViolationFilter is_kept = [rule](const Script& script,
                                         const GuaranteeViolation& violation) {
    return rule == model::modern || is_kept_by_classic(script, violation);
  };
  try {
    check_scenario(runner, isolation_rule_of(rule), scenario, is_kept);
  } catch (const Violation& violation) {
    return std::string(rule == model::modern ? "modern: " : "classic: ") + violation.what();
  }
  return std::nullopt;
}

}  // namespace sidestep::testing::guarantees
