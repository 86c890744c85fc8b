// sidestep conform: judges a port by the guarantees, on fixed scenarios, saved failures, the fuzz
// corpus and random scenarios.
#include <algorithm>
#include <iostream>
#include <memory>
#include <random>

#include "sidestep/support/json/printable.h"
#include "sidestep/support/text.h"
#include "sidestep/testing/java_release.h"
#include "tools/cli/commands.h"
#include "tools/cli/list_file.h"
#include "tools/cli/options.h"
#include "tools/cli/terminal.h"
#include "tools/common/text_layout.h"
#include "tools/conform/tables.h"
#include "tools/conform/verdict_report.h"

namespace sidestep::cli {
namespace {

constexpr std::uint64_t kMaxRandomScenarios = 1'000'000'000'000;

const std::vector<std::string> kParts{"vectors", "saved", "corpus", "random"};

constexpr const char* kConformFooter =
    R"(COMMAND is the adapter of a port, which is judged by seven guarantees
(docs/test-your-port.md). A finding is the port's own, or inherited from the Java release of --rule.

A run has four parts:
  vectors  the fixed scenarios of the specification
  saved    the failures that earlier runs have saved in the folder of --out
  corpus   the inputs that the fuzzers of sidestep have found
  random   new scenarios for each run; the seed and the number determine a scenario
A scenario that fails is shrunk and saved.

Example: sidestep conform --rule modern --clock -- python3 my_adapter.py

Exit code: 0 the port conforms; 1 it has a bug of its own; 2 the command could not run, or
judged nothing.)";

/// Sets the seed for all runs of a script. Unlike --seed, it is accepted without random scenarios.
constexpr const char* kSeedVariable = "SIDESTEP_SEED";

struct ConformArguments : JudgeArguments {
  std::string rule, tables, markdown;
  bool has_clock = false, fails_on_inherited = false;
  std::vector<std::string> parts;
  std::uint64_t random = 1000, from = 0;
  std::int64_t start_timeout = conform::AdapterOptions{}.start_timeout.count();

  bool has_part(std::string_view part) const { return std::ranges::count(parts, part) > 0; }
};

conform::AdapterOptions adapter_options(const ConformArguments& arguments) {
  conform::AdapterOptions options;
  options.command = arguments.command;
  options.start_timeout = std::chrono::milliseconds(arguments.start_timeout);
  options.timeout = std::chrono::milliseconds(arguments.timeout);
  options.limits.memory = arguments.memory_limit_mib * common::kMebibyte;
  options.on_slow_start = [] {
    std::cerr << "Waiting for the adapter's first response, such as `sidestep: a/0`. Does "
                 "it\nprint this prefix, and flush stdout?"
              << std::endl;
  };
  return options;
}

/// Throws InvalidInput if one of them is invalid.
std::set<std::string> checked_entries_in(const common::TextFile& list) {
  std::set<std::string> entries;
  read_entries(list, [&entries](const std::string& entry) {
    if (entry == conform::kTablesFinding)
      throw InvalidInput("tables would accept any tables; name yours with --tables");
    try {
      static_cast<void>(testing::KnownFailures(std::set{entry}));
    } catch (const testing::InputError& error) {
      throw InvalidInput(error.what());
    }
    entries.insert(entry);
  });
  return entries;
}

conform::VerdictOptions verdict_options(const ConformArguments& arguments) {
  conform::VerdictOptions options;
  options.adapter = adapter_options(arguments);
  const testing::PortedRule ported = testing::ported_rule(arguments.rule);
  options.release = ported.release;
  options.rule = ported.isolation;
  if (!arguments.tables.empty()) {
    if (!options.rule.isolates()) throw InvalidInput("--tables: round-robin has no tables");
    options.rule = conform::parse_tables(arguments.tables, options.release.behaviour);
  }
  options.has_clock = arguments.has_clock;
  options.fails_on_inherited = arguments.fails_on_inherited;
  options.runs_fixed_scenarios = arguments.has_part("vectors");
  if (arguments.has_part("saved"))
    options.saved = common::without_empty_files(conform::load_findings(arguments.out));
  options.runs_corpus = arguments.has_part("corpus");
  if (arguments.has_part("random")) options.random_scenarios = arguments.random;
  options.seed = arguments.seed;
  options.from = arguments.from;
  options.time = arguments.time;
  return options;
}

/// What a port can get wrong without breaking a guarantee, and which vectors test that.
std::string not_judged(const testing::IsolationRule& rule) {
  const std::string other_steps =
      "Not judged: route conversion, including the order of the queue list, and the send loop;\n"
      "see spec/vectors/README.md.";
  if (!rule.isolates()) return other_steps;
  const char* const selection =
      rule.is_modern
          ? "Not judged: the exact sequence of selections, the fallback's choice if no other\n"
            "broker is reachable, and the choice of an isolated broker if all alternatives are\n"
            "marked as unreachable; run spec/vectors/modern_exact.json.\n"
          : "Not judged: the exact sequence of selections, and the fallback's choice\n"
            "(pickOneAtLeast) if all brokers are isolated; run spec/vectors/classic_exact.json.\n";
  return selection + other_steps;
}

/// Only a complete run can show that a known failure no longer occurs.
bool is_complete(const ConformArguments& arguments, const conform::Verdict& verdict) {
  const auto has_run = [&](const std::string& part) { return arguments.has_part(part); };
  return std::ranges::all_of(kParts, has_run) && arguments.random > 0 && !verdict.was_cut_short;
}

/// The last paragraph of a run, and its exit code.
struct Conclusion {
  std::string text;
  int exit_code;
};

Conclusion conclusion_of(const ConformArguments& arguments, const conform::Verdict& verdict,
                         const conform::VerdictReport& report) {
  if (verdict.never_isolates)
    return {"The port never isolates a broker, so it was not judged by " + arguments.rule +
                ".\nIf it has no latency tables, use --rule round-robin. Otherwise check that\n"
                "`case on` and `update` reach it.",
            kExitCouldNotRun};
  if (!report.failures().empty())
    return {"Does not conform: " + support::join(report.failures(), ", ") + ".", kExitFailure};
  if (verdict.judged.total() <= verdict.too_slow || verdict.was_cut_short)
    return {"Too few scenarios were judged to give a verdict.", kExitCouldNotRun};
  if (!report.stale().empty() && is_complete(arguments, verdict))
    return {"Not found any more, so remove from " + arguments.known_failures_file + ": " +
                support::join(report.stale(), ", ") + ".",
            kExitFailure};
  if (!verdict.failed_exit.empty())
    return {"No own finding, but the adapter failed at its exit.", kExitCouldNotRun};
  std::string conforms = "Conforms to the guarantees";
  if (!verdict.known.empty() || !verdict.consequences.empty())
    conforms += ", except for the known failures";
  else if (!verdict.findings.empty())
    conforms += ", except for findings inherited from Java";
  return {conforms + ".\n" + not_judged(verdict.rule), kExitSuccess};
}

/// The entries that accept all findings. A run has at most one finding for each guarantee, so it is
/// repeated with their entries until it finds nothing new.
std::set<std::string> entries_for_all_findings(conform::VerdictOptions options,
                                               conform::Verdict verdict) {
  std::set<std::string> entries;
  for (const auto& [entry, guarantee] : verdict.known) entries.insert(entry);
  while (true) {
    const std::set<std::string> found = conform::VerdictReport(options, verdict).entries();
    if (std::ranges::includes(entries, found)) return entries;
    entries.insert(found.begin(), found.end());
    std::cerr << "Looking for findings that the known failures do not accept yet." << std::endl;
    options.known_failures = testing::KnownFailures(entries);
    verdict = conform::judge_port(options);
  }
}

/// The first sentence of the conclusion is the heading.
void write_markdown(const std::string& file, const std::string& details,
                    const Conclusion& conclusion) {
  const std::string heading = conclusion.text.substr(0, conclusion.text.find('\n'));
  common::write_file(file, "### sidestep conform: " + heading + "\n\n" +
                               common::fenced(printable(details + "\n" + conclusion.text)));
}

int run_conform(const ConformArguments& arguments) {
  arguments.prepare({arguments.markdown});
  // Print the seed now, so that it is logged even if the run is killed.
  if (arguments.has_part("random")) std::cerr << "seed " << arguments.seed << std::endl;
  conform::VerdictOptions options = verdict_options(arguments);
  std::set<std::string> old_entries = checked_entries_in(arguments.known_failures());
  options.known_failures = testing::KnownFailures(old_entries);
  old_entries.merge(checked_entries_in(read_list(arguments.new_known_failures_file)));
  Progress progress;
  options.progress = [&](std::uint64_t done) {
    progress.print(
        [&] { return "still running, " + support::counted(done, "random scenario") + " so far"; });
  };
  const conform::Verdict verdict = conform::judge_port(options);
  const conform::VerdictReport report(options, verdict);
  const std::string details = verdict.never_isolates ? "" : report.text();
  std::cout << details << std::flush;
  for (const std::string& file : report.save(arguments.out))
    std::cout << "written to " << file << "\n";
  if (!arguments.junit.empty()) report.write_junit(arguments.rule, arguments.junit);

  const Conclusion conclusion = conclusion_of(arguments, verdict, report);
  std::cout << "\n" << conclusion.text << std::endl;
  if (!arguments.markdown.empty()) write_markdown(arguments.markdown, details, conclusion);
  const bool has_judged_selection = verdict.judged.total() > 0;
  if (!arguments.new_known_failures_file.empty() && has_judged_selection) {
    std::set<std::string> entries = entries_for_all_findings(options, verdict);
    for (const std::string& entry : old_entries)
      if (!is_complete(arguments, verdict) || !report.can_find(entry)) entries.insert(entry);
    write_list(arguments.new_known_failures_file, entries);
  }
  return conclusion.exit_code;
}

void add_guarantee_options(CLI::App& command, ConformArguments& arguments) {
  command.add_flag("--clock", arguments.has_clock, "the adapter moves the port's clock at `wait`");
  command
      .add_option("--tables", arguments.tables,
                  "the port's own tables, such as 550:2000,1800:5000,failure:10000")
      ->check(not_empty())
      ->type_name("MS:MS,...");
  command.add_flag("--fail-on-inherited", arguments.fails_on_inherited,
                   "also fail for Java's own defects");
}

void add_random_options(CLI::App& command, ConformArguments& arguments) {
  add_random(command, arguments.random, /*least=*/0, kMaxRandomScenarios,
             "the number of random scenarios; with --time, no limit")
      ->capture_default_str();
  command.add_option("--from", arguments.from, "the number of the first random scenario")
      ->check(within<std::uint64_t>(0, kMaxRandomScenarios, "a number"))
      ->type_name("N");
}

/// Defaults --part to all parts, and rejects options that no selected part uses.
void choose_parts(const CLI::App& command, ConformArguments& arguments) {
  if (arguments.parts.empty()) arguments.parts = kParts;
  for (const char* option : {"--random", "--time", "--seed", "--from"}) {
    if (option == std::string_view("--seed") && std::getenv(kSeedVariable) != nullptr) continue;
    if (command.count(option) > 0 && !arguments.has_part("random"))
      throw InvalidInput(std::string(option) +
                         " applies only to random scenarios; add --part random");
  }
  if (arguments.time && command.count("--random") == 0) arguments.random = kMaxRandomScenarios;
}

}  // namespace

void add_conform(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand("conform", "Judge a port by the guarantees");
  command->footer(kConformFooter);
  const auto arguments = std::make_shared<ConformArguments>();
  command
      ->add_option("--rule", arguments->rule,
                   "the ported rule: classic, modern, a Java release, round-robin")
      ->required()
      ->check(not_empty())
      ->type_name("NAME");
  arguments->timeout = conform::AdapterOptions{}.timeout.count();
  arguments->out = "sidestep-failures";
  arguments->seed = std::random_device()();
  add_repeated(*command, "--part", arguments->parts, "run only this part")
      ->check(CLI::IsMember(kParts).description(""))
      ->type_name("PART");
  arguments->add_to(*command);
  command->get_option("--out")->description("the folder of saved failures")->capture_default_str();
  command->get_option("--seed")->default_str("a new one for each run")->envname(kSeedVariable);
  command->add_option("--start-timeout", arguments->start_timeout, "time limit for the start")
      ->check(time_limit())
      ->capture_default_str()
      ->type_name("MS");
  add_file(*command, "--markdown", arguments->markdown, "write a summary for a pull request");
  add_random_options(*command, *arguments);
  add_guarantee_options(*command, *arguments);
  command->callback([arguments, command, &exit_code] {
    choose_parts(*command, *arguments);
    exit_code = run_conform(*arguments);
  });
}

}  // namespace sidestep::cli
