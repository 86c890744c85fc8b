// The scenarios that each run plays first. They also open the tables in spec/.
#include <algorithm>

#include "proptests/guarantees/scenario.h"

namespace sidestep::guarantees {

namespace {

const Route kTwoBrokers{"T", {{"a", 1}, {"b", 1}}};
const Route kThreeBrokers{"T", {{"a", 2}, {"b", 1}, {"c", 2}}};
const Rounds kFirstAttempts{{"T"}};

Update fails(const char* broker) { return {broker, kQuick, true}; }
Update is_down(const char* broker) { return {broker, kQuick, true, false}; }
Rounds retries_after(const char* broker) { return {{"T"}, broker}; }

/// Looks at the start of the isolation, 1 ms before its end, and at its end.
Scenario isolation(const Update& update, Millis duration) {
  Scenario scenario{true, {kTwoBrokers, update, kFirstAttempts}};
  if (duration > 0)
    scenario.steps.insert(scenario.steps.end(),
                          {Wait{duration - 1}, kFirstAttempts, Wait{1}, kFirstAttempts});
  return scenario;
}

std::vector<NamedScenario> edges_of_the_tables(const IsolationRule& rule) {
  std::vector<NamedScenario> scenarios;
  for (const auto& level : rule.levels) {
    for (const Millis latency : {level.first - 1, level.first}) {
      if (latency < 0) continue;
      scenarios.push_back({"a latency of " + std::to_string(latency) + " ms",
                           isolation({"a", latency}, rule.after_latency(latency))});
    }
  }
  scenarios.push_back({"a failed attempt", isolation(fails("a"), rule.after_failure)});
  return scenarios;
}

std::vector<NamedScenario> situations(const IsolationRule& rule) {
  const Wait whole{rule.after_failure}, half{rule.after_failure / 2};
  const Route other_topic{"U", {{"c", 1}, {"d", 1}}};
  Route many_brokers{"T", {}};
  for (char name = 'a'; name <= 'l'; ++name) many_brokers.brokers.push_back({{name}, 1});
  Scenario only_one_is_left{true, {many_brokers}};
  for (char name = 'a'; name < 'l'; ++name)
    only_one_is_left.steps.emplace_back(Update{{name}, kQuick, true});
  only_one_is_left.steps.emplace_back(kFirstAttempts);

  return {
      {"one queue",
       {true, {Route{"T", {{"a", 1}}}, kFirstAttempts, fails("a"), retries_after("a")}}},
      {"brokers with unequal numbers of queues",
       {true, {Route{"T", {{"a", 1}, {"b", 4}}}, kFirstAttempts}}},
      {"two topics in turn", {true, {kTwoBrokers, other_topic, Rounds{{"T", "U"}}}}},
      {"the switch is off",
       {false, {kThreeBrokers, fails("a"), kFirstAttempts, retries_after("a")}}},
      {"a retry while no broker is isolated", {true, {kThreeBrokers, retries_after("a")}}},
      {"a retry after a failure", {true, {kThreeBrokers, fails("a"), retries_after("a")}}},
      {"a retry beside an isolated broker",
       {true, {kThreeBrokers, fails("a"), fails("b"), retries_after("a")}}},
      {"a quick answer during an isolation",
       {true, {kTwoBrokers, fails("a"), Update{"a", kQuick}, kFirstAttempts}}},
      {"a slow answer during an isolation",
       {true, {kTwoBrokers, fails("a"), Update{"a", 550}, half, kFirstAttempts}}},
      {"a second failure during an isolation",
       {true,
        {kTwoBrokers, fails("a"), half, fails("a"), half, kFirstAttempts, half, kFirstAttempts}}},
      {"all brokers fail, and return",
       {true,
        {kThreeBrokers, fails("a"), fails("b"), fails("c"), kFirstAttempts, whole,
         kFirstAttempts}}},
      {"all brokers fail, and one is reachable",
       {true,
        {kThreeBrokers, is_down("a"), fails("b"), is_down("c"), kFirstAttempts,
         retries_after("a")}}},
      {"a broker becomes reachable again",
       {true, {kTwoBrokers, is_down("a"), is_down("b"), fails("a"), kFirstAttempts}}},
      {"an unreachable broker returns",
       {true, {kTwoBrokers, is_down("a"), kFirstAttempts, whole, kFirstAttempts}}},
      {"an isolation holds for all topics",
       {true, {kTwoBrokers, Route{"U", {{"a", 1}, {"c", 1}}}, fails("a"), Rounds{{"U", "T"}}}}},
      {"all brokers of another topic fail",
       {true,
        {kTwoBrokers, other_topic, fails("a"), fails("c"), fails("d"), Rounds{{"U"}},
         kFirstAttempts}}},
      {"an isolation outlasts a new route",
       {true, {kTwoBrokers, fails("a"), kThreeBrokers, kFirstAttempts}}},
      {"a route shrinks", {true, {kThreeBrokers, kFirstAttempts, kTwoBrokers, kFirstAttempts}}},
      {"a broker with many queues fails",
       {true, {Route{"T", {{"a", 40}, {"b", 1}}}, fails("a"), kFirstAttempts}}},
      {"one of twelve brokers is left", only_one_is_left},
  };
}

bool is_wait(const Step& step) {
  const auto* call = std::get_if<Call>(&step);
  return call != nullptr && std::holds_alternative<Wait>(*call);
}

}  // namespace

std::vector<NamedScenario> fixed_scenarios(const IsolationRule& rule, bool has_clock) {
  std::vector<NamedScenario> scenarios = edges_of_the_tables(rule);
  std::ranges::move(situations(rule), std::back_inserter(scenarios));
  if (has_clock) return scenarios;
  for (auto& [name, scenario] : scenarios)
    scenario.steps.erase(std::ranges::find_if(scenario.steps, is_wait), scenario.steps.end());
  std::erase_if(scenarios, [](const NamedScenario& named) { return !script_of(named.scenario); });
  return scenarios;
}

}  // namespace sidestep::guarantees
