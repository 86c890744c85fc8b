// Writes spec/classic.txt and spec/modern.txt: scenarios with the queues that the guarantees allow.
// Spec: spec/guarantees.md, "The tables".
// usage: sidestep_guarantee_tables [--check] FOLDER
//
// With --check the program writes nothing, and fails if a file is out of date.
#include <algorithm>
#include <iostream>

#include "proptests/guarantees/java_release.h"
#include "proptests/guarantees/scenario.h"
#include "support/files.h"
#include "support/text.h"

namespace sidestep::guarantees {
namespace {

constexpr std::size_t kRandomScenarios = 50;
constexpr std::size_t kMostQueues =
    10;  ///< in a topic of a random scenario, so that a line is short
constexpr int kStartsOfJava = 100;

/// A line `select` of the table. Only the answers for the first topic count.
struct Expectation {
  std::vector<std::string> topics;
  std::string last;
  std::size_t turns = 0, least = 0, most = 0;
  std::vector<std::string> queues{};
  std::vector<std::vector<std::string>> share_groups{};  ///< a line `shares` for each

  std::string lines() const {
    std::string text = "select " + support::join(topics, ",") + " " + (last.empty() ? "-" : last) +
                       " " + std::to_string(turns) + " " + std::to_string(least) + " " +
                       std::to_string(most) + " " + support::join(queues, " ") + "\n";
    for (const auto& group : share_groups) text += "shares " + support::join(group, " ") + "\n";
    return text;
  }

  /// Takes the answers of this line.
  bool is_met(Answers::const_iterator& answer) const {
    std::multiset<std::string> got;
    for (std::size_t i = 0; i < turns * topics.size(); ++i, ++answer)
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

  const std::size_t turns = kRounds * queues_of(route).size();
  Expectation expected{rounds.topics, rounds.last, turns, 0, turns, queues_of(allowed)};
  if (!select.last.empty()) return expected;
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

  std::string text(const std::string& name, const Runner& java) const {
    return std::string("case ") + (script_.send_latency_fault_enable ? "on " : "off ") +
           (is_passed_by(java) ? "java-passes " : "java-fails ") + name + "\n" + lines_;
  }

 private:
  void add(const Expectation& expected) {
    for (std::size_t turn = 0; turn < expected.turns; ++turn)
      for (const std::string& topic : expected.topics)
        script_.calls.emplace_back(Select{topic, expected.last});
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

/// A table has no large topic, and no update between the selections of a line.
bool suits_a_table(const Scenario& scenario) {
  return std::ranges::all_of(scenario.steps, [](const Step& step) {
    if (const auto* rounds = std::get_if<Rounds>(&step)) return rounds->responding.empty();
    const auto* route = std::get_if<Route>(&std::get<Call>(step));
    return route == nullptr || queues_of(route->brokers).size() <= kMostQueues;
  });
}

std::string table_for(model::Behaviour release) {
  const IsolationRule rule = isolation_rule_of(release);
  std::vector<NamedScenario> scenarios = fixed_scenarios(rule, true);
  support::SeededRandom random(1, 0);
  for (std::size_t number = 1; number <= kRandomScenarios;) {
    const Scenario scenario = random_scenario(random, rule, true);
    if (suits_a_table(scenario))
      scenarios.push_back({"random scenario " + std::to_string(number++), scenario});
  }
  std::string table;
  const Runner java = java_runner(release, rule);
  for (const auto& [name, scenario] : scenarios)
    table += TableCase(scenario, rule).text(name, java);
  return table;
}

}  // namespace
}  // namespace sidestep::guarantees

int main(int argc, char** argv) {
  using namespace sidestep;
  try {
    const bool only_checks = argc == 3 && std::string_view(argv[1]) == "--check";
    if (argc != 2 && !only_checks)
      throw std::runtime_error("usage: sidestep_guarantee_tables [--check] FOLDER");
    for (const std::string name : {"classic", "modern"}) {
      const std::string file = argv[argc - 1] + ("/" + name + ".txt");
      const std::string table = guarantees::table_for(guarantees::java_release(name).behaviour);
      if (!only_checks) support::write_file(file, table);
      if (support::read_file(file) != table)
        throw std::runtime_error(file + " is out of date; run: ./dev update");
    }
    return 0;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
