// sidestep check: judges any client from outside, or compares a port with the test vectors.
#include <algorithm>
#include <iostream>
#include <memory>
#include <sstream>

#include "check/report.h"
#include "cli/adapter_command.h"
#include "cli/built_in.h"
#include "cli/commands.h"
#include "cli/numbers.h"
#include "cli/progress.h"
#include "cli/repeated_option.h"
#include "cli/vector_source.h"
#include "conform/report/report.h"
#include "conform/report/writable.h"
#include "conform/saved_cases.h"
#include "support/json_document.h"
#include "support/text.h"

namespace sidestep::cli {
namespace {

constexpr const char* kCheckFooter =
    R"(Without --rule, COMMAND is any client in a loop. It takes the name server's address from NAMESRV_ADDR, reads lines
`TOPIC BODY [KEY]`, sends each, and prints `ok BODY` or `error BODY TEXT`. The check plays the cluster, for about two minutes.
  sidestep check --html report.html -- python3 my_program.py
With --rule, --group or --vectors, COMMAND is the adapter of a port, and each of its choices is compared with the test vectors.
  sidestep check --rule strict -- python3 my_adapter.py
Exit code: 0 no failure; 1 a case failed, or was skipped without --allow-skips; 2 the check could not run, executed no case,
or could not judge on a busy machine.)";

struct CheckArguments {
  AdapterCommand adapter;
  VectorSource vectors;
  conform::CheckOptions options;
  std::vector<std::string> saved, only;
  std::string junit, html, markdown, known_failures, out;
  std::uint64_t seed = 1;
  std::int32_t random_seconds = 0;
  std::size_t jobs = check::CheckOptions{}.jobs;
  bool allow_skips = false;
};

std::set<std::string> read_known_failures(const std::string& file) {
  std::set<std::string> ids;
  if (file.empty()) return ids;
  std::istringstream lines(support::read_file(file));
  for (std::string line; std::getline(lines, line);) {
    line = CLI::detail::trim_copy(line.substr(0, line.find('#')));
    if (!line.empty()) ids.insert(line);
  }
  return ids;
}

/// The files of reports that the user asked for, each with its option and its writer.
struct ReportFile {
  const char* option;
  std::string file;
  void (*write)(const conform::Report&, const std::string&);
  void (*write_delivery)(const check::Report&, const std::string&);
};
std::vector<ReportFile> targets(const CheckArguments& arguments) {
  std::vector<ReportFile> all = {
      {"--junit", arguments.junit, conform::write_junit, check::write_junit},
      {"--html", arguments.html, conform::write_html, check::write_html},
      {"--markdown", arguments.markdown, conform::write_markdown, check::write_markdown}};
  std::erase_if(all, [](const ReportFile& target) { return target.file.empty(); });
  return all;
}

/// Reports an unwritable file before the run, so that no result is lost.
void check_targets(const std::vector<ReportFile>& all) {
  for (const ReportFile& target : all) {
    conform::check_writable_file(target.file);
    for (const ReportFile& other : all)
      if (&other < &target && conform::same_file(other.file, target.file))
        throw conform::FormError(target.file + ": " + other.option + " and " + target.option +
                                 " name the same file");
  }
}

int print_conclusion(const conform::Report& report, bool allow_skips) {
  const std::size_t skipped = report.missing();
  const bool nothing =
      report.count(conform::CaseStatus::passed) + report.count(conform::CaseStatus::failed) == 0;
  if (report.clean() && nothing) {
    std::cout << "\nNo case was executed, so nothing is known about the port.\n";
    return kExitCouldNotRun;
  }
  if (!report.clean())
    std::cout << "\nDoes not conform.\n";
  else if (skipped > 0 && !allow_skips)
    std::cout << "\nNo failures, but some cases were skipped. Pass --allow-skips to accept that.\n";
  else if (skipped < report.count(conform::CaseStatus::skipped))
    std::cout << "\nConforms. What the port leaves to its client was not checked.\n";
  else
    std::cout << "\nConforms.\n";
  return report.clean() && (skipped == 0 || allow_skips) ? kExitSuccess : kExitFailure;
}

/// The cases of --cases, or else those of this program; of these, the ones in --only.
std::vector<check::Case> delivery_cases(const CheckArguments& arguments) {
  const std::vector<check::Case> built_in = check::read_cases(built_in_delivery_cases());
  std::vector<conform::TextFile> files;
  for (const std::string& path : arguments.saved)
    for (const std::string& file : conform::vector_files(path))
      files.push_back({file, support::read_file(file)});
  std::vector<check::Case> cases = files.empty() ? built_in : check::read_cases(files);
  std::vector<std::string> ids;
  for (const check::Case& c : cases) ids.push_back(c.id);
  const auto unknown = [&ids](const std::string& option, const std::string& id) {
    return FormError(option + ": there is no case " + id +
                     ". The cases are: " + support::join(ids, ", "));
  };
  for (const std::string& id : arguments.only)
    if (std::ranges::count(ids, id) == 0) throw unknown("--only", id);
  for (const std::string& id : arguments.options.known_failures)
    if (files.empty() && std::ranges::count(ids, id) == 0 && !id.starts_with("random-"))
      throw unknown("--known-failures", id);
  std::erase_if(cases, [&](const check::Case& c) {
    return !arguments.only.empty() && std::ranges::count(arguments.only, c.id) == 0;
  });
  if (cases.empty()) throw FormError("--cases: the files have no case");
  return cases;
}

int run_delivery(const CheckArguments& arguments, const CLI::App& command) {
  if (command.count("--start-timeout") + command.count("--line-limit") > 0)
    throw FormError("--start-timeout and --line-limit need --rule");
  const conform::AdapterOptions& process = arguments.options.adapter;
  const std::vector<check::Case> cases = delivery_cases(arguments);
  check::Report report{
      support::join(process.command, " "), false, {}, arguments.options.known_failures, ""};
  for (const conform::TextFile& page : built_in_pages()) report.specification += "\n" + page.text;
  for (const check::Case& c : cases)
    if (report.advice(c.requirement).empty())
      throw FormError(c.id + ".requirement: " + c.requirement + " is not in spec/check.md");
  check::ProgramOptions program{.command = process.command, .memory = process.limits.memory};
  if (command.count("--timeout") > 0) program.timeout = process.timeout.count();
  const check::Check check(
      {program, arguments.jobs, [](const std::string& line) { std::cerr << line << "\n"; }});
  report.is_grpc = check.is_grpc();
  std::cerr << "The program works, and speaks " << (report.is_grpc ? "gRPC" : "remoting")
            << ". Now the cases run.\n";
  report.verdicts =
      arguments.random_seconds == 0
          ? check.run(cases)
          : std::vector{check::check_at_random(check, arguments.seed, arguments.random_seconds,
                                               report.known_failures)};
  std::cout << check::report_text(report);
  const bool was_too_busy = std::ranges::any_of(
      report.verdicts, [](const check::Verdict& v) { return v.judgement.was_too_busy; });
  if (was_too_busy)
    std::cout << "The machine was too busy for some cases. Stop other programs, lower --jobs, or "
                 "pass --allow-skips.\n";
  std::cout.flush();
  for (const ReportFile& target : targets(arguments)) target.write_delivery(report, target.file);
  if (!arguments.out.empty())
    for (const std::string& file : check::save_failures(report, arguments.out))
      std::cout << "written to " << file << "\n";
  return report.has_news()                        ? kExitFailure
         : was_too_busy && !arguments.allow_skips ? kExitCouldNotRun
                                                  : kExitSuccess;
}

int run_check(CheckArguments& arguments, const CLI::App& command) {
  conform::CheckOptions& options = arguments.options;
  options.adapter = arguments.adapter.options();
  check_targets(targets(arguments));
  options.known_failures = read_known_failures(arguments.known_failures);
  if (!arguments.out.empty()) conform::check_writable_folder(arguments.out);
  if (command.count("--rule") + command.count("--group") + command.count("--vectors") == 0)
    return run_delivery(arguments, command);
  if (std::ranges::count(options.rules, "delivery") > 0)
    throw FormError("--rule: leave it out to check the delivery; see: sidestep check --help");
  Progress progress;
  options.progress = [&](const std::string& rule, std::size_t done, std::size_t all) {
    progress.at("rule " + rule, done, all);
  };
  const std::vector<conform::Case> cases =
      arguments.saved.empty() ? arguments.vectors.load() : conform::load_saved(arguments.saved);
  const conform::Report report = conform::check_adapter(cases, options);
  if (report.cases.empty())
    throw conform::FormError(
        "no case has an expectation for this rule; see: sidestep vectors list");
  std::cout << conform::report_text(report);
  const int code = print_conclusion(report, arguments.allow_skips);
  std::cout.flush();
  for (const ReportFile& target : targets(arguments)) target.write(report, target.file);
  return code;
}

}  // namespace

void add_check(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand(
      "check", "Check how a client copes with sick brokers, or whether a port conforms");
  const auto arguments = std::make_shared<CheckArguments>();
  command->footer(kCheckFooter);
  CLI::Option* rule = add_repeated(*command, "--rule", arguments->options.rules,
                                   "strict, or a rule (see: sidestep rules)")
                          ->check(not_empty())
                          ->type_name("NAME");
  CLI::Option* group =
      command
          ->add_option("--group", arguments->options.group, "only the test vectors of this group")
          ->check(CLI::IsMember(
              std::vector<std::string>(conform::kGroups.begin(), conform::kGroups.end())));
  CLI::Option* vectors = arguments->vectors.add_to(*command);
  const auto for_delivery = [&](CLI::Option* option) {
    return option->excludes(rule, group, vectors);
  };
  command->add_option("--junit", arguments->junit, "write a JUnit report")
      ->check(not_empty())
      ->type_name("FILE");
  command->add_option("--html", arguments->html, "write an HTML report")
      ->check(not_empty())
      ->type_name("FILE");
  command->add_option("--markdown", arguments->markdown, "write a summary for a pull request")
      ->check(not_empty())
      ->type_name("FILE");
  command
      ->add_option(
          "--known-failures", arguments->known_failures,
          "ids of cases that may fail, one per line, # starts a comment; a listed case that "
          "passes counts as a failure")
      ->check(not_empty())
      ->type_name("FILE");
  command->add_flag("--allow-skips", arguments->allow_skips,
                    "accept cases that were skipped, or not judged on a busy machine");
  CLI::Option* saved =
      add_repeated(
          *command, "--cases", arguments->saved,
          "check only the cases in this folder, which `check --out DIR` or `diff --out DIR` saved")
          ->check(not_empty())
          ->type_name("DIR")
          ->excludes(vectors);
  for_delivery(command->add_option("--out", arguments->out, "save each failure in this folder"))
      ->check(not_empty())
      ->type_name("DIR");
  CLI::Option* only =
      for_delivery(add_repeated(*command, "--only", arguments->only, "play only this case"))
          ->type_name("CASE");
  CLI::Option* random =
      for_delivery(command->add_option("--random", arguments->random_seconds,
                                       "play random sequences of troubles, and shrink a failure"))
          ->check(within(1, 86400, "a number of seconds from 1 to 86400"))
          ->type_name("SECONDS")
          ->excludes(saved, only);
  command->add_option("--seed", arguments->seed, "the seed of the random sequences")
      ->check(within<std::uint64_t>(0, UINT64_MAX, "a seed from 0 to 18446744073709551615"))
      ->capture_default_str()
      ->needs(random);
  for_delivery(command->add_option("--jobs", arguments->jobs, "cases that run at once"))
      ->check(within<std::size_t>(1, 100, "a number from 1 to 100"))
      ->capture_default_str();
  arguments->adapter.add_to(*command);
  command->get_option("COMMAND")->description(
      "your program or adapter and its arguments, after --");
  command->get_option("--timeout")
      ->description("time limit for each answer: 10 with --rule, else 60")
      ->default_str("");
  command->callback(
      [arguments, command, &exit_code] { exit_code = run_check(*arguments, *command); });
}

}  // namespace sidestep::cli
