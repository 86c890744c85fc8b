// Runs vectors on an adapter and judges the outcomes.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conform/adapter/adapter.h"
#include "conform/compare.h"
#include "conform/report/diagram.h"
#include "conform/report/impact.h"

namespace sidestep::conform {

enum class CaseStatus {
  passed,
  failed,
  skipped,  ///< the adapter can't execute or show what the case needs
  not_run,  ///< the adapter failed too often, so the run gave up
};

/// The result of one case with one rule.
struct CaseReport {
  const Case* original = nullptr;
  std::string rule;
  CaseStatus status = CaseStatus::passed;
  CaseResult::Kind kind = CaseResult::Kind::outcomes;
  std::string reason;      ///< why the case was skipped or not run, or how the adapter failed
  std::size_t events = 0;  ///< failed: how many events were sent
  std::vector<std::string> description;  ///< failed: see describe_failure()
  std::vector<StepDiagram> diagrams;     ///< failed, with outcomes: see diagrams_of()
  Impact impact = Impact::wrong_state;   ///< failed, with outcomes
  /// failed, with outcomes: the Java releases that give the same, or empty
  std::string similar_releases;
  bool known = false;           ///< failed, and listed as a known failure
  bool left_to_client = false;  ///< skipped: see Skip
};

struct Report {
  std::vector<Hello> adapters;         ///< one for each rule
  std::vector<CaseReport> cases;       ///< ordered by rule, then as in the vectors
  std::vector<std::string> incidents;  ///< failures that no case caused
  std::vector<std::string> stale;      ///< known failures that pass, or that no vector has

  std::size_t count(CaseStatus status) const;
  /// The number of failures that are not known failures.
  std::size_t unexpected() const;
  /// The number of skipped cases that the port does not leave to its client.
  std::size_t missing() const;
  /// Every case ran, and there are only known failures.
  bool clean() const {
    return unexpected() == 0 && count(CaseStatus::not_run) == 0 && incidents.empty() &&
           stale.empty();
  }
};

struct CheckOptions {
  AdapterOptions adapter;
  std::vector<std::string> rules;        ///< empty: the adapter's choice
  std::string group;                     ///< empty: every group
  std::set<std::string> known_failures;  ///< ids
  /// Called after each batch with the rule, the number of finished cases, and the number of all
  /// cases.
  std::function<void(const std::string&, std::size_t, std::size_t)> progress;
};

/// Throws AdapterError if the adapter can't be used for one of the rules.
Report check_adapter(const std::vector<Case>& cases, const CheckOptions& options);

}  // namespace sidestep::conform
