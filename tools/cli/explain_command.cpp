// sidestep explain: explains a case step by step.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>

#include "cli/commands.h"
#include "cli/repeated_option.h"
#include "cli/rule_named.h"
#include "cli/vector_source.h"
#include "conform/report/explain.h"

namespace sidestep::cli {
namespace {

struct ExplainArguments {
  std::string subject;
  std::vector<std::string> rules;
  VectorSource source;
};

/// Whether the user means a file, existing or not. Ids of cases may contain a slash, but do not end
/// like a vector file.
bool names_a_file(const std::string& subject) {
  std::error_code error;
  return subject.ends_with(".json") || (std::filesystem::exists(subject, error) &&
                                        !std::filesystem::is_directory(subject, error));
}

/// The cases of a file, or the case with this id.
std::vector<conform::Case> cases_of(const ExplainArguments& arguments) {
  if (names_a_file(arguments.subject)) {
    std::vector<conform::Case> cases = conform::load_cases(arguments.subject);
    if (cases.empty()) throw conform::FormError(arguments.subject + ": contains no case");
    return cases;
  }
  std::vector<conform::Case> all = arguments.source.load();
  std::erase_if(all, [&](const conform::Case& c) { return c.id != arguments.subject; });
  if (all.empty())
    throw conform::FormError(arguments.subject +
                             ": neither a file nor the id of a case; see: sidestep vectors list");
  return all;
}

/// The rules in `names`. Without names one rule of each expectation, and without expectations
/// strict.
std::vector<const core::Rule*> rules_for(const conform::Case& c, std::vector<std::string> names) {
  if (names.empty())
    for (const conform::Expectation& expectation : c.expect)
      if (!expectation.rules.empty()) names.push_back(expectation.rules.front());
  if (names.empty()) names.emplace_back("strict");
  std::vector<const core::Rule*> rules;
  for (const std::string& name : names) rules.push_back(&rule_named(name));
  return rules;
}

void run_explain(const ExplainArguments& arguments) {
  bool first = true;
  for (const conform::Case& c : cases_of(arguments)) {
    std::cout << (first ? "" : "\n") << conform::explain(c, rules_for(c, arguments.rules));
    first = false;
  }
}

}  // namespace

void add_explain(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand("explain",
                                         "Explain a case step by step: what each probe saw, which "
                                         "requirement decided, where rules differ");
  const auto arguments = std::make_shared<ExplainArguments>();
  command
      ->add_option("CASE", arguments->subject,
                   "the id of a case (see: sidestep vectors list), or a vector file")
      ->required()
      ->type_name("");
  add_repeated(*command, "--rule", arguments->rules,
               "explain the case for this rule; default: one rule of each expectation")
      ->type_name("NAME");
  arguments->source.add_to(*command);
  command->callback([arguments, &exit_code] {
    run_explain(*arguments);
    exit_code = kExitSuccess;
  });
}

}  // namespace sidestep::cli
