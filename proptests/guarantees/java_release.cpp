#include "proptests/guarantees/java_release.h"

#include <memory>

#include "core/executor.h"
#include "core/releases/fault_table.h"
#include "support/random.h"

namespace sidestep::guarantees {

namespace {

/// A row derives the isolation after a failure from its tables. For a rule that does not, a failure
/// becomes this latency, which has a level of its own.
constexpr Millis kStandInLatency = 2 * kLongestWait;

const core::JavaLatencyTable& table_of(const core::Rule& release) {
  return release.selection->choices.short_latency_table ? core::kJavaShortLatencyTable
                                                        : core::kJavaLongLatencyTable;
}

core::Settings settings_for(const IsolationRule& rule, bool latency_switch) {
  core::LatencyTable table;
  for (const auto& [latency, isolation] : rule.levels) {
    table.latency.push_back(latency);
    table.isolation.push_back(isolation);
  }
  table.latency.push_back(kStandInLatency);
  table.isolation.push_back(rule.after_failure);
  return {.latency_switch = latency_switch, .latency_table = table};
}

core::RouteData route_data_of(const Route& route) {
  core::RouteData data;
  data.queue_datas.emplace();
  data.broker_datas.emplace();
  for (const auto& [name, queues] : route.brokers) {
    data.queue_datas->push_back({name, queues, queues, 6, 0});
    data.broker_datas->push_back({name, {{{0, "127.0.0.1:10911"}}}});
  }
  return data;
}

/// One strategy of the release.
class JavaStrategy {
 public:
  JavaStrategy(const core::Rule& release, const IsolationRule& rule, bool latency_switch,
               support::Random& random)
      : executor_(release, settings_for(rule, latency_switch)),
        knows_failures_(rule.after_latency(latency_of_a_failure(release)) == rule.after_failure),
        random_(random) {
    (*this)(Wait{kStandInLatency});  // an attempt can't begin before the moment 0
  }

  /// Java keeps the publish info if a route comes again. So each route gets a new topic.
  void operator()(const Route& route) {
    core::SetRoute event;
    event.topic = topics_[route.topic] = route.topic + "-" + std::to_string(++routes_);
    event.route = route_data_of(route);
    executor_.step(event);
    for (const Broker& broker : route.brokers) brokers_.insert(broker.name);
  }

  void operator()(const Update& update) {
    const bool needs_own_level = update.failed && !knows_failures_;
    core::Observe event;
    event.broker = update.broker;
    event.sent = now_ - (needs_own_level ? kStandInLatency : update.latency);
    event.isolation = update.failed && !needs_own_level;
    event.reachable = update.reachable;
    executor_.step(event);
  }

  void operator()(const Wait& wait) { executor_.step(core::SetClock{now_ += wait.time}); }

  void operator()(const Select& select) {
    supply_entropy();
    core::Select event;
    event.topic = topics_.at(select.topic);
    if (!select.last.empty()) event.last = select.last;
    event.reset = event.last.has_value();  // as in Java's synchronous send
    const core::Outcome outcome = executor_.step(event);
    const auto* chosen = std::get_if<core::Chosen>(&outcome);
    answers.push_back(chosen != nullptr ? name_of(chosen->queue) : "an exception");
  }

  Answers answers;

 private:
  /// A selection may start the topic's counter and that of pickOneAtLeast, and shuffle once.
  void supply_entropy() {
    core::SupplyEntropy entropy{{}, std::vector(brokers_.begin(), brokers_.end())};
    random_.shuffle(*entropy.shuffle);
    for (std::size_t n = executor_.random_numbers(); n < 3; ++n)
      entropy.random_numbers.push_back(static_cast<std::int32_t>(random_.below(1U << 30U)));
    executor_.step(entropy);
  }

  core::Executor executor_;
  bool knows_failures_;
  support::Random& random_;
  Millis now_ = 0;
  std::size_t routes_ = 0;
  std::map<std::string, std::string> topics_;  ///< the names that the executor knows
  std::set<std::string> brokers_;
};

}  // namespace

IsolationRule isolation_rule_of(const core::Rule& release) {
  const core::JavaLatencyTable& table = table_of(release);
  IsolationRule rule;
  for (std::uint32_t i = 0; i < table.size; ++i)
    if (table.isolation[i] > 0) rule.levels[table.latency[i]] = table.isolation[i];
  rule.after_failure = rule.after_latency(table.error_latency);
  rule.is_modern = release.selection->choices.update == core::UpdateKind::extend;
  return rule;
}

Millis latency_of_a_failure(const core::Rule& release) { return table_of(release).error_latency; }

Player java_player(const core::Rule& release, const IsolationRule& rule) {
  const auto random = std::make_shared<support::SeededRandom>(1, 0);
  return [&release, rule, random](const Script& script) {
    JavaStrategy strategy(release, rule, script.latency_switch, *random);
    for (const Call& call : script.calls) std::visit(strategy, call);
    return std::optional(std::move(strategy.answers));
  };
}

}  // namespace sidestep::guarantees
