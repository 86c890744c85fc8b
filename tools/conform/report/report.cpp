#include "conform/report/report.h"

#include <algorithm>
#include <map>

#include "common/junit.h"
#include "conform/report/failure.h"
#include "core/rule.h"
#include "support/json/printable.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

/// Who is checked, and what can't be checked.
std::string adapter_heading(const Hello& hello) {
  const bool strict = hello.rule == "strict";
  std::string text = hello.name + " " + hello.version + ", rule " + hello.rule +
                     (strict ? ", edition " + std::to_string(core::kStrictEdition) : "") + "\n";
  if (hello.edition.value_or(core::kStrictEdition) != core::kStrictEdition)
    text += "The adapter has edition " + std::to_string(*hello.edition) +
            " of strict. CHANGELOG.md says what changed.\n";
  std::vector<std::string> hidden{"queues", "cursor", "items"};
  if (!strict) hidden.emplace_back("pick");
  std::erase_if(hidden, [&](const std::string& part) { return hello.exposes.contains(part); });
  if (!hidden.empty())
    text += "Not exposed by the adapter, so not checked: " + support::join(hidden, ", ") + "\n";
  for (const std::string optional : {"handed_off", "closed_fresh"})
    if (strict && hello.lacks.contains(optional))
      text += "The adapter lacks " + optional +
              ", which is optional. Cases that depend on it do not apply.\n";
  return text;
}

/// Each property that the port breaks, with one case. Such a failure harms users.
std::string harm_text(const Report& report) {
  std::map<int, std::string> lines;
  bool differs = false;
  const auto note = [&](const std::optional<BrokenProperty>& broken, const std::string& id) {
    differs = true;
    if (broken)
      lines.emplace(broken->number, "In " + id + ", " + in_brief(broken->text, 500) + "\n");
  };
  for (const FailureGroup& group : group_failures(report))
    for (const CaseReport* c : group.cases) note(c->broken, c->original->id);
  for (const ShrunkFailure& found : report.generated.found)
    if (found.difference) note(found.broken, found.origin);
  if (!differs || report.hello.rule != "strict") return "";
  if (lines.empty())
    return "\nThe port differs from the rule, but it broke no property in these cases.\n";
  std::string text = "\nThe port lacks properties that users rely on (docs/properties.md):\n";
  for (const auto& [number, line] : lines) text += line;
  return text;
}

/// A row for each group that has cases, and a total.
std::string counts_table(const Report& report) {
  std::map<std::string, std::map<CaseStatus, std::size_t>> counts;
  for (const CaseReport& c : report.cases) {
    ++counts[c.original->group][c.status];
    ++counts["total"][c.status];
  }
  const bool all_ran = report.count(CaseStatus::not_run) == 0;
  std::vector<std::vector<std::string>> rows{{"vectors", "passed", "failed", "skipped"}};
  if (!all_ran) rows.front().emplace_back("not run");
  const auto add_row = [&](const std::string& name) {
    if (!counts.contains(name)) return;
    const auto cell = [&](CaseStatus status) { return std::to_string(counts[name][status]); };
    rows.push_back(
        {name, cell(CaseStatus::passed), cell(CaseStatus::failed), cell(CaseStatus::skipped)});
    if (!all_ran) rows.back().push_back(cell(CaseStatus::not_run));
  };
  for (const std::string_view group : spec::kGroups) add_row(std::string(group));
  add_row(std::string(kSavedGroup));
  add_row("total");
  return support::table(rows, 1);
}

std::string skips_text(const std::map<std::string, std::uint64_t>& cases_by_reason) {
  std::string text;
  for (const auto& [reason, number] : cases_by_reason)
    text += "skipped, " + reason + ": " + support::counted(number, "case") + "\n";
  return text;
}

constexpr std::size_t kMaxOtherCases = 10;

/// The best example, and the ids of a few others.
std::string examples(const std::vector<const CaseReport*>& cases) {
  std::string text = (cases.front()->known ? "A known failure: " : "") +
                     support::join(cases.front()->description, "\n") + "\n";
  if (cases.size() == 1) return text;
  std::vector<std::string> others;
  for (std::size_t i = 1; i < cases.size() && i <= kMaxOtherCases; ++i)
    others.push_back(cases[i]->original->id + (cases[i]->known ? " (known)" : ""));
  if (cases.size() > kMaxOtherCases + 1)
    others.push_back("and " + std::to_string(cases.size() - kMaxOtherCases - 1) +
                     " more (--junit lists all)");
  return text + "Also: " + support::join(others, "; ") + "\n";
}

std::string_view verb(CaseResult::Kind kind) {
  switch (kind) {
    case CaseResult::Kind::crashed: return "crashed";
    case CaseResult::Kind::hung: return "hung";
    case CaseResult::Kind::garbage: return "violated the protocol";
    case CaseResult::Kind::refused: return "refused a case";
    default: return "";
  }
}

/// Splits the reason of a failure into the description and the last line of stderr.
std::pair<std::string, std::string> headline(const std::string& reason) {
  const std::size_t end = reason.find(kStderrHeading);
  if (end == std::string::npos) return {reason, ""};
  std::string tail = reason.substr(end + kStderrHeading.size());
  tail.erase(tail.find_last_not_of("\r\n ") + 1);
  const std::size_t line = tail.find_last_of('\n');
  return {reason.substr(0, end), line == std::string::npos ? tail : tail.substr(line + 1)};
}

/// How often and how the adapter crashed, hung, refused a case or violated the protocol. Then come
/// the failures that no case caused.
std::vector<std::string> adapter_errors(const Report& report) {
  struct ErrorCount {
    std::size_t times = 0;
    std::string first_case, last_stderr_line;
  };
  std::map<std::pair<std::string, std::string>, ErrorCount> found;  // by verb and description
  for (const CaseReport& c : report.cases) {
    if (verb(c.kind).empty()) continue;
    auto [how, words] = headline(c.reason);
    if (how.starts_with("the adapter ")) how.erase(0, std::string_view("the adapter ").size());
    ErrorCount& errors = found[{std::string(verb(c.kind)), how}];
    if (errors.times++ == 0) errors.first_case = c.original->id;
    if (!words.empty()) errors.last_stderr_line = words;
  }
  std::vector<std::string> lines;
  lines.reserve(found.size());
  for (const auto& [what, errors] : found)
    lines.push_back(
        "the adapter " + what.first + " " + support::counted(errors.times, "time") + ": " +
        what.second + ", first in " + errors.first_case +
        (errors.last_stderr_line.empty() ? "" : "; stderr: " + errors.last_stderr_line));
  for (const std::string& incident : report.incidents) lines.push_back("incident: " + incident);
  return lines;
}

std::string vectors_text(const Report& report) {
  std::map<std::string, std::uint64_t> skips;
  for (const CaseReport& c : report.cases)
    if (c.status == CaseStatus::skipped) ++skips[c.reason];
  std::string text = report.cases.empty() ? "" : "\n" + counts_table(report) + skips_text(skips);
  if (report.not_applicable > 0)
    text +=
        "not for this rule or this port: " + support::counted(report.not_applicable, "case") + "\n";
  for (const std::string& entry : report.stale) text += "\nstale known failure: " + entry + "\n";
  for (const auto& [requirement, cases] : group_failures(report))
    text += "\n== " + (requirement.empty() ? "" : requirement + ", ") +
            support::counted(cases.size(), "failure") + "\n" + examples(cases);
  return text;
}

std::string errors_text(const Report& report) {
  const std::vector<std::string> lines = adapter_errors(report);
  if (lines.empty()) return "";
  const std::vector<const CaseReport*> cases = failures_of_adapter(report);
  return "\nErrors of the adapter (a crash may also be one of the client):\n" +
         support::join(lines, "\n") + "\n" + (cases.empty() ? "" : "\n" + examples(cases));
}

/// `kind`: such as "random case". `more` follows the figures.
std::string tally_text(const CaseTally& tally, const std::string& kind, const std::string& more) {
  if (tally.compared == 0 && tally.skipped.empty()) return "";
  return "\n" + support::counted(tally.compared, kind) + ", " +
         support::counted(tally.events, "event") + ", " +
         support::counted(tally.differing, "difference") + more + "\n" + skips_text(tally.skipped);
}

std::string generated_text(const DifferResult& result) {
  std::string more = "; to go on: --seed " + std::to_string(result.seed) + " --from " +
                     std::to_string(result.next);
  if (!result.omitted_events.empty())
    more += "\nevents left out: " + support::join(result.omitted_events, ", ");
  std::string text =
      tally_text(result.corpus, "fuzzed case", "") + tally_text(result.random, "random case", more);
  for (const ShrunkFailure& found : result.found)
    text += "\n" + support::join(describe_failure(found), "\n") + "\n";
  return text;
}

support::JUnitTest junit_test(const std::string& rule, const CaseReport& c) {
  support::JUnitTest test{rule + "." + c.original->group, c.original->id};
  if (c.known) {
    test.skipped = "known failure";
  } else if (c.status == CaseStatus::failed) {
    test.failure = c.reason.empty() ? c.original->why : c.reason;
    test.details = support::join(c.description, "\n");
  } else if (c.status != CaseStatus::passed) {
    test.skipped = c.reason;
  }
  return test;
}

}  // namespace

std::string report_text(const Report& report) {
  return printable(adapter_heading(report.hello) + harm_text(report) + vectors_text(report) +
                   errors_text(report) + generated_text(report.generated));
}

void write_junit(const Report& report, const std::string& file) {
  std::vector<support::JUnitTest> tests;
  tests.reserve(report.cases.size());
  for (const CaseReport& c : report.cases) tests.push_back(junit_test(report.hello.rule, c));
  // The other reasons for the verdict count as failed tests, so that a CI service agrees with it.
  const auto add_failure = [&tests](const std::string& name, const std::string& message,
                                    const std::vector<std::string>& details) {
    tests.push_back({name, name, std::nullopt, message, support::join(details, "\n")});
  };
  if (const std::size_t not_run = report.count(CaseStatus::not_run); not_run > 0)
    add_failure("not run", support::counted(not_run, "case"), adapter_errors(report));
  for (const std::string& incident : report.incidents) add_failure("incident", incident, {});
  for (const std::string& entry : report.stale) add_failure("stale known failure", entry, {});
  const DifferResult& generated = report.generated;
  for (const ShrunkFailure& found : generated.found)
    add_failure(found.minimal.id.starts_with("random") ? "random" : "corpus", found.minimal.why,
                describe_failure(found));
  for (const auto& [name, tally] :
       {std::pair("corpus", &generated.corpus), {"random", &generated.random}})
    if (tally->compared > 0 && tally->differing == 0) tests.push_back({name, name});
  support::write_junit("sidestep conform", tests, file);
}

}  // namespace sidestep::conform
