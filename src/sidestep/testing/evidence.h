// Evidence that a port breaks a guarantee: how to find it, shrink it, and describe it.
#pragma once

#include "sidestep/testing/scenario.h"

namespace sidestep::testing {

struct Evidence {
  Script script;
  Answers answers;
  GuaranteeViolation violation;
};

/// A port may start at a random queue, so one run of a scenario may miss a violation.
inline constexpr std::size_t kRunsPerFixedScenario = 4, kRunsPerSavedScenario = 30, kReplays = 100;

/// Whether a violation counts.
using ViolationFilter = std::function<bool(const Script&, const GuaranteeViolation&)>;

/// Looks for a violation of one guarantee by one port.
struct Search {
  Runner runner;
  IsolationRule rule;
  Guarantee guarantee;
  /// If set, only these violations count.
  ViolationFilter accepts{};

  /// Runs the script up to `tries` times, because a port may start at a random queue.
  std::optional<Evidence> in(const Script& script, std::size_t tries) const;
  /// The evidence of the simplest scenario that still breaks the guarantee. `evidence` is that of
  /// `scenario`. The search runs at most `max_scenarios` variants per phase, so a slow machine
  /// finds the same.
  Evidence shrink(Scenario scenario, Evidence evidence, std::size_t max_scenarios = 3000) const;
};

/// The calls up to the violation and their answers, in a few lines. The last line says what is
/// wrong.
std::vector<std::string> to_text(const Evidence& evidence, const IsolationRule& rule);

/// Runs the scenario once. At the first violation that counts, shrinks it and throws Violation.
void check_scenario(const Runner& runner, const IsolationRule& rule, const Scenario& scenario,
                    const ViolationFilter& counts);

}  // namespace sidestep::testing
