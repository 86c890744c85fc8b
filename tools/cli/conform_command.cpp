// sidestep conform: judges a port by the guarantees, or compares it exactly with the rule. Both run
// on fixed cases, saved failures, the fuzz corpus and random cases.
#include <algorithm>
#include <iostream>
#include <memory>
#include <random>

#include "cli/built_in.h"
#include "cli/commands.h"
#include "cli/options.h"
#include "cli/terminal.h"
#include "conform/report/report.h"
#include "conform/verdict/tables.h"
#include "conform/verdict/verdict_report.h"
#include "proptests/guarantees/java_release.h"
#include "spec/format/words.h"
#include "support/text.h"

namespace sidestep::cli {
namespace {

using conform::CaseStatus;

constexpr std::uint64_t kMaxRandomCases = 1'000'000'000'000;

const std::vector<std::string> kParts{"vectors", "saved", "corpus", "random"};

constexpr const char* kConformFooter =
    R"(COMMAND is the adapter of a port.
With --rule classic, modern or a Java release, the port is judged by seven guarantees
(docs/test-your-port.md). A finding is the port's own, or inherited from that release.
With --rule strict or with --exact, each choice must equal the rule's (docs/port-strict.md).

The adapter gets four parts:
  vectors  the fixed test cases of the specification
  saved    the failures that earlier runs have saved in the folder of --out
  corpus   the inputs that the fuzzers of sidestep have found
  random   new cases for each run; the seed and the number determine a case
A case that fails is shrunk and saved.
With --only or --vectors it gets only vectors, unless --part asks for more.

Example: sidestep conform --rule modern --clock -- python3 my_adapter.py

Exit code: 0 the port conforms; 1 it has an own finding, a case differs, or a vector was skipped
without --allow-skips; 2 the command could not run, or judged nothing.)";

/// It fixes the seed of each run in a script, also of runs without random cases.
constexpr const char* kSeedVariable = "SIDESTEP_SEED";

/// The groups of options that only one kind of run has.
constexpr const char* kForGuarantees = "Options for the guarantees";
constexpr const char* kForExact = "Options for the exact comparison";

struct ConformArguments : JudgeArguments {
  std::string rule, against, tables;
  bool exact = false, has_clock = false, fails_on_inherited = false;
  std::vector<std::string> parts, vectors, without;
  conform::DifferOptions random;
  std::int64_t start_timeout = conform::AdapterOptions{}.start_timeout.count();

  bool is_exact() const { return exact || rule.empty() || rule_for_cases(rule).strict(); }
  bool has_part(std::string_view part) const { return std::ranges::count(parts, part) > 0; }
};

conform::AdapterOptions adapter_options(const ConformArguments& arguments) {
  conform::AdapterOptions options;
  options.command = arguments.command;
  options.start_timeout = std::chrono::milliseconds(arguments.start_timeout);
  options.timeout = std::chrono::milliseconds(arguments.timeout);
  options.limits.memory = arguments.memory_limit_mib << 20U;
  return options;
}

std::vector<spec::Case> vectors_to_run(const ConformArguments& arguments) {
  std::vector<spec::Case> cases;
  if (arguments.has_part("vectors")) cases = vectors_of(arguments.vectors);
  if (arguments.has_part("saved"))
    std::ranges::move(conform::load_saved(arguments.out), std::back_inserter(cases));
  for (const std::string& name : arguments.only) {
    const auto is_named = [&](const spec::Case& c) { return c.id == name || c.group == name; };
    if (std::ranges::none_of(cases, is_named))
      throw FormError("--only: no vector has the id or group " + name +
                      "; see: sidestep list vectors");
  }
  return cases;
}

/// Without the ids of the parts that do not run, which would else look stale.
std::set<std::string> known_failures_to_run(const ConformArguments& arguments) {
  std::set<std::string> known = arguments.known_failures();
  if (known.empty()) return known;
  if (!arguments.has_part("vectors"))
    for (const spec::Case& c : vectors_of({})) known.erase(c.id);
  if (!arguments.has_part("saved"))
    for (const spec::Case& c : conform::load_saved(arguments.out)) known.erase(c.id);
  return known;
}

void run_generated_cases(const ConformArguments& arguments, conform::Report& report) {
  conform::DifferOptions options = arguments.random;
  options.adapter = adapter_options(arguments);
  options.rule = report.hello.rule;
  options.reference = &rule_for_cases(arguments.against.empty() ? options.rule : arguments.against);
  if (arguments.has_part("corpus"))
    options.corpus = {built_in_properties_corpus(), built_in_model_corpus()};
  if (!arguments.has_part("random")) options.cases = 0;
  options.seed = arguments.seed;
  options.time = arguments.time;
  options.without = {arguments.without.begin(), arguments.without.end()};
  Progress progress;
  options.progress = [&](std::uint64_t done) {
    progress.print([&] { return support::counted(done, "random case"); });
  };
  report.generated = conform::differ(options);
  std::ranges::copy(report.generated.incidents, std::back_inserter(report.incidents));
}

int say(const std::string& verdict, int exit_code) {
  std::cout << "\n" << verdict << std::endl;
  return exit_code;
}

/// Prints the verdict, and returns the exit code.
int print_verdict(const conform::Report& report, bool allow_skips) {
  if (!report.clean()) return say("Does not conform.", kExitFailure);
  const std::size_t executed = report.count(CaseStatus::passed) + report.count(CaseStatus::failed);
  if (executed == 0 && report.generated.observed == 0)
    return say("Nothing was compared, so nothing is known about the port.", kExitCouldNotRun);
  if (report.missing() > 0 && !allow_skips)
    return say("No failures, but some vectors were skipped. Pass --allow-skips to accept that.",
               kExitFailure);
  if (report.missing() < report.count(CaseStatus::skipped))
    return say("Conforms. What the port leaves to its client was not checked.", kExitSuccess);
  return say("Conforms.", kExitSuccess);
}

int compare_exactly(const ConformArguments& arguments) {
  Progress progress;
  const conform::VectorOptions options{
      .adapter = adapter_options(arguments),
      .rule = arguments.rule.empty() ? "" : std::string(rule_for_cases(arguments.rule).name),
      .only = {arguments.only.begin(), arguments.only.end()},
      .known_failures = known_failures_to_run(arguments),
      .progress = [&](std::size_t done, std::size_t all) { progress.at("vectors", done, all); }};
  const std::vector<spec::Case> vectors = vectors_to_run(arguments);
  conform::Report report = conform::run_vectors(vectors, options);
  if (report.cases.empty() && arguments.has_part("vectors"))
    throw FormError("no vector has an expectation for rule " + report.hello.rule +
                    "; see: sidestep list vectors");
  const bool was_given_up = report.count(CaseStatus::not_run) > 0;
  const bool generates = arguments.has_part("corpus") || arguments.has_part("random");
  if (generates && !was_given_up) run_generated_cases(arguments, report);
  std::cout << conform::report_text(report) << std::flush;
  for (const conform::ShrunkFailure& found : report.generated.found)
    std::cout << "written to " << conform::save_case(found.minimal, arguments.out)
              << " (see: sidestep explain FILE)\n";
  const int exit_code = print_verdict(report, arguments.allow_skips);
  if (!arguments.junit.empty()) conform::write_junit(report, arguments.junit);
  return exit_code;
}

conform::VerdictOptions verdict_options(const ConformArguments& arguments) {
  conform::VerdictOptions options;
  options.adapter = adapter_options(arguments);
  options.release = guarantees::java_release(arguments.rule);
  options.rule = arguments.tables.empty()
                     ? guarantees::isolation_rule_of(options.release.behaviour)
                     : conform::parse_tables(arguments.tables, options.release.behaviour);
  options.has_clock = arguments.has_clock;
  options.plays_fixed_stories = arguments.has_part("vectors");
  if (arguments.has_part("saved"))
    options.saved = support::without_empty_files(conform::load_findings(arguments.out));
  if (arguments.has_part("corpus")) options.corpus = built_in_guarantees_corpus();
  if (arguments.has_part("random")) options.random_stories = arguments.random.cases;
  options.seed = arguments.seed;
  options.from = arguments.random.from;
  options.time = arguments.time;
  return options;
}

int judge_by_guarantees(const ConformArguments& arguments) {
  conform::VerdictOptions options = verdict_options(arguments);
  const std::set<std::string> known = arguments.known_failures();
  for (const std::string& name : known) {
    if (name != conform::kTablesFinding &&
        std::ranges::count(guarantees::kGuarantees, name, &guarantees::GuaranteeText::name) == 0)
      throw FormError(arguments.known_failures_file + ": " + name +
                      " is neither a guarantee nor `tables`");
  }
  Progress progress;
  options.progress = [&](std::uint64_t done) {
    progress.print([&] { return support::counted(done, "random case"); });
  };
  const conform::Verdict verdict = conform::judge_port(options);
  const conform::VerdictReport report(options, verdict, arguments.fails_on_inherited, known);
  std::cout << report.text() << std::flush;
  for (const std::string& file : report.save(arguments.out))
    std::cout << "written to " << file << "\n";
  if (!arguments.junit.empty()) report.write_junit(arguments.rule, arguments.junit);

  if (!report.failures().empty())
    return say("Does not conform: " + support::join(report.failures(), ", ") + ".", kExitFailure);
  if (verdict.judged.total() <= verdict.too_slow)
    return say("Too little was judged, so nothing is known about the port.", kExitCouldNotRun);
  // A single part may miss a known finding.
  if (!report.stale().empty() && arguments.parts.size() == kParts.size())
    return say("Not found any more, so remove from " + arguments.known_failures_file + ": " +
                   support::join(report.stale(), ", ") + ".",
               kExitFailure);
  if (!known.empty()) return say("Conforms, except for the known failures.", kExitSuccess);
  return say(
      verdict.findings.empty() ? "Conforms." : "Conforms: all findings are inherited from Java.",
      kExitSuccess);
}

void refuse_options_of_the_other_kind(const CLI::App& command, const ConformArguments& arguments) {
  const bool is_exact = arguments.is_exact();
  for (const CLI::Option* option : command.get_options()) {
    if (option->count() == 0 || option->get_group() != (is_exact ? kForGuarantees : kForExact))
      continue;
    throw FormError(option->get_name() +
                    (is_exact ? " is for the guarantees; use it with --rule classic, modern or a "
                                "Java release, and without --exact"
                              : " is for the exact comparison; add --exact"));
  }
}

int run_conform(const ConformArguments& arguments) {
  arguments.prepare();
  // At once, so that the log has the seed even if somebody ends the run.
  if (arguments.has_part("random")) std::cerr << "seed " << arguments.seed << std::endl;
  try {
    return arguments.is_exact() ? compare_exactly(arguments) : judge_by_guarantees(arguments);
  } catch (const conform::AdapterError& error) {
    if (!arguments.rule.empty()) throw;
    throw conform::AdapterError(
        std::string(error.what()) +
        "\nFor an adapter of five plain lines, name the rule, such as --rule modern.");
  }
}

void add_guarantee_options(CLI::App& command, ConformArguments& arguments) {
  command.add_flag("--clock", arguments.has_clock, "the adapter moves the port's clock at `wait`")
      ->group(kForGuarantees);
  command
      .add_option("--tables", arguments.tables,
                  "the port's own tables, such as 550:2000,1800:5000,failure:10000")
      ->check(not_empty())
      ->type_name("MS:MS,...")
      ->group(kForGuarantees);
  command
      .add_flag("--fail-on-inherited", arguments.fails_on_inherited,
                "also fail for Java's own defects")
      ->group(kForGuarantees);
}

void add_random_options(CLI::App& command, ConformArguments& arguments) {
  conform::DifferOptions& options = arguments.random;
  add_random(command, options.cases, 0, kMaxRandomCases,
             "the number of random cases; with --time, no limit")
      ->capture_default_str();
  command.add_option("--from", options.from, "the number of the first random case")
      ->check(within<std::uint64_t>(0, kMaxRandomCases, "a number"))
      ->type_name("N");
  command.add_option("--events", options.length, "events in a random case; a story has up to 60 N")
      ->check(within<std::size_t>(2, 10000, "a number"))
      ->capture_default_str()
      ->type_name("N");
  command.add_option("--failures", options.failures, "shrink and save up to N different failures")
      ->check(within<std::size_t>(1, 1000, "a number"))
      ->capture_default_str()
      ->type_name("N");
  const std::vector<std::string> events(spec::kEventWords.begin(), spec::kEventWords.end());
  add_repeated(command, "--without", arguments.without, "leave this event out of random cases")
      ->check(CLI::IsMember(events).description(""))
      ->type_name("EVENT");
  command.add_option("--against", arguments.against, "compare random cases with this other rule")
      ->type_name("NAME");
}

/// Chooses the parts if the user has not, and refuses an option that no chosen part would use.
void choose_parts(const CLI::App& command, ConformArguments& arguments) {
  const bool has_chosen_vectors = command.count("--only") + command.count("--vectors") > 0;
  if (arguments.parts.empty())
    arguments.parts = has_chosen_vectors ? std::vector<std::string>{"vectors"} : kParts;
  for (const char* option :
       {"--random", "--time", "--seed", "--from", "--events", "--without", "--against"}) {
    if (option == std::string_view("--seed") && std::getenv(kSeedVariable) != nullptr) continue;
    if (command.count(option) > 0 && !arguments.has_part("random"))
      throw FormError(std::string(option) + " is about random cases; add --part random");
  }
  if (command.count("--vectors") > 0 && !arguments.has_part("vectors"))
    throw FormError("--vectors would not run; add --part vectors");
  if (!arguments.against.empty() && arguments.parts.size() > 1)
    throw FormError("--against compares only random cases; use it with --part random alone");
  if (arguments.time && command.count("--random") == 0) arguments.random.cases = kMaxRandomCases;
}

}  // namespace

void add_conform(CLI::App& app, int& exit_code) {
  CLI::App* command =
      app.add_subcommand("conform", "Judge a port by the guarantees, or compare it with the rule");
  command->footer(kConformFooter);
  const auto arguments = std::make_shared<ConformArguments>();
  command->add_option("--rule", arguments->rule, "what the port copies; see: sidestep list rules")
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
  command->get_option("--seed")->default_str("new")->envname(kSeedVariable);
  command->get_option("--only")->description("run only this case, or this group; repeatable");
  command->add_option("--start-timeout", arguments->start_timeout, "time limit for the start")
      ->check(time_limit())
      ->capture_default_str()
      ->type_name("MS");
  add_vectors(*command, arguments->vectors);
  add_random_options(*command, *arguments);
  add_guarantee_options(*command, *arguments);
  command->add_flag("--exact", arguments->exact,
                    "compare exactly, also with a Java rule; the default without --rule");
  for (const char* name : {"--exact", "--only", "--allow-skips", "--vectors", "--events",
                           "--failures", "--without", "--against"})
    command->get_option(name)->group(kForExact);
  command->callback([arguments, command, &exit_code] {
    refuse_options_of_the_other_kind(*command, *arguments);
    choose_parts(*command, *arguments);
    exit_code = run_conform(*arguments);
  });
}

}  // namespace sidestep::cli
