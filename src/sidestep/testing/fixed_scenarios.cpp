// The scenarios that run first. Most handwritten ones also open the selection vectors.
#include <algorithm>

#include "sidestep/testing/scenario.h"
#include "sidestep/testing/selection_states.h"

namespace sidestep::testing {

namespace {

const std::string kA = broker_name(0), kB = broker_name(1), kC = broker_name(2),
                  kD = broker_name(3);
const SetRoute kTwoBrokers{"T", {{kA, 1}, {kB, 1}}};
const SetRoute kThreeBrokers{"T", {{kA, 2}, {kB, 1}, {kC, 2}}};
const Rounds kFirstAttempts{{"T"}};

Update fails(const std::string& broker) {
  return {.broker = broker, .latency = kFast, .failed = true};
}
Update is_down(const std::string& broker) {
  return {.broker = broker, .latency = kFast, .failed = true, .reachable = false};
}
Rounds retries_after(const std::string& broker) { return {{"T"}, broker}; }

/// Looks at the start of the isolation, 1 ms before its end, and at its end.
Scenario isolation(const Update& update, Millis duration) {
  Scenario scenario{true, {kTwoBrokers, update, kFirstAttempts}};
  if (duration > 0)
    scenario.steps.insert(scenario.steps.end(),
                          {Wait{duration - 1}, kFirstAttempts, Wait{1}, kFirstAttempts});
  return scenario;
}

NamedScenario response_after(Millis latency, const IsolationRule& rule) {
  return {"a latency of " + std::to_string(latency) + " ms",
          isolation({kA, latency}, rule.after_latency(latency))};
}

std::vector<NamedScenario> table_boundaries(const IsolationRule& rule) {
  std::vector<NamedScenario> scenarios;
  for (const auto& level : rule.levels) {
    for (const Millis latency : {level.first - 1, level.first}) {
      if (latency >= 0) scenarios.push_back(response_after(latency, rule));
    }
  }
  scenarios.push_back({"a failed attempt", isolation(fails(kA), rule.after_failure)});
  return scenarios;
}

std::vector<NamedScenario> situations(const IsolationRule& rule) {
  const Wait whole{rule.after_failure}, half{rule.after_failure / 2};
  const SetRoute other_topic{"U", {{kC, 1}, {kD, 1}}};
  const Rounds quiet_producer{.topics = {"T"}, .refreshes = true};
  SetRoute many_brokers{"T", {}};
  for (int i = 0; i < 12; ++i) many_brokers.brokers.push_back({broker_name(i), 1});
  Scenario only_one_is_left{true, {many_brokers}};
  for (int i = 0; i < 11; ++i) only_one_is_left.steps.emplace_back(fails(broker_name(i)));
  only_one_is_left.steps.emplace_back(kFirstAttempts);

  return {
      {"one queue",
       {true, {SetRoute{"T", {{kA, 1}}}, kFirstAttempts, fails(kA), retries_after(kA)}}},
      {"brokers with unequal numbers of queues",
       {true, {SetRoute{"T", {{kA, 1}, {kB, 4}}}, kFirstAttempts}}},
      {"two topics in turn", {true, {kTwoBrokers, other_topic, Rounds{{"T", "U"}}}}},
      {"sendLatencyFaultEnable is off",
       {false, {kThreeBrokers, fails(kA), kFirstAttempts, retries_after(kA)}}},
      {"a retry while no broker is isolated", {true, {kThreeBrokers, retries_after(kA)}}},
      {"a retry after a failure", {true, {kThreeBrokers, fails(kA), retries_after(kA)}}},
      {"a retry while another broker is isolated",
       {true, {kThreeBrokers, fails(kA), fails(kB), retries_after(kA)}}},
      {"a retry after a healthy broker while another is isolated",
       {true, {kThreeBrokers, fails(kB), retries_after(kA)}}},
      {"a fast response during an isolation",
       {true, {kTwoBrokers, fails(kA), Update{kA, kFast}, kFirstAttempts}}},
      {"a slow response during an isolation",
       {true, {kTwoBrokers, fails(kA), Update{kA, 550}, half, kFirstAttempts}}},
      {"a second failure during an isolation",
       {true,
        {kTwoBrokers, fails(kA), half, fails(kA), half, kFirstAttempts, half, kFirstAttempts}}},
      {"a faster failure during an isolation",
       {true,
        {kTwoBrokers, Update{kA, 100, /*failed=*/true}, half, fails(kA), half, kFirstAttempts}}},
      {"all brokers fail, and return",
       {true,
        {kThreeBrokers, fails(kA), fails(kB), fails(kC), kFirstAttempts, whole, kFirstAttempts}}},
      {"all brokers fail, and one is reachable",
       {true,
        {kThreeBrokers, is_down(kA), fails(kB), is_down(kC), kFirstAttempts, retries_after(kA)}}},
      {"a broker becomes reachable again",
       {true, {kTwoBrokers, is_down(kA), is_down(kB), fails(kA), kFirstAttempts}}},
      {"a fast response makes a broker reachable again",
       {true, {kTwoBrokers, is_down(kA), is_down(kB), Update{kA, kFast}, kFirstAttempts}}},
      {"an isolated broker becomes unreachable",
       {true, {kTwoBrokers, fails(kA), fails(kB), is_down(kA), kFirstAttempts}}},
      {"a retry leaves a failed broker for a slow one",
       {true, {SetRoute{"T", {{kA, 4}, {kB, 1}}}, Update{kB, 550}, fails(kA), retries_after(kA)}}},
      {"first attempts and retries alternate",
       {true,
        {SetRoute{"T", {{kA, 1}, {kB, 4}}}, fails(kA),
         Rounds{.topics = {"T"}, .last = kA, .alternates = true}}}},
      {"an unreachable broker returns",
       {true, {kTwoBrokers, is_down(kA), kFirstAttempts, whole, kFirstAttempts}}},
      {"an isolation holds for all topics",
       {true, {kTwoBrokers, SetRoute{"U", {{kA, 1}, {kC, 1}}}, fails(kA), Rounds{{"U", "T"}}}}},
      {"all brokers of another topic fail",
       {true,
        {kTwoBrokers, other_topic, fails(kA), fails(kC), fails(kD), Rounds{{"U"}},
         kFirstAttempts}}},
      {"an isolation outlasts a new route",
       {true, {kTwoBrokers, fails(kA), kThreeBrokers, kFirstAttempts}}},
      {"a new route keeps the isolations of another topic",
       {true, {kThreeBrokers, other_topic, fails(kD), kTwoBrokers, Rounds{{"U"}}}}},
      {"a broker that leaves one topic stays isolated in another",
       {true, {kThreeBrokers, other_topic, fails(kC), kTwoBrokers, Rounds{{"U"}}}}},
      {"a new topic keeps the isolations of the others",
       {true, {kTwoBrokers, fails(kA), other_topic, kFirstAttempts}}},
      {"an isolated broker replaces a healthy one",
       {true,
        {kTwoBrokers, other_topic, fails(kC), kFirstAttempts, SetRoute{"T", {{kA, 1}, {kC, 1}}},
         kFirstAttempts}}},
      {"a healthy broker replaces an isolated one",
       {true,
        {kTwoBrokers, fails(kB), kFirstAttempts, SetRoute{"T", {{kA, 1}, {kC, 1}}},
         kFirstAttempts}}},
      {"an isolation does not come back after 2^31 ms",
       {true,
        {kTwoBrokers, fails(kA), Wait{kMaxWait}, Wait{kMaxWait}, Wait{kMaxWait}, kFirstAttempts}}},
      {"a route shrinks", {true, {kThreeBrokers, kFirstAttempts, kTwoBrokers, kFirstAttempts}}},
      {"a broker with many queues fails",
       {true, {SetRoute{"T", {{kA, 40}, {kB, 1}}}, fails(kA), kFirstAttempts}}},
      {"a broker with half of the queues fails",
       {true, {SetRoute{"T", {{kA, 8}, {kB, 8}}}, fails(kA), kFirstAttempts}}},
      {"the only broker fails",
       {true, {SetRoute{"T", {{kA, 6}}}, fails(kA), kFirstAttempts, is_down(kA), kFirstAttempts}}},
      {"the only broker is slow, and has 4 queues",
       {true, {SetRoute{"T", {{kA, 4}}}, Update{kA, 600}, kFirstAttempts}}},
      {"the only broker fails, and has 70 queues",
       {true, {SetRoute{"T", {{kA, 70}}}, fails(kA), kFirstAttempts, is_down(kA), kFirstAttempts}}},
      {"one broker's name is a prefix of the other's",
       {true, {kTwoBrokers, retries_after(kA), retries_after(kB), fails(kB), kFirstAttempts}}},
      {"retries after all brokers have returned",
       {true,
        {kTwoBrokers, fails(kA), Update{kB, 100, /*failed=*/true}, kFirstAttempts, whole,
         retries_after(kA)}}},
      {"a failure takes long", isolation({kA, 20000, /*failed=*/true}, rule.after_failure)},
      {"a broker loses and gains queues",
       {true,
        {SetRoute{"T", {{kA, 3}, {kB, 1}}}, kFirstAttempts, SetRoute{"T", {{kA, 1}, {kB, 3}}},
         kFirstAttempts}}},
      {"a broker gains a queue and loses it, and nothing else changes",
       {false,
        {kTwoBrokers, kFirstAttempts, SetRoute{"T", {{kA, 1}, {kB, 2}}}, kFirstAttempts,
         kTwoBrokers, kFirstAttempts}}},
      {"one of twelve brokers is left", only_one_is_left},
      {"a refresh follows each send", {true, {kThreeBrokers, quiet_producer}}},
      {"a refresh follows each send, and sendLatencyFaultEnable is off",
       {false, {kThreeBrokers, quiet_producer}}},
      {"a refresh follows each send during an isolation",
       {true, {kThreeBrokers, fails(kA), quiet_producer}}},
  };
}

/// A port may number its brokers by their routes or by their updates, so both have the same order.
Scenario last_broker_fails(const std::vector<Broker>& brokers) {
  Scenario scenario{true, {SetRoute{"T", brokers}}};
  for (const Broker& broker : brokers) scenario.steps.emplace_back(Update{broker.name, kFast});
  scenario.steps.back() = fails(brokers.back().name);
  scenario.steps.emplace_back(kFirstAttempts);
  return scenario;
}

/// If the port loses an isolation, its rotation reaches that broker within two selections.
Scenario first_broker_is_left(const std::vector<Broker>& brokers) {
  Scenario scenario{true, {SetRoute{"T", brokers}}};
  for (std::size_t i = 1; i < brokers.size(); ++i)
    scenario.steps.emplace_back(fails(brokers[i].name));
  scenario.steps.insert(scenario.steps.end(), {Select{"T"}, Select{"T"}});
  return scenario;
}

/// A time of 32 bits then has the same value as at the failure.
Scenario clock_wraps_around() {
  Scenario scenario{true, {kTwoBrokers, fails(kA)}};
  for (Millis left = Millis{1} << 32; left > 0; left -= kMaxWait)
    scenario.steps.emplace_back(Wait{std::min(left, kMaxWait)});
  scenario.steps.emplace_back(kFirstAttempts);
  return scenario;
}

/// Sizes ascend, so that shrinking starts close to the limit that a port has.
std::vector<NamedScenario> integer_and_container_limits(const IsolationRule& rule) {
  const std::string long_name = "broker-" + std::string(kAbove64, 'x');
  std::vector<NamedScenario> scenarios{
      {"an isolation does not come back after 2^32 ms", clock_wraps_around()},
      {"long names differ only at their end",
       last_broker_fails({{long_name + "-a", 1}, {long_name + "-b", 1}})}};
  for (const Millis latency : kOverflowingLatencies)
    scenarios.push_back(response_after(latency, rule));
  for (const int size : {kAbove32, kAbove64, kAbove256}) {
    const std::string count = std::to_string(size);
    const std::vector<Broker> brokers = numbered_brokers(size);
    scenarios.push_back({"the last of " + count + " brokers fails", last_broker_fails(brokers)});
    scenarios.push_back(
        {"the first of " + count + " brokers is left", first_broker_is_left(brokers)});
  }
  scenarios.push_back(
      {"a broker has more than 256 queues", last_broker_fails({{kA, kAbove256}, {kB, 1}})});
  return scenarios;
}

/// Each trial of the broker follows the end of its isolation, and isolates it again.
Repeat trials(const Update& fault, Millis isolation) {
  Repeat repeat{{Wait{isolation}}, kAbove256};
  repeat.turn.insert(repeat.turn.end(), kRounds * kTwoBrokers.brokers.size(), Select{"T"});
  repeat.turn.insert(repeat.turn.end(), {fault, Select{"T"}, Select{"T"}});
  return repeat;
}

/// A port may count events, and go wrong at any count. So selections follow each event.
std::vector<NamedScenario> long_histories(const IsolationRule& rule) {
  const Select send{"T"};
  const Update is_slow{kA, 20000}, is_fast{kA, kFast};
  const Wait whole{rule.after_failure}, after_slow{rule.after_latency(is_slow.latency)};
  Repeat flaps = trials(fails(kA), whole.time);
  flaps.turn.insert(flaps.turn.begin() + 1, is_fast);
  const Repeat failures{{fails(kA), send, send}, kAbove256};
  const Repeat responses{{is_fast}, kAbove256};
  const Repeat routes{{kThreeBrokers, send, kTwoBrokers, send, send}, kAbove256};
  const std::string count = std::to_string(kAbove256);
  return {
      {"a broker fails " + count + " trials in a row",
       {true, {kTwoBrokers, trials(fails(kA), whole.time), whole, kFirstAttempts}}},
      {"a broker is slow in " + count + " trials in a row",
       {true, {kTwoBrokers, trials(is_slow, after_slow.time), after_slow, kFirstAttempts}}},
      {"a broker recovers and fails " + count + " times",
       {true, {kTwoBrokers, flaps, whole, kFirstAttempts}}},
      {"a broker fails " + count + " times in one isolation",
       {true, {kTwoBrokers, failures, whole, kFirstAttempts}}},
      {"a broker fails after " + count + " fast responses",
       {true, {kTwoBrokers, responses, kFirstAttempts, fails(kA), kFirstAttempts}}},
      {"an isolation outlasts " + count + " pairs of new routes",
       {true, {kTwoBrokers, fails(kA), routes, kFirstAttempts}}},
  };
}

/// Selects in the state, and once more after its isolations have ended. A port can treat a broker
/// that has recovered differently from one that was never isolated.
NamedScenario scenario_in(const SelectionState& state, const IsolationRule& rule) {
  const std::vector<Call> calls = calls_to_reach(state);
  const Select select = selection_in(state);
  const Rounds rounds{{select.topic}, select.last};
  Scenario scenario{true, {calls.begin(), calls.end()}};
  scenario.steps.emplace_back(rounds);
  if (has_isolated_broker(state))
    scenario.steps.insert(scenario.steps.end(), {Wait{rule.after_failure}, rounds});
  return {description_of(state), scenario};
}

bool has_wait(const Step& step) {
  const auto is_wait = [](const Call& call) { return std::holds_alternative<Wait>(call); };
  if (const auto* repeat = std::get_if<Repeat>(&step))
    return std::ranges::any_of(repeat->turn, is_wait);
  const auto* call = std::get_if<Call>(&step);
  return call != nullptr && is_wait(*call);
}

}  // namespace

std::vector<NamedScenario> handwritten_scenarios(const IsolationRule& rule) {
  std::vector<NamedScenario> scenarios = table_boundaries(rule);
  std::ranges::move(situations(rule), std::back_inserter(scenarios));
  std::ranges::move(integer_and_container_limits(rule), std::back_inserter(scenarios));
  std::ranges::move(long_histories(rule), std::back_inserter(scenarios));
  return scenarios;
}

std::vector<NamedScenario> fixed_scenarios(const IsolationRule& rule, bool has_clock) {
  std::vector<NamedScenario> scenarios = handwritten_scenarios(rule);
  for (const SelectionState& state : selection_states(rule))
    scenarios.push_back(scenario_in(state, rule));
  if (has_clock) return scenarios;
  for (auto& [name, scenario] : scenarios)
    scenario.steps.erase(std::ranges::find_if(scenario.steps, has_wait), scenario.steps.end());
  std::erase_if(scenarios, [](const NamedScenario& named) { return !script_of(named.scenario); });
  return scenarios;
}

}  // namespace sidestep::testing
