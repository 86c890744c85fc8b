// Evidence that a port breaks a guarantee: how to find it, shrink it, and put it in words.
#pragma once

#include "testing/scenario.h"

namespace sidestep::testing {

struct Evidence {
  Script script;
  Answers answers;
  Breach breach;
};

/// A port may start at a random queue, so one run of a scenario may miss a breach.
inline constexpr std::size_t kRunsOfAFixedScenario = 4, kRunsOfASavedScenario = 30, kReplays = 100;

/// Whether a breach counts.
using BreachFilter = std::function<bool(const Script&, const Breach&)>;

/// Looks for a breach of one guarantee by one port.
struct Search {
  Runner runner;
  IsolationRule rule;
  Guarantee guarantee;
  /// If set, only these breaches count.
  BreachFilter accepts{};

  /// Runs the script up to `tries` times, because a port may start at a random queue.
  std::optional<Evidence> in(const Script& script, std::size_t tries) const;
  /// The evidence of the simplest scenario that still breaks the guarantee. `evidence` is that of
  /// `scenario`. The search runs at most `most_scenarios` variants, so a slow machine finds the
  /// same.
  Evidence shrink(Scenario scenario, Evidence evidence, std::size_t most_scenarios = 3000) const;
};

/// The calls up to the breach and their answers, in a few lines. The last line says what is wrong.
std::vector<std::string> in_words(const Evidence& evidence, const IsolationRule& rule);

/// Runs the scenario once. At the first breach that counts, shrinks it and throws Violation.
void check_scenario(const Runner& runner, const IsolationRule& rule, const Scenario& scenario,
                    const BreachFilter& counts);

}  // namespace sidestep::testing
