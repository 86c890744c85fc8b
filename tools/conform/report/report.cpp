// Counts results and writes the text report.
#include "conform/report/report.h"

#include <algorithm>
#include <map>

#include "conform/report/failure_groups.h"
#include "core/rule.h"
#include "protocol/json/printable.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

/// The state that an adapter does not expose. Empty: it exposes everything.
std::string unexposed_state(const Hello& hello) {
  std::string words;
  const auto add = [&words](const std::string& word) {
    words += (words.empty() ? "" : ", ") + word;
  };
  for (const char* part : {"queues", "cursor", "items", "pick"}) {
    const bool has_none = std::string_view(part) == "pick" && hello.rule == "strict";
    if (!exposes_part(hello, part) && !has_none) add(part);
  }
  if (hello.broker_only) add("ids of queues");
  return words;
}

std::vector<std::string> summary_lines(const Report& report) {
  std::vector<std::string> lines;
  for (const Hello& hello : report.adapters) {
    const std::string edition = ", edition " + std::to_string(core::kStrictEdition);
    lines.push_back(hello.name + " " + hello.version + ", rule " + hello.rule +
                    (hello.rule == "strict" ? edition : ""));
    if (hello.edition.value_or(core::kStrictEdition) != core::kStrictEdition)
      lines.push_back("The adapter has edition " + std::to_string(*hello.edition) +
                      " of strict. CHANGELOG.md says what changed.");
    if (const std::string words = unexposed_state(hello); !words.empty())
      lines.push_back("Not exposed by the adapter, so not checked: " + words);
    for (const char* optional : {"handed_off", "closed_fresh"})
      if (hello.rule == "strict" && hello.lacks.contains(optional))
        lines.push_back(std::string("The adapter lacks ") + optional +
                        ", which is optional. Cases that depend on it are not counted.");
  }
  return lines;
}

constexpr std::size_t kMaxOtherCases = 10;

/// The best example, and the ids of a few others.
std::string examples(const std::vector<const CaseReport*>& cases) {
  std::string text = support::join(cases.front()->description, "\n") + "\n";
  if (cases.size() == 1) return text;
  std::vector<std::string> others;
  for (std::size_t i = 1; i < cases.size() && i <= kMaxOtherCases; ++i)
    others.push_back(cases[i]->original->id + (cases[i]->known ? " (known)" : ""));
  if (cases.size() > kMaxOtherCases + 1)
    others.push_back("and " + std::to_string(cases.size() - kMaxOtherCases - 1) +
                     " more (--html and --junit list all)");
  return text + "Also: " + support::join(others, "; ") + "\n";
}

std::string failures_text(const Report& report) {
  std::string text;
  for (const FailureGroup& group : group_failures(report)) {
    text += text.empty() ? "\nFailures, the worst for users first:\n" : "";
    const std::string known_bug = group.known_bug();
    text += "\n== " + group.title() + "\n" + (known_bug.empty() ? "" : known_bug + "\n") +
            examples(group.cases);
  }
  return text;
}

std::string adapter_text(const Report& report) {
  const std::vector<std::string> lines = adapter_errors(report);
  if (lines.empty()) return "";
  const std::vector<const CaseReport*> cases = failures_of_adapter(report);
  return "\n" + std::string(kAdapterErrors) + ":\n" + support::join(lines, "\n") + "\n" +
         (cases.empty() ? "" : "\n" + examples(cases));
}

void add_to(GroupCount& count, CaseStatus status) {
  switch (status) {
    case CaseStatus::passed: ++count.passed, ++count.executed; break;
    case CaseStatus::failed: ++count.failed, ++count.executed; break;
    case CaseStatus::skipped: ++count.skipped; break;
    case CaseStatus::not_run: ++count.not_run; break;
  }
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

}  // namespace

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

std::vector<std::vector<std::string>> count_rows(const Report& report) {
  std::vector<std::vector<std::string>> rows{
      {"rule", "group", "executed", "passed", "failed", "skipped"}};
  const bool all_ran = report.count(CaseStatus::not_run) == 0;
  if (!all_ran) rows.front().emplace_back("not run");
  GroupCount total{"total", "", 0, 0, 0, 0, 0};
  const auto add = [&](const GroupCount& c) {
    rows.push_back({c.rule, c.group, std::to_string(c.executed), std::to_string(c.passed),
                    std::to_string(c.failed), std::to_string(c.skipped)});
    if (!all_ran) rows.back().push_back(std::to_string(c.not_run));
  };
  for (const GroupCount& c : count_groups(report)) {
    add(c);
    total.executed += c.executed, total.passed += c.passed, total.failed += c.failed,
        total.skipped += c.skipped, total.not_run += c.not_run;
  }
  add(total);
  return rows;
}

std::vector<GroupCount> count_groups(const Report& report) {
  std::vector<GroupCount> counts;
  for (const Hello& hello : report.adapters) {
    for (const std::string_view group : kGroups) {
      GroupCount count{hello.rule, std::string(group), 0, 0, 0, 0, 0};
      for (const CaseReport& c : report.cases)
        if (c.rule == hello.rule && c.original->group == group) add_to(count, c.status);
      if (count.executed + count.skipped + count.not_run > 0) counts.push_back(std::move(count));
    }
  }
  return counts;
}

std::vector<std::pair<std::string, std::size_t>> count_skips(const Report& report) {
  std::map<std::string, std::size_t> counts;
  for (const CaseReport& c : report.cases)
    if (c.status == CaseStatus::skipped) ++counts[c.reason];
  return {counts.begin(), counts.end()};
}

std::string title_of(const Report& report) {
  return report.adapters.empty()
             ? "sidestep check"
             : report.adapters.front().name + " " + report.adapters.front().version;
}

std::string summary_of(const Report& report) {
  const std::string counts = support::counted(report.count(CaseStatus::passed), "case") +
                             " passed, " + std::to_string(report.count(CaseStatus::failed)) +
                             " failed, " + std::to_string(report.count(CaseStatus::skipped)) +
                             " skipped";
  const std::size_t not_run = report.count(CaseStatus::not_run);
  return counts + (not_run > 0 ? ", " + std::to_string(not_run) + " not run" : "") + ".";
}

std::string report_text(const Report& report) {
  std::string text =
      support::join(summary_lines(report), "\n") + "\n\n" + support::table(count_rows(report), 2);
  for (const auto& [reason, number] : count_skips(report))
    text += "skipped, " + reason + ": " + support::counted(number, "case") + "\n";
  for (const std::string& entry : report.stale) text += "\nstale known failure: " + entry + "\n";
  return printable(text + failures_text(report) + adapter_text(report));
}

}  // namespace sidestep::conform
