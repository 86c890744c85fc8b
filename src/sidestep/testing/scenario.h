// Scenarios for the judge of the guarantees: fixed ones, and those that a list of bytes chooses.
// The bytes come from a fuzzer, from RapidCheck or from a seed.
#pragma once

#include "sidestep/support/input_reader.h"
#include "sidestep/support/random.h"
#include "sidestep/testing/judge.h"

namespace sidestep::testing {

/// Enough selections for `returns` and `shares`: kRounds for each queue of the largest topic.
struct Rounds {
  std::vector<std::string> topics;  ///< they take turns
  std::string last{};               ///< as in Select
  std::string responding{};         ///< if set, this broker responds quickly after each turn
  /// A first attempt precedes each retry, and there are kInterruptedRounds for each queue.
  bool alternates = false;
  /// A quiet producer: the routes are refreshed after each turn, and there are kInterruptedRounds.
  bool refreshes = false;
  bool operator==(const Rounds&) const = default;
};

/// The same calls many times, such as the trials of a broker during a long outage.
struct Repeat {
  std::vector<Call> turn;  ///< at least one call; its selections are first attempts
  int times = 1;           ///< at least 1
  bool operator==(const Repeat&) const = default;
};

using Step = std::variant<Call, Rounds, Repeat>;

/// A script in a short form, which is easy to shrink.
struct Scenario {
  bool send_latency_fault_enable = true;
  std::vector<Step> steps;
};

/// The latency of a healthy broker, in ms.
inline constexpr Millis kFast = 5;

/// The shortest latencies, in ms, that overflow a narrow integer. They wrap around to 0 or less.
inline constexpr std::array<Millis, 5> kOverflowingLatencies{
    Millis{1} << 15,               // an int16
    Millis{1} << 16,               // a uint16
    (Millis{1} << 31) / 1000 + 1,  // microseconds in an int32
    (Millis{1} << 32) / 1000 + 1,  // microseconds in a uint32
    Millis{1} << 24};              // a field of three bytes

/// Numbers of brokers, queues or events that exceed a mask of 32 or 64 bits, and an integer of 8
/// bits. They still do so without one healthy broker, which a fault table need not hold.
inline constexpr int kAbove32 = 34, kAbove64 = 66, kAbove256 = 258;

/// broker-001, broker-002 and so on, each with one queue. `count` is at most 999.
std::vector<Broker> numbered_brokers(int count);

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

/// Each edge of the rule's tables, the situations in which real ports have gone wrong, and the
/// usual limits of integers and containers.
std::vector<NamedScenario> handwritten_scenarios(const IsolationRule& rule);

/// The handwritten scenarios, and one for each state of selection_states.h.
/// `has_clock` false: each scenario ends before its first Wait.
std::vector<NamedScenario> fixed_scenarios(const IsolationRule& rule, bool has_clock);

/// The first four bytes choose the start, and each further four one step. Any bytes give a scenario
/// that has a script.
Scenario scenario_of(support::InputReader bytes, const IsolationRule& rule, bool has_clock);
/// The scenario of random bytes. They choose up to about a dozen steps.
Scenario random_scenario(support::Random& random, const IsolationRule& rule, bool has_clock);

/// Changes a copy of the scenario for which it was made. The result may have no script.
using Simplification = std::function<void(Scenario&)>;

/// Each one makes one step simpler, leaves it out, or makes all routes simpler. A list of the
/// simpler scenarios themselves would grow with the square of the length.
std::vector<Simplification> simplifications_of(const Scenario& scenario);

}  // namespace sidestep::testing
