// sidestep conform: compares a port with the rule, on the vectors and on random cases.
#include <algorithm>
#include <iostream>
#include <memory>

#include "cli/commands.h"
#include "cli/options.h"
#include "cli/terminal.h"
#include "conform/json/words.h"
#include "conform/report/report.h"

namespace sidestep::cli {
namespace {

using conform::CaseStatus;

constexpr std::uint64_t kMaxRandomCases = 1'000'000'000'000;

constexpr const char* kConformFooter =
    R"(COMMAND is the adapter of a port (spec/adapter.md). It gets the vectors, then random cases.
With --only, --vectors or --cases, it gets random cases only if --random asks for them.
A random case that differs is shrunk. The seed and the number determine a random case.

Example: sidestep conform --rule strict --out failures -- python3 my_adapter.py

Exit code: 0 the port conforms; 1 a case failed, or a vector was skipped without --allow-skips;
2 the comparison could not run, or compared nothing.)";

struct ConformArguments : JudgeArguments {
  std::string rule, against;
  std::vector<std::string> vectors, without;
  bool no_vectors = false;
  conform::DifferOptions random;
  std::int64_t start_timeout = conform::AdapterOptions{}.start_timeout.count();
};

conform::AdapterOptions adapter_options(const ConformArguments& arguments) {
  conform::AdapterOptions options;
  options.command = arguments.command;
  options.start_timeout = std::chrono::milliseconds(arguments.start_timeout);
  options.timeout = std::chrono::milliseconds(arguments.timeout);
  options.limits.memory = arguments.memory_limit_mib << 20U;
  return options;
}

std::vector<conform::Case> vectors_to_run(const ConformArguments& arguments) {
  if (arguments.no_vectors) return {};
  std::vector<conform::Case> cases = arguments.saved.empty() ? vectors_of(arguments.vectors)
                                                             : conform::load_saved(arguments.saved);
  for (const std::string& name : arguments.only) {
    const auto is_named = [&](const conform::Case& c) { return c.id == name || c.group == name; };
    if (std::ranges::none_of(cases, is_named))
      throw FormError("--only: no vector has the id or group " + name +
                      "; see: sidestep list vectors");
  }
  return cases;
}

void run_random_cases(const ConformArguments& arguments, conform::Report& report) {
  conform::DifferOptions options = arguments.random;
  options.adapter = adapter_options(arguments);
  options.rule = report.hello.rule;
  options.reference = &rule_for_cases(arguments.against.empty() ? options.rule : arguments.against);
  options.seed = arguments.seed;
  options.time = arguments.time;
  options.without = {arguments.without.begin(), arguments.without.end()};
  Progress progress;
  options.progress = [&](std::uint64_t done) { progress.at("random cases", done, options.cases); };
  report.random = conform::differ(options);
  std::ranges::copy(report.random.incidents, std::back_inserter(report.incidents));
}

/// Prints the verdict, and returns the exit code.
int print_verdict(const conform::Report& report, bool allow_skips) {
  const auto say = [](const char* verdict, int exit_code) {
    std::cout << "\n" << verdict << std::endl;
    return exit_code;
  };
  if (!report.clean()) return say("Does not conform.", kExitFailure);
  const std::size_t executed = report.count(CaseStatus::passed) + report.count(CaseStatus::failed);
  if (executed == 0 && report.random.observed == 0)
    return say("Nothing was compared, so nothing is known about the port.", kExitCouldNotRun);
  if (report.missing() > 0 && !allow_skips)
    return say("No failures, but some vectors were skipped. Pass --allow-skips to accept that.",
               kExitFailure);
  if (report.missing() < report.count(CaseStatus::skipped))
    return say("Conforms. What the port leaves to its client was not checked.", kExitSuccess);
  return say("Conforms.", kExitSuccess);
}

int run_conform(const ConformArguments& arguments) {
  arguments.prepare();
  Progress progress;
  const conform::VectorOptions options{
      .adapter = adapter_options(arguments),
      .rule = arguments.rule.empty() ? "" : std::string(rule_for_cases(arguments.rule).name),
      .only = {arguments.only.begin(), arguments.only.end()},
      .known_failures = arguments.known_failures(),
      .progress = [&](std::size_t done, std::size_t all) { progress.at("vectors", done, all); }};
  const std::vector<conform::Case> vectors = vectors_to_run(arguments);
  conform::Report report = conform::run_vectors(vectors, options);
  if (report.cases.empty() && !arguments.no_vectors)
    throw FormError("no vector has an expectation for rule " + report.hello.rule +
                    "; see: sidestep list vectors");
  const bool was_given_up = report.count(CaseStatus::not_run) > 0;
  if (arguments.random.cases > 0 && !was_given_up) run_random_cases(arguments, report);
  std::cout << conform::report_text(report) << std::flush;
  if (!arguments.out.empty())
    for (const conform::ShrunkFailure& found : report.random.found)
      std::cout << "written to " << conform::save_case(found.minimal, arguments.out)
                << " (see: sidestep explain FILE)\n";
  const int exit_code = print_verdict(report, arguments.allow_skips);
  if (!arguments.junit.empty()) conform::write_junit(report, arguments.junit);
  return exit_code;
}

void add_random_options(CLI::App& command, ConformArguments& arguments) {
  conform::DifferOptions& options = arguments.random;
  add_random(command, options.cases, 0, kMaxRandomCases, "the number of random cases")
      ->capture_default_str();
  command.add_option("--from", options.from, "the number of the first random case")
      ->check(within<std::uint64_t>(0, kMaxRandomCases, "a number"))
      ->type_name("N");
  command.add_option("--events", options.length, "events in each random case")
      ->check(within<std::size_t>(2, 10000, "a number"))
      ->capture_default_str()
      ->type_name("N");
  command.add_option("--failures", options.failures, "stop after N different random failures")
      ->check(within<std::size_t>(1, 1000, "a number"))
      ->capture_default_str()
      ->type_name("N");
  const std::vector<std::string> events(conform::kEventWords.begin(), conform::kEventWords.end());
  add_repeated(command, "--without", arguments.without, "leave this event out of random cases")
      ->check(CLI::IsMember(events).description(""))
      ->type_name("EVENT");
  command.add_option("--against", arguments.against, "compare random cases with this other rule")
      ->needs("--no-vectors")
      ->type_name("NAME");
}

}  // namespace

void add_conform(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand("conform", "Compare each choice of a port with the rule");
  command->footer(kConformFooter);
  const auto arguments = std::make_shared<ConformArguments>();
  command->add_option("--rule", arguments->rule, "default: the adapter's; see: sidestep list rules")
      ->check(not_empty())
      ->type_name("NAME");
  arguments->timeout = conform::AdapterOptions{}.timeout.count();
  arguments->add_to(*command);
  command->get_option("--only")->description("run only this case, or this group; repeatable");
  command->add_option("--start-timeout", arguments->start_timeout, "time limit for the start")
      ->check(time_limit())
      ->capture_default_str()
      ->type_name("MS");
  add_vectors(*command, arguments->vectors)->excludes("--cases");
  command->add_flag("--no-vectors", arguments->no_vectors, "run only random cases")
      ->excludes("--only", "--vectors", "--cases", "--known-failures");
  add_random_options(*command, *arguments);
  command->callback([arguments, command, &exit_code] {
    const bool has_chosen_cases =
        command->count("--only") + command->count("--vectors") + command->count("--cases") > 0;
    if (has_chosen_cases && command->count("--random") == 0) arguments->random.cases = 0;
    exit_code = run_conform(*arguments);
  });
}

}  // namespace sidestep::cli
