#include "sidestep/testing/java_defects.h"

#include <algorithm>
#include <mutex>

#include "sidestep/testing/java_release.h"
#include "sidestep/testing/scenario.h"

namespace sidestep::testing {

namespace {

/// The first that applies to a selection.
enum class Situation : std::uint8_t {
  switch_off,
  /// The cluster's only broker is isolated, and Java's fallback rotates through all its queues.
  even_fallback,
  /// This or an earlier selection may have used the fallback of the releases up to 5.1.3, which
  /// damages the queue list and the fault table.
  after_fallback,
  some_unreachable,
  some_isolated,
  all_healthy,
};

using Defects = std::set<std::pair<Guarantee, Situation>>;

bool may_fall_back(model::Behaviour behaviour, const Cluster& cluster, const Select& select) {
  if (behaviour >= model::v5_1_4) return false;
  if (cluster.reachable_eligible(select).empty()) return true;
  // [SE-8] A retry of classic accepts only a queue of the last broker.
  const bool needs_last = behaviour == model::classic && !select.last.empty();
  return needs_last &&
         std::ranges::count(cluster.not_isolated(select.topic), select.last, &Broker::name) == 0;
}

/// [SE-11] A selection that falls back steps the counter three times, so it reaches each queue
/// unless their number is a multiple of that. Any second broker could disturb the rotation.
bool has_even_fallback(const Cluster& cluster, const std::string& topic,
                       const std::set<std::string>& brokers) {
  constexpr std::int32_t kStepsPerFallback = 3;
  return brokers.size() == 1 && cluster.not_isolated(topic).empty() &&
         cluster.route(topic).front().queues % kStepsPerFallback != 0;
}

Situation situation_of(model::Behaviour behaviour, const IsolationRule& rule, const Script& script,
                       const GuaranteeViolation& violation) {
  if (!script.send_latency_fault_enable) return Situation::switch_off;
  Cluster cluster(rule, /*send_latency_fault_enable=*/true);
  std::set<std::string> brokers;
  bool has_fallback = false;
  for (std::size_t i = 0; i <= violation.call; ++i) {
    cluster.apply(script.calls[i]);
    if (const auto* update = std::get_if<Update>(&script.calls[i])) brokers.insert(update->broker);
    if (const auto* route = std::get_if<SetRoute>(&script.calls[i]))
      for (const Broker& broker : route->brokers) brokers.insert(broker.name);
    if (const auto* select = std::get_if<Select>(&script.calls[i]))
      has_fallback = has_fallback || may_fall_back(behaviour, cluster, *select);
  }
  const std::string& topic = std::get<Select>(script.calls[violation.call]).topic;
  if (has_fallback)
    return has_even_fallback(cluster, topic, brokers) ? Situation::even_fallback
                                                      : Situation::after_fallback;
  if (cluster.reachable(topic) != cluster.route(topic)) return Situation::some_unreachable;
  return cluster.not_isolated(topic) != cluster.route(topic) ? Situation::some_isolated
                                                             : Situation::all_healthy;
}

/// The fixed scenarios show them all. A property test checks that random ones show no other.
Defects defects_of(model::Behaviour behaviour) {
  constexpr int kInitialCounters = 8;
  const IsolationRule rule = isolation_rule_of(behaviour);
  const Runner java = java_runner(behaviour, rule);
  Defects defects;
  for (const NamedScenario& named : fixed_scenarios(rule, /*has_clock=*/true)) {
    const Script script = script_of(named.scenario).value();
    for (int start = 0; start < kInitialCounters; ++start)
      for (const GuaranteeViolation& violation : judge(rule, script, java(script).value()))
        defects.emplace(violation.guarantee, situation_of(behaviour, rule, script, violation));
  }
  return defects;
}

}  // namespace

bool is_inherited(model::Behaviour behaviour, const IsolationRule& rule, const Script& script,
                  const GuaranteeViolation& violation) {
  static std::map<model::Behaviour, Defects> known;
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  if (!known.contains(behaviour)) known[behaviour] = defects_of(behaviour);
  return known[behaviour].contains(
      {violation.guarantee, situation_of(behaviour, rule, script, violation)});
}

}  // namespace sidestep::testing
