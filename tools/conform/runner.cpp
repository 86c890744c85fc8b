#include "conform/runner.h"

#include <algorithm>

#include "conform/plan.h"
#include "conform/report/failure.h"
#include "core/rule.h"
#include "support/json/printable.h"

namespace sidestep::conform {
namespace {

/// Runs a planned case, and notes in `entry` how it failed.
void judge(CaseReport& entry, const PlannedCase& planned, Adapter& adapter) {
  const CaseResult result = adapter.run(planned.sent);
  std::optional<Difference> difference;
  if (result.kind == CaseResult::Kind::outcomes) {
    difference = first_difference(planned.expected, result.outcomes, adapter.hello());
    if (!difference) return;
    const core::Rule& rule = *core::find_rule(adapter.hello().rule);
    entry.broken = broken_property(rule, planned.sent, result.outcomes, *difference);
  }
  entry.reason = result.detail;
  entry.kind = result.kind;
  if (result.kind == CaseResult::Kind::not_run) {
    entry.status = CaseStatus::not_run;
    return;
  }
  entry.status = CaseStatus::failed;
  entry.events = planned.sent.events.size();
  entry.description = describe_failure({*entry.original, adapter.hello().rule, planned.sent.events,
                                        result, difference, entry.broken});
}

/// Known failures that pass, or that no vector has.
std::vector<std::string> stale_entries(const std::vector<spec::Case>& cases, const Report& report,
                                       const std::set<std::string>& known) {
  std::vector<std::string> stale;
  for (const std::string& id : known) {
    if (std::ranges::count(cases, id, &spec::Case::id) == 0)
      stale.push_back(id + ": no vector has this id");
    for (const CaseReport& entry : report.cases)
      if (entry.original->id == id && entry.status == CaseStatus::passed)
        stale.push_back(id + ": passes");
  }
  return stale;
}

}  // namespace

std::size_t Report::count(CaseStatus status) const {
  return static_cast<std::size_t>(std::ranges::count(cases, status, &CaseReport::status));
}

std::size_t Report::unexpected() const {
  return static_cast<std::size_t>(std::ranges::count_if(
      cases, [](const CaseReport& c) { return c.status == CaseStatus::failed && !c.known; }));
}

std::size_t Report::missing() const {
  return static_cast<std::size_t>(std::ranges::count_if(cases, [](const CaseReport& c) {
    return c.status == CaseStatus::skipped && !c.left_to_client;
  }));
}

Report run_vectors(const std::vector<spec::Case>& cases, const VectorOptions& options) {
  Adapter adapter(options.adapter, options.rule);
  Report report;
  report.hello = adapter.hello();
  if (core::find_rule(report.hello.rule) == nullptr)
    throw AdapterError("the adapter names rule " + printable(report.hello.rule) +
                       ", which is not a rule; see: sidestep list rules");
  for (std::size_t i = 0; i < cases.size(); ++i) {
    const spec::Case& c = cases[i];
    const bool is_named = options.only.contains(c.id) || options.only.contains(c.group);
    if (!options.only.empty() && !is_named) continue;
    const Plan planned = plan(c, report.hello.rule, report.hello);
    if (std::holds_alternative<NotApplicable>(planned)) {
      ++report.not_applicable;
      continue;
    }
    CaseReport& entry = report.cases.emplace_back();
    entry.original = &c;
    if (const auto* skip = std::get_if<Skip>(&planned)) {
      entry.status = CaseStatus::skipped;
      entry.reason = skip->reason;
      entry.left_to_client = skip->left_to_client;
      continue;
    }
    judge(entry, std::get<PlannedCase>(planned), adapter);
    entry.known = entry.status == CaseStatus::failed && options.known_failures.contains(c.id);
    if (options.progress) options.progress(i + 1, cases.size());
  }
  adapter.finish();
  report.incidents = adapter.incidents();
  report.stale = stale_entries(cases, report, options.known_failures);
  return report;
}

}  // namespace sidestep::conform
