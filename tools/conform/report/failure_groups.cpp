#include "conform/report/failure_groups.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "conform/plan.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

void sort_examples(std::vector<const CaseReport*>& cases) {
  const auto rank = [](const CaseReport* c) {
    return std::tuple(c->known, c->events, c->original->issue.empty());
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

/// Takes the requirement with the worst harm, and of several the one that most cases break. Removes
/// its cases from `left`.
FailureGroup take_worst(std::vector<const CaseReport*>& left) {
  std::map<std::string, FailureGroup> all;
  for (const CaseReport* c : left) {
    std::vector<std::string> broken = requirements_of(*c->original, c->rule);
    if (broken.empty()) broken.emplace_back();
    for (const std::string& requirement : broken) {
      FailureGroup& group = all[requirement];
      group.requirement = requirement;
      group.impact = std::min(group.impact, c->impact);
      group.cases.push_back(c);
    }
  }
  const auto rank = [](const auto& entry) {
    return std::tuple(entry.second.impact, -std::ssize(entry.second.cases));
  };
  FailureGroup worst = std::ranges::min_element(all, {}, rank)->second;
  std::erase_if(left, [&](const CaseReport* c) {
    return std::ranges::find(worst.cases, c) != worst.cases.end();
  });
  sort_examples(worst.cases);
  return worst;
}

}  // namespace

std::string FailureGroup::title() const {
  return (requirement.empty() ? "" : requirement + ", ") + support::counted(cases.size(), "case") +
         ": " + std::string(describe(impact));
}

std::string FailureGroup::known_bug() const {
  const auto reported =
      std::ranges::find_if(cases, [](const CaseReport* c) { return !c->original->issue.empty(); });
  const std::string issue = reported == cases.end() ? "" : (*reported)->original->issue;
  const std::string& similar_releases =
      (reported == cases.end() ? cases.front() : *reported)->similar_releases;
  if (similar_releases.empty()) return issue.empty() ? "" : "public report: " + issue;
  return "like " + similar_releases + (issue.empty() ? "" : ": " + issue);
}

std::vector<FailureGroup> group_failures(const Report& report) {
  std::vector<const CaseReport*> left = failed(report, true);
  std::vector<FailureGroup> groups;
  while (!left.empty()) groups.push_back(take_worst(left));
  return groups;
}

std::vector<const CaseReport*> failures_of_adapter(const Report& report) {
  std::vector<const CaseReport*> cases = failed(report, false);
  sort_examples(cases);
  return cases;
}

}  // namespace sidestep::conform
