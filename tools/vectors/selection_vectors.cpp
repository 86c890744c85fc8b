// The selection vectors: scenarios with the queues that the guarantees allow.
#include <algorithm>

#include "support/text.h"
#include "testing/java_release.h"
#include "testing/scenario.h"
#include "vectors.h"

namespace sidestep::testing::vectors {
namespace {

constexpr std::size_t kRandomScenarios = 50;
/// Per topic of a random scenario, to keep the lines short.
constexpr std::size_t kMaxQueues = 10;
constexpr int kStartsOfJava = 100;

/// A line `select` of the table. Only the answers for the first topic count.
struct Expectation {
  std::vector<std::string> topics;
  std::vector<std::string> last_brokers;  ///< "-" for a first attempt
  std::size_t turns = 0, least = 0, most = 0;
  std::vector<std::string> queues{};
  std::vector<std::vector<std::string>> share_groups{};  ///< a line `shares` for each

  std::string lines() const {
    std::string text = "select " + support::join(topics, ",") + " " +
                       support::join(last_brokers, ",") + " " + std::to_string(turns) + " " +
                       std::to_string(least) + " " + std::to_string(most) + " " +
                       support::join(queues, " ") + "\n";
    for (const auto& group : share_groups) text += "shares " + support::join(group, " ") + "\n";
    return text;
  }

  /// Consumes this line's answers, and returns whether they meet the expectation.
  bool is_met(Answers::const_iterator& answer) const {
    std::multiset<std::string> got;
    for (std::size_t i = 0; i < turns * last_brokers.size() * topics.size(); ++i, ++answer)
      if (i % topics.size() == 0) got.insert(*answer);
    for (const auto& group : share_groups) {
      std::set<std::size_t> counts;
      for (const std::string& queue : group) counts.insert(got.count(queue));
      if (*counts.rbegin() - *counts.begin() > kSlack) return false;
    }
    for (const std::string& queue : queues) {
      const std::size_t messages = got.erase(queue);
      if (messages < least || messages > most) return false;
    }
    return got.empty();
  }
};

Expectation expectation_for(const Cluster& cluster, const Rounds& rounds) {
  const Select select{rounds.topics.front(), rounds.last};
  const std::vector<Broker>& route = cluster.route(select.topic);
  std::vector<Broker> allowed = route;
  std::erase_if(allowed, [&](const Broker& broker) {
    return cluster.forbids(select, broker.name).has_value();
  });

  // A retry may start at a random queue, so it takes more turns to show a bug reliably.
  const bool is_retry = !select.last.empty();
  const std::size_t turns = queues_of(route).size() * (is_retry ? kRoundsWithRetries : kRounds);
  if (rounds.alternates)
    return {rounds.topics, {"-", rounds.last}, turns, 1, 2 * turns, queues_of(allowed)};
  Expectation expected{rounds.topics,     {is_retry ? rounds.last : "-"}, turns, 0, turns,
                       queues_of(allowed)};
  if (is_retry) return expected;
  if (cluster.alternatives(select) == route) {
    expected.least = kRounds - kSlack / 2;
    expected.most = kRounds + kSlack / 2;
    return expected;
  }
  if (allowed == cluster.not_isolated(select.topic)) expected.least = 1;
  expected.share_groups = cluster.share_groups(select.topic);
  std::erase_if(expected.share_groups, [](const auto& group) { return group.size() == 1; });
  return expected;
}

/// One case of the table.
class TableCase {
 public:
  TableCase(const Scenario& scenario, const IsolationRule& rule)
      : script_{scenario.send_latency_fault_enable, {}} {
    Cluster cluster(rule, scenario.send_latency_fault_enable);
    for (const Step& step : scenario.steps) {
      const auto* call = std::get_if<Call>(&step);
      if (call == nullptr) {
        add(expectation_for(cluster, std::get<Rounds>(step)));
      } else if (const auto* select = std::get_if<Select>(call)) {
        add(expectation_for(cluster, {{select->topic}, select->last}));
      } else {
        cluster.apply(script_.calls.emplace_back(*call));
        lines_ += line_of(*call) + "\n";
      }
    }
  }

  std::string text(const std::string& name, const std::map<model::Behaviour, Runner>& java) const {
    const bool passes =
        std::ranges::all_of(java, [&](const auto& one) { return is_passed_by(one.second); });
    return std::string("case ") + (script_.send_latency_fault_enable ? "on " : "off ") +
           (passes ? "java-passes " : "java-fails ") + name + "\n" + lines_;
  }

 private:
  void add(const Expectation& expected) {
    for (std::size_t turn = 0; turn < expected.turns; ++turn)
      for (const std::string& last : expected.last_brokers)
        for (const std::string& topic : expected.topics)
          script_.calls.emplace_back(Select{topic, last == "-" ? "" : last});
    expectations_.push_back(expected);
    lines_ += expected.lines();
  }

  bool is_passed_by(const Runner& java) const {
    for (int start = 0; start < kStartsOfJava; ++start) {
      const Answers answers = java(script_).value();
      auto answer = answers.begin();
      for (const Expectation& expected : expectations_)
        if (!expected.is_met(answer)) return false;
    }
    return true;
  }

  Script script_;
  std::vector<Expectation> expectations_;
  std::string lines_;
};

/// The table format allows neither large topics nor updates between the selections of a line.
bool fits_table_format(const Scenario& scenario) {
  return std::ranges::all_of(scenario.steps, [](const Step& step) {
    if (const auto* rounds = std::get_if<Rounds>(&step)) return rounds->responding.empty();
    const auto* route = std::get_if<SetRoute>(&std::get<Call>(step));
    return route == nullptr || queues_of(route->brokers).size() <= kMaxQueues;
  });
}

}  // namespace

std::string selection_vectors(const std::string& rule_name) {
  const model::Behaviour release = java_release(rule_name).behaviour;
  const IsolationRule rule = isolation_rule_of(release);
  std::vector<NamedScenario> scenarios = fixed_scenarios(rule, true);
  support::SeededRandom random(1, 0);
  for (std::size_t number = 1; number <= kRandomScenarios;) {
    const Scenario scenario = random_scenario(random, rule, true);
    if (fits_table_format(scenario))
      scenarios.push_back({"random scenario " + std::to_string(number++), scenario});
  }
  std::string table = "# Test vectors for the queue selection of the rule " + rule_name +
                      "\n# version: " + kVersion + "\n# license: " + kLicense +
                      "\n# format: " + kFormat + "\n";
  std::map<model::Behaviour, Runner> java;  // all releases whose ports run this file
  for (const JavaRelease& other : java_releases())
    if (isolation_rule_of(other.behaviour) == rule)
      java[other.behaviour] = java_runner(other.behaviour, rule);
  for (const auto& [name, scenario] : scenarios)
    table += TableCase(scenario, rule).text(name, java);
  return table;
}

}  // namespace sidestep::testing::vectors
