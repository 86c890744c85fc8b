// Scenarios for the judge of the guarantees: fixed ones, and those that a list of bytes chooses.
// The bytes come from a fuzzer, from RapidCheck or from a seed.
#pragma once

#include "support/input_reader.h"
#include "support/random.h"
#include "testing/judge.h"

namespace sidestep::testing {

/// Enough selections for `returns` and `shares`: kRounds for each queue of the largest topic.
struct Rounds {
  std::vector<std::string> topics;  ///< they take turns
  std::string last{};               ///< as in Select
  std::string responding{};         ///< if set, this broker responds quickly after each turn
  /// A first attempt precedes each retry, and there are kRoundsWithRetries for each queue.
  bool alternates = false;
  bool operator==(const Rounds&) const = default;
};

using Step = std::variant<Call, Rounds>;

/// A script in a short form, which is easy to shrink.
struct Scenario {
  bool send_latency_fault_enable = true;
  std::vector<Step> steps;
};

/// The latency of a healthy broker, in ms.
inline constexpr Millis kFast = 5;

/// broker-a, broker-a2, broker-b and so on: sorted, and every other name is a prefix of the next.
std::string broker_name(int number);

/// The calls of the scenario. nullopt: a topic has no route, the scenario does not end with a
/// selection, or a broker returns to the routes after it had an update and left them all. A port
/// may or may not forget such a broker.
std::optional<Script> script_of(const Scenario& scenario);

/// The scenario with exactly these calls. Throws InputError if a broker returns in that way.
Scenario scenario_of(const Script& script);

struct NamedScenario {
  std::string name;
  Scenario scenario;
};

/// Each edge of the rule's tables, and the situations in which real ports have gone wrong.
/// `has_clock` false: each scenario ends before its first Wait.
std::vector<NamedScenario> fixed_scenarios(const IsolationRule& rule, bool has_clock);

/// The first four bytes choose the start, and each further four one step. Any bytes give a scenario
/// that has a script.
Scenario scenario_of(support::InputReader bytes, const IsolationRule& rule, bool has_clock);
/// The scenario of random bytes. It has up to about a dozen steps.
Scenario random_scenario(support::Random& random, const IsolationRule& rule, bool has_clock);

/// Each variant of the scenario in which one step is simpler or is left out, or in which all routes
/// are simpler. Some have no script.
std::vector<Scenario> simpler_scenarios(const Scenario& scenario);

}  // namespace sidestep::testing
