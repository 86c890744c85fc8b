// sidestep diff: compares an adapter with the core on random cases.
#include <CLI/CLI.hpp>
#include <iostream>
#include <limits>
#include <memory>

#include "cli/adapter_command.h"
#include "cli/commands.h"
#include "cli/numbers.h"
#include "cli/progress.h"
#include "cli/repeated_option.h"
#include "cli/rule_named.h"
#include "conform/differ.h"
#include "conform/json/words.h"
#include "conform/report/describe.h"
#include "conform/report/failure.h"
#include "conform/report/writable.h"
#include "conform/saved_cases.h"
#include "support/text.h"

namespace sidestep::cli {
namespace {

constexpr std::size_t kMaxCases = 1'000'000'000'000;

constexpr const char* kDiffFooter =
    R"(Exit code: 0 no difference; 1 a difference, the smallest case found is shown and written to a file; 2 the comparison could not run.
Check the written cases again, on any port: sidestep check --rule NAME --cases DIR.
The seed and the number determine a case. Repeat a run with --seed, resume it with --from.
Example: sidestep diff --rule 5.2.0 --cases 20000 -- python3 my_adapter.py)";

struct DiffArguments {
  AdapterCommand adapter;
  conform::DifferOptions options;
  std::string against, out = ".";
  std::vector<std::string> without;
  std::int64_t seconds = 0;
};

void show_failure(const conform::ShrunkFailure& found) {
  const conform::Case& c = found.minimal;
  std::cout << "\nA difference in case " << found.case_number << ", shrunk from "
            << support::counted(found.original_events, "event") << " to " << c.events.size()
            << ":\n";
  if (c.settings != core::Settings{}) std::cout << conform::describe(c.settings) << "\n";
  for (std::size_t i = 0; i < c.events.size(); ++i) {
    std::cout << "  " << i + 1 << ". " << conform::describe(c.events[i]) << "\n";
    if (!found.difference || i != found.difference->event) continue;
    for (const std::string& line : conform::difference_lines(*found.difference))
      std::cout << "   " << line << "\n";
  }
  if (!found.detail.empty()) std::cout << found.detail << "\n";
}

int run_diff(DiffArguments& arguments) {
  conform::DifferOptions& options = arguments.options;
  options.adapter = arguments.adapter.options();
  options.rules = &rule_named(arguments.against.empty() ? options.rule : arguments.against);
  options.without = {arguments.without.begin(), arguments.without.end()};
  if (arguments.seconds > 0) options.time = std::chrono::seconds(arguments.seconds);
  conform::check_writable_folder(arguments.out);
  Progress progress;
  options.progress = [&](std::uint64_t done) {
    progress.print([&] {
      return "case " + std::to_string(options.from + done) + " of seed " +
             std::to_string(options.seed);
    });
  };
  const conform::DifferResult result = conform::differ(options);
  std::cout << result.hello.name << " " << result.hello.version << ", rule " << result.hello.rule
            << ", against " << options.rules->name << "\n"
            << support::counted(result.compared, "case") << ", "
            << support::counted(result.events, "event") << " compared; seed " << options.seed
            << ", resume with --from " << result.next << "\n";
  if (!result.omitted_events.empty())
    std::cout << "events left out: " << support::join(result.omitted_events, ", ") << "\n";
  for (const auto& [reason, number] : result.skipped)
    std::cout << "skipped, " << reason << ": " << support::counted(number, "case") << "\n";
  for (const std::string& incident : result.incidents)
    std::cout << "incident: " << incident << "\n";
  if (result.found.empty() && result.incidents.empty() && result.observed == 0)
    throw conform::FormError(
        "nothing was compared: the adapter neither executes nor exposes anything that this run can "
        "check");
  for (const conform::ShrunkFailure& found : result.found) {
    show_failure(found);
    std::cout.flush();
    std::cout << "written to " << conform::save_case(found.minimal, arguments.out)
              << " (see: sidestep explain FILE)\n";
  }
  if (result.found.empty()) std::cout << "no difference\n";
  return result.found.empty() && result.incidents.empty() ? kExitSuccess : kExitFailure;
}

}  // namespace

void add_diff(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand("diff", "Compare a port with the rule on random cases");
  const auto arguments = std::make_shared<DiffArguments>();
  conform::DifferOptions& options = arguments->options;
  command->footer(kDiffFooter);
  command->add_option("--rule", options.rule, "a rule (see: sidestep rules) or strict")
      ->required()
      ->check(not_empty())
      ->type_name("NAME");
  command
      ->add_option("--against", arguments->against,
                   "compare with this rule instead, to see that the run finds differences")
      ->type_name("NAME");
  command->add_option("--cases", options.cases, "number of cases")
      ->check(within<std::size_t>(1, kMaxCases,
                                  "a number of cases from 1 to " + std::to_string(kMaxCases)))
      ->capture_default_str();
  command->add_option("--events", options.length, "events per case")
      ->check(CLI::Range(2, 10000))
      ->capture_default_str();
  command->add_option("--seed", options.seed, "seed of the random cases")
      ->check(within<std::uint64_t>(0, std::numeric_limits<std::uint64_t>::max(),
                                    "a whole number from 0 to 2^64 - 1"))
      ->capture_default_str();
  command->add_option("--from", options.from, "number of the first case")
      ->check(within<std::size_t>(0, kMaxCases,
                                  "a number of a case from 0 to " + std::to_string(kMaxCases)))
      ->capture_default_str();
  command->add_option("--time", arguments->seconds, "stop after this many seconds")
      ->check(CLI::Range(1, 31536000))
      ->type_name("S");
  add_repeated(*command, "--without", arguments->without,
               "leave out events of this kind, to look past a known difference")
      ->check(CLI::IsMember(
          std::vector<std::string>(conform::kEventWords.begin(), conform::kEventWords.end())))
      ->type_name("EVENT");
  command
      ->add_option("--failures", options.failures,
                   "go on until so many different failures are found")
      ->check(CLI::Range(1, 1000))
      ->capture_default_str();
  command->add_option("--out", arguments->out, "folder in which each failure is saved as a case")
      ->capture_default_str()
      ->type_name("DIR");
  arguments->adapter.add_to(*command);
  command->callback([arguments, &exit_code] { exit_code = run_diff(*arguments); });
}

}  // namespace sidestep::cli
