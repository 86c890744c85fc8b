#include "proptests/guarantees/java_defects.h"

#include <algorithm>

#include "proptests/guarantees/java_release.h"
#include "proptests/guarantees/scenario.h"

namespace sidestep::guarantees {

namespace {

/// The first that applies to a selection.
enum class Situation : std::uint8_t {
  switch_off,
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
  if (cluster.alternatives(select).empty()) return true;
  const bool needs_last = behaviour == model::classic && !select.last.empty();  // [SE-8]
  return needs_last &&
         std::ranges::count(cluster.not_isolated(select.topic), select.last, &Broker::name) == 0;
}

Situation situation_of(model::Behaviour behaviour, const IsolationRule& rule, const Script& script,
                       const Breach& breach) {
  if (!script.send_latency_fault_enable) return Situation::switch_off;
  Cluster cluster(rule, true);
  for (std::size_t i = 0; i <= breach.call; ++i) {
    cluster.apply(script.calls[i]);
    const auto* select = std::get_if<Select>(&script.calls[i]);
    if (select != nullptr && may_fall_back(behaviour, cluster, *select))
      return Situation::after_fallback;
  }
  const std::string& topic = std::get<Select>(script.calls[breach.call]).topic;
  if (cluster.reachable(topic) != cluster.route(topic)) return Situation::some_unreachable;
  return cluster.not_isolated(topic) != cluster.route(topic) ? Situation::some_isolated
                                                             : Situation::all_healthy;
}

/// The fixed scenarios show them all. A property test checks that random ones show no other.
Defects defects_of(model::Behaviour behaviour) {
  constexpr int kStartsOfTheCounters = 8;
  const IsolationRule rule = isolation_rule_of(behaviour);
  const Runner java = java_runner(behaviour, rule);
  Defects defects;
  for (const NamedScenario& named : fixed_scenarios(rule, true)) {
    const Script script = script_of(named.scenario).value();
    for (int start = 0; start < kStartsOfTheCounters; ++start)
      for (const Breach& breach : judge(rule, script, java(script).value()))
        defects.emplace(breach.guarantee, situation_of(behaviour, rule, script, breach));
  }
  return defects;
}

}  // namespace

bool is_inherited(model::Behaviour behaviour, const IsolationRule& rule, const Script& script,
                  const Breach& breach) {
  static std::map<model::Behaviour, Defects> known;
  if (!known.contains(behaviour)) known[behaviour] = defects_of(behaviour);
  return known[behaviour].contains(
      {breach.guarantee, situation_of(behaviour, rule, script, breach)});
}

}  // namespace sidestep::guarantees
