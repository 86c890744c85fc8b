#include "conform/runner.h"

#include <algorithm>

#include "conform/plan.h"
#include "conform/report/diagrams.h"
#include "conform/report/failure.h"
#include "conform/report/similar_releases.h"
#include "core/rule.h"
#include "protocol/json/printable.h"

namespace sidestep::conform {
namespace {

/// Checks one rule: plans every case, runs the adapter, judges the outcomes.
class RuleRun {
 public:
  RuleRun(const std::vector<Case>& cases, const CheckOptions& options, Adapter& adapter,
          Report& report)
      : options_(options),
        adapter_(adapter),
        report_(report),
        rule_(adapter.hello().rule),
        hello_(adapter.hello()) {
    for (const Case& c : cases)
      if (options.group.empty() || c.group == options.group) plan_case(c);
  }

  void run() {
    for (std::size_t i = 0; i < planned_cases_.size(); ++i) {
      judge(report_.cases[report_indices_[i]], planned_cases_[i],
            adapter_.run(planned_cases_[i].sent));
      if (options_.progress) options_.progress(rule_, i + 1, planned_cases_.size());
    }
  }

 private:
  void plan_case(const Case& c) {
    Plan planned = plan(c, rule_, hello_);
    if (std::holds_alternative<NotApplicable>(planned)) return;
    CaseReport entry;
    entry.original = &c;
    entry.rule = rule_;
    if (auto* skip = std::get_if<Skip>(&planned)) {
      entry.status = CaseStatus::skipped;
      entry.reason = skip->reason;
      entry.left_to_client = skip->left_to_client;
    } else {
      report_indices_.push_back(report_.cases.size());
      planned_cases_.push_back(std::get<PlannedCase>(std::move(planned)));
    }
    report_.cases.push_back(std::move(entry));
  }

  void judge(CaseReport& entry, const PlannedCase& planned_case, const CaseResult& result) {
    std::optional<Difference> difference;
    if (result.kind == CaseResult::Kind::outcomes) difference = planned_case.judge(result.outcomes);
    if (result.kind == CaseResult::Kind::outcomes && !difference) return;
    entry.reason = result.detail;
    entry.kind = result.kind;
    entry.status =
        result.kind == CaseResult::Kind::not_run ? CaseStatus::not_run : CaseStatus::failed;
    if (entry.status == CaseStatus::not_run) return;
    entry.known = options_.known_failures.contains(entry.original->id);
    entry.events = planned_case.sent.events.size();
    if (difference) {
      entry.impact = impact_of(*difference);
      entry.diagrams = diagrams_of(planned_case.sent, rule_, result.outcomes, *difference);
      entry.similar_releases =
          find_similar_releases(planned_case.sent, result.outcomes, difference->event + 1, hello_);
    }
    entry.description =
        describe_failure({*entry.original, rule_, planned_case.sent.events, result, difference});
  }

  const CheckOptions& options_;
  Adapter& adapter_;
  Report& report_;
  std::string rule_;
  Hello hello_;  ///< referred to by the questions
  std::vector<PlannedCase> planned_cases_;
  std::vector<std::size_t> report_indices_;  ///< indices into report_.cases
};

void check_rule(const std::string& rule, const std::vector<Case>& cases,
                const CheckOptions& options, Report& report) {
  Adapter adapter(options.adapter, rule);
  report.adapters.push_back(adapter.hello());
  const std::string& named = adapter.hello().rule;
  if (core::find_rule(named) == nullptr)
    throw AdapterError("the adapter names rule " + printable(named) +
                       ", which is not a rule; see: sidestep rules");
  RuleRun run(cases, options, adapter, report);
  run.run();
  adapter.finish();
  std::ranges::copy(adapter.incidents(), std::back_inserter(report.incidents));
}

/// Known failures that passed with every rule, or that no vector has.
std::vector<std::string> stale_entries(const std::vector<Case>& cases, const Report& report,
                                       const std::set<std::string>& known) {
  std::vector<std::string> stale;
  for (const std::string& id : known) {
    const bool exists = std::ranges::any_of(cases, [&](const Case& c) { return c.id == id; });
    bool passed = false, failed = false;
    for (const CaseReport& entry : report.cases) {
      if (entry.original->id != id) continue;
      passed |= entry.status == CaseStatus::passed;
      failed |= entry.status == CaseStatus::failed;
    }
    if (!exists) stale.push_back(id + ": no vector has this id");
    if (passed && !failed) stale.push_back(id + ": passes");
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

Report check_adapter(const std::vector<Case>& cases, const CheckOptions& options) {
  Report report;
  std::vector<std::string> rules;
  for (const std::string& rule : options.rules)
    if (std::ranges::find(rules, rule) == rules.end()) rules.push_back(rule);
  if (rules.empty()) rules.emplace_back();
  for (const std::string& rule : rules) check_rule(rule, cases, options, report);
  report.stale = stale_entries(cases, report, options.known_failures);
  return report;
}

}  // namespace sidestep::conform
