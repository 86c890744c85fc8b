// The selection vectors: scenarios with the queues that the guarantees allow.
#include <algorithm>

#include "call_steps.h"
#include "sidestep/testing/java_release.h"
#include "sidestep/testing/scenario.h"
#include "steps.h"
#include "vectors.h"

namespace sidestep::testing::vectors {
namespace {

constexpr std::size_t kRandomScenarios = 50;
/// Per topic of a random scenario, to keep the lines short.
constexpr std::size_t kMaxQueues = 10;
/// Java's counters start at random, so a script runs on the model many times. A long one repeats
/// its selections itself.
constexpr std::size_t kStartsOfJava = 100, kStartsOfALongScript = 4, kCallsOfALongScript = 1000;

static_assert(ExpectedCounts::kMaxImbalance == kSlack);

/// Calls that repeat, and what the guarantees demand of their selections.
struct Series {
  struct Part {
    Call call;
    bool is_ignored = false;  ///< a selection whose queue does not count
  };
  std::vector<Part> turn;
  std::size_t turns = 0;
  ExpectedCounts expected;
  Names requirements{"GU-1", "GU-2"};

  /// Consumes the answers to this series.
  bool is_met(Answers::const_iterator& answer) const {
    std::multiset<std::string> selected;
    for (std::size_t i = 0; i < turns * turn.size(); ++i) {
      const Part& part = turn[i % turn.size()];
      if (!std::holds_alternative<Select>(part.call)) continue;
      if (!part.is_ignored) selected.insert(*answer);
      ++answer;
    }
    return expected.is_met_by(std::move(selected));
  }
};

json::object step_of_series(const Series& series) {
  json::array turn;
  for (const auto& [call, is_ignored] : series.turn) {
    turn.push_back(step_of_call(call));
    if (is_ignored) turn.back().as_object()["ignoreResult"] = true;
  }
  json::object step =
      turn.size() == 1 ? turn[0].as_object() : json::object{{"call", "repeat"}, {"steps", turn}};
  step["times"] = series.turns;
  if (!series.expected.queues.empty()) step["expectedCounts"] = series.expected.to_json();
  return step;
}

/// The specification numbers the guarantees in the order of their enumeration.
std::string requirement_of(Guarantee guarantee) {
  return "GU-" + std::to_string(static_cast<int>(guarantee) + 1);
}

/// The brokers that a selection may choose. Adds the guarantees that forbid the others.
std::vector<Broker> allowed_brokers(const Cluster& cluster, const Select& select,
                                    Names& requirements) {
  std::vector<Broker> allowed;
  for (const Broker& broker : cluster.route(select.topic)) {
    if (const auto broken = cluster.forbids(select, broker.name))
      requirements.insert(requirement_of(*broken));
    else
      allowed.push_back(broker);
  }
  return allowed;
}

/// Derives from the guarantees which queues these rounds may select in their first topic, and how
/// often.
Series series_for(const Cluster& cluster, const Rounds& rounds) {
  const Select select{rounds.topics.front(), rounds.last};
  const std::vector<Broker>& route = cluster.route(select.topic);
  Series series;
  const auto add_selections = [&](const std::string& last) {
    for (const std::string& topic : rounds.topics)
      series.turn.push_back({Select{topic, last}, /*is_ignored=*/topic != select.topic});
  };
  if (rounds.alternates) add_selections("");
  add_selections(rounds.last);
  if (rounds.refreshes) series.turn.push_back({SetRoute{select.topic, route}});
  // A retry or a refresh may restart at a random queue, so it takes more turns to show a bug.
  const bool is_interrupted = !select.last.empty() || rounds.refreshes;
  series.turns = queues_of(route).size() * (is_interrupted ? kInterruptedRounds : kRounds);

  const std::vector<Broker> allowed = allowed_brokers(cluster, select, series.requirements);
  ExpectedCounts& expected = series.expected;
  expected = {queues_of(allowed), 0, series.turns};
  if (rounds.alternates) {
    expected.min = 1;
    expected.max = 2 * series.turns;
  } else if (rounds.refreshes) {
    if (allowed == cluster.not_isolated(select.topic)) expected.min = 1;
  } else if (!is_interrupted && cluster.reachable_eligible(select) == route) {
    expected.min = kRounds - kSlack / 2;
    expected.max = kRounds + kSlack / 2;
  } else if (!is_interrupted) {
    if (allowed == cluster.not_isolated(select.topic)) expected.min = 1;
    expected.balanced = cluster.share_groups(select.topic);
    std::erase_if(expected.balanced, [](const auto& group) { return group.size() == 1; });
  }
  if (expected.min > 0) series.requirements.insert(requirement_of(Guarantee::returns));
  if (expected.max < series.turns || !expected.balanced.empty())
    series.requirements.insert(requirement_of(Guarantee::shares));
  return series;
}

/// Makes the calls on `cluster`. One expectation covers all turns, so only the selections that must
/// avoid a broker count.
Series series_after(Cluster& cluster, const Repeat& repeat) {
  Series series;
  series.turns = static_cast<std::size_t>(repeat.times);
  for (const Call& call : repeat.turn) series.turn.push_back({call});
  std::set<std::string> queues;
  for (std::size_t turn = 0; turn < series.turns; ++turn) {
    for (auto& [call, is_ignored] : series.turn) {
      cluster.apply(call);
      const auto* select = std::get_if<Select>(&call);
      if (select == nullptr) continue;
      const std::vector<Broker> allowed = allowed_brokers(cluster, *select, series.requirements);
      if (turn == 0) is_ignored = allowed == cluster.route(select->topic);
      if (is_ignored) continue;
      for (const std::string& queue : queues_of(allowed)) queues.insert(queue);
      ++series.expected.max;
    }
  }
  series.expected.queues.assign(queues.begin(), queues.end());
  return series;
}

class SelectionCase {
 public:
  SelectionCase(const Scenario& scenario, const IsolationRule& rule)
      : script_{scenario.send_latency_fault_enable, {}} {
    Cluster cluster(rule, scenario.send_latency_fault_enable);
    for (const Step& step : scenario.steps) {
      const auto* call = std::get_if<Call>(&step);
      if (const auto* repeat = std::get_if<Repeat>(&step)) {
        add(series_after(cluster, *repeat));
      } else if (call == nullptr) {
        add(series_for(cluster, std::get<Rounds>(step)));
      } else if (const auto* select = std::get_if<Select>(call)) {
        add(series_for(cluster, {{select->topic}, select->last}));
      } else {
        script_.calls.push_back(*call);
        cluster.apply(*call);
        steps_.push_back(step_of_call(*call));
      }
    }
  }

  json::object to_json(const std::string& name,
                       const std::map<model::Behaviour, Runner>& java) const {
    json::array flags;
    if (script_.send_latency_fault_enable) flags.emplace_back("FaultTable");
    if (!std::ranges::all_of(java, [&](const auto& one) { return is_passed_by(one.second); }))
      flags.emplace_back("JavaFails");
    json::object options;
    options["sendLatencyFaultEnable"] = script_.send_latency_fault_enable;
    return {{"name", name},
            {"requirements", json::value_from(requirements_)},
            {"flags", flags},
            {"options", options},
            {"steps", steps_}};
  }

 private:
  void add(const Series& series) {
    for (std::size_t turn = 0; turn < series.turns; ++turn)
      for (const Series::Part& part : series.turn) script_.calls.push_back(part.call);
    series_.push_back(series);
    steps_.push_back(step_of_series(series));
    requirements_.insert(series.requirements.begin(), series.requirements.end());
  }

  bool is_passed_by(const Runner& java) const {
    const bool is_long = script_.calls.size() >= kCallsOfALongScript;
    for (std::size_t start = 0; start < (is_long ? kStartsOfALongScript : kStartsOfJava); ++start) {
      const Answers answers = java(script_).value();
      auto answer = answers.begin();
      for (const Series& series : series_)
        if (!series.is_met(answer)) return false;
    }
    return true;
  }

  Script script_;
  std::vector<Series> series_;
  Names requirements_;
  json::array steps_;
};

/// Whether the scenario has neither a large topic, nor updates or refreshes within a series.
bool is_simple(const Scenario& scenario) {
  return std::ranges::all_of(scenario.steps, [](const Step& step) {
    if (const auto* rounds = std::get_if<Rounds>(&step))
      return rounds->responding.empty() && !rounds->refreshes;
    const auto* route = std::get_if<SetRoute>(std::get_if<Call>(&step));
    return route == nullptr || queues_of(route->brokers).size() <= kMaxQueues;
  });
}

/// Larger routes would fill the file.
bool fits_the_file(const Scenario& scenario) {
  return std::ranges::all_of(scenario.steps, [](const Step& step) {
    const auto* route = std::get_if<SetRoute>(std::get_if<Call>(&step));
    return route == nullptr || (std::ssize(route->brokers) <= kAbove32 &&
                                std::ssize(queues_of(route->brokers)) < kAbove256);
  });
}

json::object set_counter(std::int32_t value) {
  return {{"call", "setCounter"}, {"topic", "T"}, {"value", value}};
}

/// A counter passes the largest int32 after 25 days at 1,000 messages a second. Java may then miss
/// a queue or choose an isolated broker, so these cases only demand queues that exist, and that
/// the rotation goes on.
json::array overflow_cases(const IsolationRule& rule) {
  constexpr std::size_t kSelections = 20;
  constexpr std::int32_t kStarts = 8;  // so that the overflow meets each probe of a selection
  // No number of queues divides 2^31, so a signed remainder of the smallest int32 is negative.
  const SetRoute route{"T", {{"a", 3}, {"b", 3}}};
  json::array cases;
  const auto add = [&](const std::string& name, const std::vector<std::string>& failed,
                       const std::string& last, const char* bug_of_classic = nullptr) {
    json::array steps;
    steps.push_back(step_of(route));
    for (const std::string& broker : failed)
      steps.push_back(
          step_of(Update{.broker = broker, .latency = 5, .failed = true, .reachable = false}));
    json::object select = step_of(Select{route.topic, last});
    select.erase("resetIndex");  // which would take the counter away from the overflow
    select["times"] = kSelections;
    const bool uses_all = failed.empty() && last.empty();
    select["expectedCounts"] =
        ExpectedCounts{queues_of(route.brokers), uses_all ? 1U : 0U, kSelections}.to_json();
    for (std::int32_t distance = 0; distance < kStarts; ++distance) {
      steps.push_back(set_counter(INT32_MAX - distance));
      steps.push_back(select);
    }
    Names flags{"SetsCounter"};
    if (!failed.empty()) flags.insert("FaultTable");
    if (bug_of_classic != nullptr && !rule.is_modern) flags.insert(bug_of_classic);
    json::object options;
    options["sendLatencyFaultEnable"] = !failed.empty();
    cases.push_back(json::object{{"name", "the counter passes the largest int32 " + name},
                                 {"requirements", json::value_from(Names{"GU-1", "GU-2"})},
                                 {"flags", json::value_from(flags)},
                                 {"options", options},
                                 {"steps", steps}});
  };
  add("in first attempts", {}, "", "StuckAtOverflow");
  add("in retries", {}, "a");
  add("while a broker is isolated", {"a"}, "");
  add("while all brokers are isolated", {"a", "b"}, "", "NegativeQueueId");
  return cases;
}

}  // namespace

json::object selection_vectors(const std::string& rule_name) {
  const model::Behaviour release = java_release(rule_name).behaviour;
  const IsolationRule rule = isolation_rule_of(release);
  // The other fixed scenarios are the states of a selection, which the exact vectors have.
  std::vector<NamedScenario> scenarios = handwritten_scenarios(rule);
  std::erase_if(scenarios, [](const auto& named) { return !fits_the_file(named.scenario); });
  support::SeededRandom random(1, 0);
  std::size_t number = 1;
  while (number <= kRandomScenarios) {
    const Scenario scenario = random_scenario(random, rule, /*has_clock=*/true);
    if (!fits_the_file(scenario) || !is_simple(scenario)) continue;
    scenarios.push_back({"random scenario " + std::to_string(number), scenario});
    ++number;
  }
  std::map<model::Behaviour, Runner> java;  // all releases whose ports run this file
  for (const JavaRelease& other : java_releases())
    if (isolation_rule_of(other.behaviour) == rule)
      java[other.behaviour] = java_runner(other.behaviour, rule);
  json::array cases;
  for (const auto& [name, scenario] : scenarios)
    cases.push_back(SelectionCase(scenario, rule).to_json(name, java));
  for (const json::value& test : overflow_cases(rule)) cases.push_back(test);
  json::object notes{
      {"FaultTable", "The case turns sendLatencyFaultEnable on."},
      {"JavaFails",
       "Some Java release with this latency table breaks a guarantee in this case. Skip this only "
       "to copy such an old release, because it also hides your own bugs."},
      {"SetsCounter", "The case sets a topic's counter."}};
  if (!rule.is_modern) {
    notes["NegativeQueueId"] =
        "At the overflow, the fallback of Java 4.8.0 to 4.9.3 returns a negative queue id. Skip "
        "this only to copy that bug.";
    notes["StuckAtOverflow"] =
        "After the overflow, Java 4.8.0 uses only two queues. Skip this only to copy that bug.";
  }
  return {{"description", "Test vectors for the guarantees of the rule " + rule_name},
          {"version", kVersion},
          {"license", kLicense},
          {"format", kFormat},
          {"runs", 1},
          {"clockStartMs", kClockStartMs},
          {"flags", notes},
          {"cases", cases}};
}

}  // namespace sidestep::testing::vectors
