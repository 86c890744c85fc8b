// Runs vectors on an adapter and judges the outcomes.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conform/adapter/adapter.h"
#include "conform/compare.h"
#include "conform/differ.h"

namespace sidestep::conform {

enum class CaseStatus {
  passed,
  failed,
  skipped,  ///< the adapter can't execute or show what the case needs
  not_run,  ///< the adapter failed too often, so the run gave up
};

/// The result of one vector, or of one saved failure.
struct CaseReport {
  const spec::Case* original = nullptr;
  CaseStatus status = CaseStatus::passed;
  CaseResult::Kind kind = CaseResult::Kind::outcomes;
  std::string reason;      ///< why the case was skipped or not run, or how the adapter failed
  std::size_t events = 0;  ///< failed: how many events were sent
  std::vector<std::string> description;  ///< failed: see describe_failure()
  std::optional<BrokenProperty> broken;  ///< failed: the harm, if a property shows one
  bool known = false;                    ///< failed, and listed as a known failure
  bool left_to_client = false;           ///< skipped: see Skip
};

struct Report {
  Hello hello;
  std::vector<CaseReport> cases;       ///< in the order of the vectors
  std::size_t not_applicable = 0;      ///< cases for other rules, or about an optional event
  std::vector<std::string> incidents;  ///< failures that no case caused
  std::vector<std::string> stale;      ///< known failures that pass, or that no vector has
  DifferResult generated;              ///< of the fuzz corpus and the random cases

  std::size_t count(CaseStatus status) const;
  /// The number of failures that are not known failures.
  std::size_t unexpected() const;
  /// The number of skipped cases that the port does not leave to its client.
  std::size_t missing() const;
  /// Every case ran, and there are only known failures.
  bool clean() const {
    return unexpected() == 0 && count(CaseStatus::not_run) == 0 && incidents.empty() &&
           stale.empty() && generated.found.empty();
  }
};

struct VectorOptions {
  AdapterOptions adapter;
  std::string rule;                      ///< empty: the adapter's choice
  std::set<std::string> only;            ///< ids and groups; empty: every vector
  std::set<std::string> known_failures;  ///< ids
  std::function<void(std::size_t done, std::size_t all)> progress;
};

/// The report points into `cases`. Throws AdapterError if the adapter can't be used for the rule.
Report run_vectors(const std::vector<spec::Case>& cases, const VectorOptions& options);

}  // namespace sidestep::conform
