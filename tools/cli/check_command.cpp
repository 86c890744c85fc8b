// sidestep check: judges any client from outside.
#include <algorithm>
#include <csignal>
#include <iostream>
#include <memory>

#include "sidestep/support/json/printable.h"
#include "sidestep/support/text.h"
#include "tools/check/report.h"
#include "tools/check/workload.h"
#include "tools/cli/built_in.h"
#include "tools/cli/commands.h"
#include "tools/cli/list_file.h"
#include "tools/cli/options.h"
#include "tools/common/harness/process_groups.h"
#include "tools/common/text_layout.h"

namespace sidestep::cli {
namespace {

constexpr const char* kCheckFooter =
    R"(COMMAND wraps your client. It takes the name server's address from NAMESRV_ADDR, reads
lines `TOPIC BODY [KEY]`, sends each, and prints `ok BODY` or `error BODY TEXT`.
The check emulates a cluster for about two minutes. Ctrl-C prints a partial report.

Example: sidestep check --html report.html -- python3 my_program.py

Exit code: 0 no failure; 1 a case is broken, or weak with --fail-on weak, or worse than
--known-failures accepts; 2 the check could not run, or judged too little and is inconclusive.)";

struct CheckArguments : JudgeArguments {
  std::vector<std::string> only, saved;
  std::string html, markdown, json;
  std::string fail_on = "broken", routes = "5.x";
  bool list = false, allow_skips = false;
  std::uint64_t random = 0;
  std::size_t jobs = check::CheckOptions{}.jobs;
};

/// A report that the user asked for.
struct ReportFile {
  const char* option;
  std::string file;
  void (*write)(const check::Report&, const std::string&);
};

/// Throws InvalidInput if two of them are the same file.
std::vector<ReportFile> report_files(const CheckArguments& arguments) {
  std::vector<ReportFile> all = {{"--junit", arguments.junit, check::write_junit},
                                 {"--json", arguments.json, check::write_json},
                                 {"--html", arguments.html, check::write_html},
                                 {"--markdown", arguments.markdown, check::write_markdown}};
  std::erase_if(all, [](const ReportFile& target) { return target.file.empty(); });
  for (const ReportFile& target : all) {
    for (const ReportFile& other : all)
      if (&other < &target && common::same_file(other.file, target.file))
        throw InvalidInput(target.file + ": " + other.option + " and " + target.option +
                           " name the same file");
  }
  return all;
}

check::FailureList failure_list_in(const common::TextFile& file) {
  check::FailureList list;
  read_entries(file, [&list](const std::string& entry) {
    try {
      check::add_entry(list, entry);
    } catch (const InvalidInput& error) {
      throw InvalidInput("\"" + printable_line(entry, /*max_bytes=*/200) + "\": " + error.what());
    }
  });
  return list;
}

/// With a list of known failures, each case that is not listed must be good.
check::Grade mildest_failing_grade(const CheckArguments& arguments) {
  const bool has_list = !arguments.known_failures_file.empty();
  return has_list || arguments.fail_on == "weak" ? check::Grade::weak : check::Grade::broken;
}

/// A case for which the machine was too busy may fail, so the list could lack it.
void write_known_failures(const std::string& file, const check::FailureList& list,
                          const check::Report& report) {
  const auto first_word = [](const std::string& entry) { return entry.substr(0, entry.find(' ')); };
  write_list(file, check::entries_of(list), first_word);
  for (const check::Verdict& verdict : report.verdicts)
    if (verdict.judgement.discard)
      std::cerr << "The list may be incomplete: " << verdict.definition.id << " was not judged.\n";
}

/// The cases from --cases, or else the built-in ones, filtered by --only.
std::vector<check::Case> cases_to_run(const CheckArguments& arguments,
                                      const check::KnownFailures& known_failures) {
  const bool built_in = arguments.saved.empty();
  std::vector<check::Case> cases = check::read_cases(
      built_in ? built_in_check_cases()
               : common::without_empty_files(common::read_json_files(arguments.saved)));
  if (built_in) std::ranges::transform(cases, cases.begin(), check::with_varied_workload);
  std::vector<std::string> ids;
  for (const check::Case& c : cases) ids.push_back(c.id);
  const auto unknown = [&ids](const std::string& option, const std::string& id) {
    return InvalidInput(option + ": unknown case " + id +
                        ". The cases are: " + support::join(ids, ", "));
  };
  for (const std::string& id : arguments.only)
    if (std::ranges::count(ids, id) == 0) throw unknown("--only", id);
  for (const auto& [id, severity] : known_failures)
    if (built_in && std::ranges::count(ids, id) == 0 && !id.starts_with("random-"))
      throw unknown("--known-failures", id);
  std::erase_if(cases, [&](const check::Case& c) {
    return !arguments.only.empty() && std::ranges::count(arguments.only, c.id) == 0;
  });
  if (cases.empty()) throw InvalidInput("--cases: the files contain no cases");
  return cases;
}

/// Throws InvalidInput if the case names a requirement for which a report would have no advice.
void require_advice(const check::Report& report, const check::Case& c) {
  std::vector<std::string> ids{c.requirement};
  for (const check::Step& step : c.steps) {
    const auto* send = std::get_if<check::SendMessages>(&step);
    if (send != nullptr && send->requirement) ids.push_back(*send->requirement);
  }
  for (const std::string& id : ids)
    if (report.advice(id).empty())
      throw InvalidInput(c.id + ".requirement: " + printable_line(id) + " is not in spec/check.md");
}

/// The first Ctrl-C ends the runs, so that the report so far is written. The second one ends this
/// program.
void report_on_interrupt() {
  struct sigaction action{};
  ::sigaction(SIGINT, nullptr, &action);
  if (action.sa_handler == SIG_IGN) return;
  action.sa_handler = [](int) { check::interrupt_runs(); };
  action.sa_flags = static_cast<int>(SA_RESETHAND | SA_RESTART);
  ::sigaction(SIGINT, &action, nullptr);
}

int list_cases(const CheckArguments& arguments) {
  std::vector<std::vector<std::string>> rows{{"case", "what happens"}};
  for (const check::Case& c : cases_to_run(arguments, {}))
    rows.push_back({c.id, printable_line(c.title)});
  std::cout << common::table(rows, /*left=*/2);
  return kExitSuccess;
}

int run_check(const CheckArguments& arguments) {
  if (arguments.list) return list_cases(arguments);
  if (arguments.command.empty()) throw CLI::RequiredError("COMMAND");
  arguments.prepare({arguments.json, arguments.html, arguments.markdown});
  const std::vector<ReportFile> files = report_files(arguments);
  check::Report report{.command = support::join(arguments.command, " "),
                       .verdicts = {},
                       .limitations = {},
                       .known_failures = failure_list_in(arguments.known_failures()),
                       .has_list = !arguments.known_failures_file.empty(),
                       .specification = specification(),
                       .fail_on = mildest_failing_grade(arguments),
                       .allows_skips = arguments.allow_skips};
  const check::FailureList old_list = failure_list_in(read_list(arguments.new_known_failures_file));
  const std::vector<check::Case> cases = cases_to_run(arguments, report.known_failures.cases);
  for (const check::Case& c : cases) require_advice(report, c);
  check::ProgramOptions program{.command = arguments.command,
                                .memory = arguments.memory_limit_mib * common::kMebibyte};
  program.timeout = arguments.timeout;
  if (arguments.routes == "4.x") program.routes = test_cluster::ServerSeries::v4;
  const check::Check check(
      {.program = program, .jobs = arguments.jobs, .progress = [](const std::string& line) {
         std::cerr << line << "\n";
       }});
  report_on_interrupt();
  report.is_grpc = check.is_grpc();
  std::cerr << "The program works and uses " << (report.is_grpc ? "gRPC" : "remoting")
            << ". Running the cases.\n";
  const check::RandomOptions random{.seed = arguments.seed,
                                    .sequences = arguments.random,
                                    .time = arguments.time,
                                    .fail_on = report.fail_on};
  if (random.sequences == 0)
    report.verdicts = check.run(cases);
  else
    report.verdicts = check::check_at_random(check, random, report.known_failures.cases);
  report.labels = check.labels_of(report.verdicts);
  // A listed label that is missing fails the check, and is no mere limitation.
  std::set<check::Label> labels = report.known_failures.labels;
  labels.insert(report.labels.anywhere.begin(), report.labels.anywhere.end());
  report.limitations = check::limitations_of(report.verdicts, labels);
  std::ostream& out = arguments.json == "-" ? std::cerr : std::cout;
  out << check::report_text(report) << std::flush;
  for (const ReportFile& target : files) target.write(report, target.file);
  if (!arguments.out.empty())
    for (const std::string& file : check::save_failures(report, arguments.out))
      out << "written to " << file << "\n";
  if (arguments.out.empty() && report.has_unexpected_result() && !report.problems().empty())
    std::cerr << "--out DIR saves each failure with its whole log.\n";
  if (check::are_runs_interrupted()) return common::exit_code_after(SIGINT);
  if (!arguments.new_known_failures_file.empty()) {
    check::FailureList list = report.updated(old_list);
    // The cases that have not run may have other labels.
    if (!arguments.only.empty()) list.labels.insert(old_list.labels.begin(), old_list.labels.end());
    write_known_failures(arguments.new_known_failures_file, list, report);
  }
  if (report.has_unexpected_result()) return kExitFailure;
  return report.why_inconclusive().empty() ? kExitSuccess : kExitCouldNotRun;
}

}  // namespace

void add_check(CLI::App& app, int& exit_code) {
  CLI::App* command =
      app.add_subcommand("check", "Check how any client copes with unhealthy brokers");
  command->footer(kCheckFooter);
  const auto arguments = std::make_shared<CheckArguments>();
  arguments->timeout = check::ProgramOptions{}.timeout;
  arguments->add_to(*command);
  add_repeated(*command, "--only", arguments->only, "run only this case")->type_name("ID");
  command->add_flag("--allow-skips", arguments->allow_skips,
                    "accept skipped cases that cannot fail the check");
  add_repeated(*command, "--cases", arguments->saved,
               "run the cases that --out saved, not the built-in ones")
      ->check(not_empty())
      ->type_name("DIR");
  command->get_option("COMMAND")->required(false);  // --list needs none
  command->add_flag("--list", arguments->list, "list the cases without running them");
  command
      ->add_option("--fail-on", arguments->fail_on, "the mildest grade that fails: weak or broken")
      ->check(CLI::IsMember({"weak", "broken"}).description(""))
      ->capture_default_str()
      ->type_name("GRADE");
  command->add_option("--routes", arguments->routes, "write routes as servers 4.x or 5.x do")
      ->check(CLI::IsMember({"4.x", "5.x"}).description(""))
      ->capture_default_str()
      ->type_name("SERIES");
  command
      ->add_option("--json", arguments->json, "write the grades and figures as JSON; - for stdout")
      ->check(not_empty())
      ->type_name("FILE");
  add_file(*command, "--html", arguments->html, "write an HTML report");
  add_file(*command, "--markdown", arguments->markdown, "write a summary for a pull request");
  CLI::Option* random = add_random(*command, arguments->random, /*least=*/1, /*most=*/1'000'000,
                                   "run N random sequences of faults, and shrink a failure")
                            ->excludes("--cases", "--only");
  for (const char* name : {"--seed", "--time"}) command->get_option(name)->needs(random);
  command->add_option("--jobs", arguments->jobs, "cases that run at once")
      ->check(within<std::size_t>(1, 100, "a number"))
      ->capture_default_str()
      ->type_name("N");
  command->callback([arguments, &exit_code] { exit_code = run_check(*arguments); });
}

}  // namespace sidestep::cli
