// In a fixed series of scenarios, each mutant with a `property` of strict must break it, and each
// mutant that is marked `model` must act differently from the model.
//
//   sidestep_mutants                  fails if one survives
//   sidestep_mutants --explain NAME   prints the shrunk counterexample of a mutant in words
//   sidestep_mutants --history NAME   prints it for formal/strict/refute.py
//   sidestep_mutants --verdicts       prints scenarios for formal/strict/compare/verdicts.ml
#include <iostream>

#include "model/strict/model.h"
#include "proptests/mutants/switches.h"
#include "proptests/mutants/verdicts.h"
#include "proptests/strict/search.h"
#include "tools/common/files.h"
#include "tools/common/json_document.h"

namespace {

using namespace sidestep;
using namespace sidestep::proptests;

constexpr std::size_t kMaxScenarios = 10000;
constexpr std::size_t kComparedScenarios = 100;  ///< for each mutant
/// The functions extracted from Coq are slow on long scenarios and long lists.
constexpr ScenarioLimits kComparedLimits{
    .events = 300, .brokers = 5, .queues = 20, .proved_caller_only = true};
/// Coq replays the counterexamples, so they must use the caller that the proofs model.
constexpr ScenarioLimits kSearchLimits{.proved_caller_only = true};
/// Those of StrictModel.AgreesInScenarios.
constexpr ScenarioLimits kModelLimits{.events = 1000, .queues = 68};

struct Mutant {
  std::string name;
  std::string property;  ///< empty if it has none
};

/// The mutants that have this member.
std::vector<Mutant> mutants_with(std::string_view member) {
  std::vector<Mutant> mutants;
  const boost::json::value list = common::parse_document(common::read_file(MUTANTS));
  for (const boost::json::value& mutant : list.as_array()) {
    if (!mutant.as_object().contains(member)) continue;
    const boost::json::value* property = mutant.as_object().if_contains("property");
    mutants.push_back({std::string(mutant.at("name").as_string()),
                       property != nullptr ? std::string(property->as_string()) : ""});
  }
  return mutants;
}

/// The first scenario that fails with the mutant, but not without it. Leaves the mutant active.
template <class Fails>
std::size_t first_failing_scenario(const Mutant& mutant, const std::string& failure, Fails fails) {
  const auto fails_with = [&](const std::string& name, std::size_t k) {
    mutants::active = name;
    return fails(fixed_scenario(k).value());
  };
  for (std::size_t k = 0; k < kMaxScenarios; ++k) {
    if (!fails_with(mutant.name, k) || fails_with("", k)) continue;
    mutants::active = mutant.name;
    return k;
  }
  throw std::runtime_error("no scenario shows that " + mutant.name + " " + failure);
}

/// The first scenario in which the mutant breaks its property.
std::size_t first_scenario_against(const Mutant& mutant) {
  return first_failing_scenario(mutant, "breaks " + mutant.property, [&](const Scenario& scenario) {
    return finding_of(mutant.property, history_of(scenario, kSearchLimits)).kind == Finding::broken;
  });
}

bool differs_from_model(const Scenario& scenario) {
  const History history = history_of(scenario, kModelLimits);
  model::strict::Producer model{history.settings};
  strict::Driver classes(history.settings);
  return std::ranges::any_of(history.events, [&](const Event& event) {
    return classes.step(event).action != step(model, event);
  });
}

void print_counterexample(const std::string& name, bool as_text) {
  const std::vector<Mutant> mutants = mutants_with("property");
  const auto mutant = std::ranges::find(mutants, name, &Mutant::name);
  if (mutant == mutants.end())
    throw std::runtime_error(name + ": no such mutant with a `property` in " MUTANTS);
  const History history = counterexample(
      mutant->property, fixed_scenario(first_scenario_against(*mutant)), kSearchLimits);
  if (as_text)
    std::cout << describe(mutant->property, history);
  else
    mutants::print_verdicts(history, std::cout);
}

/// The original rule breaks no property, so most scenarios run with a mutant.
void print_all_verdicts() {
  std::vector<Mutant> variants = mutants_with("property");
  variants.emplace_back();  // the original
  std::size_t k = 0;
  for (const Mutant& variant : variants) {
    mutants::active = variant.name;
    for (std::size_t i = 0; i < kComparedScenarios; ++i)
      mutants::print_verdicts(history_of(fixed_scenario(k++).value(), kComparedLimits), std::cout);
  }
}

void catch_mutants() {
  for (const Mutant& mutant : mutants_with("property")) {
    const std::size_t k = first_scenario_against(mutant);
    std::cout << mutant.name << " breaks " << mutant.property << " in scenario " << k << std::endl;
  }
  for (const Mutant& mutant : mutants_with("model")) {
    const std::size_t k =
        first_failing_scenario(mutant, "differs from the model", differs_from_model);
    std::cout << mutant.name << " differs from the model in scenario " << k << std::endl;
  }
}

}  // namespace

int main(int argc, char** argv) {
  try {
    const std::string_view option = argc > 1 ? argv[1] : "";
    if (argc == 1)
      catch_mutants();
    else if (argc == 2 && option == "--verdicts")
      print_all_verdicts();
    else if (argc == 3 && (option == "--explain" || option == "--history"))
      print_counterexample(argv[2], option == "--explain");
    else
      throw std::runtime_error(
          "usage: sidestep_mutants [--explain NAME | --history NAME | --verdicts]");
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
