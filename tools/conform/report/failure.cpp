#include "conform/report/failure.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <map>
#include <tuple>

#include "conform/plan.h"
#include "spec/format/describe.h"
#include "support/json/printable.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

/// Bytes of a line that are kept.
constexpr std::size_t kLongestLine = 4000;

/// The events up to the first difference, or up to the harm if that comes later. Each has the
/// outcome that the adapter gave.
void add_events(const std::vector<core::Event>& events, const std::vector<core::Outcome>& got,
                const std::optional<Difference>& difference,
                const std::optional<BrokenProperty>& broken, std::vector<std::string>& lines) {
  const std::size_t last = broken ? broken->event : 0;
  const std::size_t shown = difference ? std::max(difference->event, last) + 1 : events.size();
  for (std::size_t i = 0; i < shown; ++i) {
    std::string line = "  " + std::to_string(i + 1) + ". " + spec::describe(events[i]);
    const bool shows_outcome =
        difference && i != difference->event && !std::holds_alternative<core::Done>(got[i]);
    if (shows_outcome) line += "  ->  " + spec::describe(got[i]);
    lines.push_back(in_brief(line, kLongestLine));
  }
}

/// The wrong outcome, or else how the adapter failed.
void add_result(const std::optional<Difference>& difference, const std::string& detail,
                std::vector<std::string>& lines) {
  if (!difference) return lines.push_back(detail);
  const std::string& member = difference->member;
  lines.push_back("at event " + std::to_string(difference->event + 1) +
                  (member.empty() ? "" : ", in " + in_brief(member, 200)) + ":");
  for (std::string& line : difference_lines(*difference)) lines.push_back(std::move(line));
}

void sort_examples(std::vector<const CaseReport*>& cases) {
  const auto rank = [](const CaseReport* c) {
    return std::tuple(c->known, !c->broken, c->events, c->original->issue.empty());
  };
  std::ranges::stable_sort(cases, {}, rank);
}

std::vector<const CaseReport*> failed(const Report& report, bool with_outcomes) {
  std::vector<const CaseReport*> cases;
  for (const CaseReport& c : report.cases)
    if (c.status == CaseStatus::failed && (c.kind == CaseResult::Kind::outcomes) == with_outcomes)
      cases.push_back(&c);
  return cases;
}

/// Takes the requirement that most cases break, and removes its cases from `left`.
FailureGroup take_largest(std::vector<const CaseReport*>& left, const std::string& rule) {
  std::map<std::string, std::vector<const CaseReport*>> cases_of;
  for (const CaseReport* c : left) {
    const std::vector<std::string>& broken = requirements_of(*c->original, rule);
    if (broken.empty()) cases_of[""].push_back(c);
    for (const std::string& requirement : broken) cases_of[requirement].push_back(c);
  }
  const auto largest =
      std::ranges::max_element(cases_of, {}, [](const auto& entry) { return entry.second.size(); });
  FailureGroup group{largest->first, largest->second};
  std::erase_if(left, [&](const CaseReport* c) { return std::ranges::count(group.cases, c) > 0; });
  sort_examples(group.cases);
  return group;
}

}  // namespace

std::vector<std::string> difference_lines(const Difference& difference) {
  const auto as_json = [](const core::Outcome& outcome) {
    return boost::json::serialize(spec::to_json(outcome));
  };
  std::vector<std::string> lines = {"  expected  " + spec::describe(difference.expected),
                                    "            " + as_json(difference.expected),
                                    "  got       " + spec::describe(difference.got),
                                    "            " + as_json(difference.got)};
  for (std::string& line : lines) line = in_brief(line, kLongestLine);
  return lines;
}

std::vector<std::string> describe_failure(const FailedCase& failure) {
  const spec::Case& c = failure.original;
  std::vector<std::string> lines{c.id + "  (" + c.group + ", rule " + failure.rule + ")"};
  if (failure.broken) lines.push_back(in_brief(failure.broken->text, kLongestLine));
  if (!c.why.empty()) lines.push_back(c.why);
  const std::vector<std::string>& requirements = requirements_of(c, failure.rule);
  if (!requirements.empty()) lines.push_back("requirements: " + support::join(requirements, ", "));
  if (!c.issue.empty()) lines.push_back("public report: " + c.issue);
  if (c.settings != core::Settings{}) lines.push_back(spec::describe(c.settings));
  add_events(failure.sent, failure.result.outcomes, failure.difference, failure.broken, lines);
  add_result(failure.difference, failure.result.detail, lines);
  return lines;
}

std::vector<std::string> describe_failure(const ShrunkFailure& found) {
  const spec::Case& c = found.minimal;
  std::vector<std::string> lines{"A difference in " + found.origin + ", shrunk from " +
                                 support::counted(found.original_events, "event") + " to " +
                                 std::to_string(c.events.size()) + ":"};
  if (found.broken) lines.push_back(in_brief(found.broken->text, kLongestLine));
  if (c.settings != core::Settings{}) lines.push_back(spec::describe(c.settings));
  add_events(c.events, found.got, found.difference, found.broken, lines);
  add_result(found.difference, found.detail, lines);
  return lines;
}

std::vector<FailureGroup> group_failures(const Report& report) {
  std::vector<const CaseReport*> left = failed(report, true);
  std::vector<FailureGroup> groups;
  while (!left.empty()) groups.push_back(take_largest(left, report.hello.rule));
  return groups;
}

std::vector<const CaseReport*> failures_of_adapter(const Report& report) {
  std::vector<const CaseReport*> cases = failed(report, false);
  sort_examples(cases);
  return cases;
}

}  // namespace sidestep::conform
