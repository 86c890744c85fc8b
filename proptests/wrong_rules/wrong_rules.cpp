// The properties alone must catch each rule of wrong_rules.json, in a fixed series of scenarios.
//
//   sidestep_wrong_rules                  fails if they miss one
//   sidestep_wrong_rules --explain NAME   prints the shrunk counterexample of a rule in words
//   sidestep_wrong_rules --history NAME   prints it for formal/strict/refute.py
//   sidestep_wrong_rules --verdicts       prints scenarios for formal/strict/compare/verdicts.ml
#include <iostream>

#include "proptests/strict/search.h"
#include "proptests/wrong_rules/switches.h"
#include "proptests/wrong_rules/verdicts.h"
#include "support/files.h"
#include "support/json_document.h"

namespace {

using namespace sidestep;
using namespace sidestep::proptests;

constexpr std::size_t kMostScenarios = 10000;
constexpr std::size_t kComparedScenarios = 100;  ///< for each rule
/// The functions of Coq are slow on long scenarios and long lists.
constexpr ScenarioLimits kComparedLimits{
    .events = 300, .brokers = 5, .queues = 20, .proved_caller_only = true};
/// Coq replays the counterexamples.
constexpr ScenarioLimits kSearchLimits{.proved_caller_only = true};

int active_rule = 0;  ///< the number of a wrong rule; 0: the right rule

struct WrongRule {
  int number;
  std::string name, property;
};

std::vector<WrongRule> read_wrong_rules() {
  std::vector<WrongRule> rules;
  const boost::json::value list = support::parse_document(support::read_file(WRONG_RULES));
  for (int number = 0; const boost::json::value& rule : list.as_array())
    rules.push_back({++number, std::string(rule.at("name").as_string()),
                     std::string(rule.at("property").as_string())});
  return rules;
}

/// The first scenario that breaks the property with the wrong rule, and not with the right one.
/// Leaves the wrong rule active.
std::size_t first_scenario_against(const WrongRule& rule) {
  const auto breaks = [&](int number, std::size_t k) {
    active_rule = number;
    return finding_of(rule.property, history_of(fixed_scenario(k).value(), kSearchLimits)).kind ==
           Finding::broken;
  };
  for (std::size_t k = 0; k < kMostScenarios; ++k) {
    if (!breaks(rule.number, k) || breaks(0, k)) continue;
    active_rule = rule.number;
    return k;
  }
  throw std::runtime_error("no scenario shows that " + rule.name + " breaks " + rule.property);
}

void print_counterexample(const std::string& name, bool in_words) {
  const std::vector<WrongRule> rules = read_wrong_rules();
  const auto rule = std::ranges::find(rules, name, &WrongRule::name);
  if (rule == rules.end()) throw std::runtime_error(name + ": no such rule in " WRONG_RULES);
  const History history =
      counterexample(rule->property, fixed_scenario(first_scenario_against(*rule)), kSearchLimits);
  if (in_words)
    std::cout << describe(rule->property, history);
  else
    wrong_rules::print_verdicts(history, std::cout);
}

/// The right rule breaks no property, so most scenarios run with a wrong one.
void print_all_verdicts() {
  const int last_rule = read_wrong_rules().back().number;
  std::size_t k = 0;
  for (active_rule = 0; active_rule <= last_rule; ++active_rule) {
    for (std::size_t i = 0; i < kComparedScenarios; ++i)
      wrong_rules::print_verdicts(history_of(fixed_scenario(k++).value(), kComparedLimits),
                                  std::cout);
  }
}

void catch_wrong_rules() {
  for (const WrongRule& rule : read_wrong_rules()) {
    const std::size_t k = first_scenario_against(rule);
    std::cout << rule.name << " breaks " << rule.property << " in scenario " << k << std::endl;
  }
}

}  // namespace

bool wrong_rules::is_on(int number) { return number == active_rule; }

int main(int argc, char** argv) try {
  const std::string_view option = argc > 1 ? argv[1] : "";
  if (argc == 1)
    catch_wrong_rules();
  else if (argc == 2 && option == "--verdicts")
    print_all_verdicts();
  else if (argc == 3 && (option == "--explain" || option == "--history"))
    print_counterexample(argv[2], option == "--explain");
  else
    throw std::runtime_error(
        "usage: sidestep_wrong_rules [--explain NAME | --history NAME | --verdicts]");
} catch (const std::exception& error) {
  std::cerr << error.what() << "\n";
  return 1;
}
