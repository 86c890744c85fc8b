#include "sidestep/testing/scenario.h"

#include <algorithm>

namespace sidestep::testing {

namespace {

using Routes = std::map<std::string, std::vector<Broker>>;

bool add_rounds(std::vector<Call>& calls, const Rounds& rounds, const Routes& routes) {
  std::size_t most_queues = 0;
  for (const std::string& topic : rounds.topics) {
    if (!routes.contains(topic)) return false;
    most_queues = std::max(most_queues, queues_of(routes.at(topic)).size());
  }
  const bool is_interrupted = rounds.alternates || rounds.refreshes;
  const std::size_t turns = most_queues * (is_interrupted ? kInterruptedRounds : kRounds);
  for (std::size_t turn = 0; turn < turns; ++turn) {
    if (turn > 0 && !rounds.responding.empty())
      calls.emplace_back(Update{rounds.responding, kFast});
    for (const std::string& topic : rounds.topics) {
      if (turn > 0 && rounds.refreshes) calls.emplace_back(SetRoute{topic, routes.at(topic)});
      if (rounds.alternates) calls.emplace_back(Select{topic});
      calls.emplace_back(Select{topic, rounds.last});
    }
  }
  return true;
}

bool is_routed(const Routes& routes, const std::string& broker) {
  return std::ranges::any_of(routes, [&](const auto& route) {
    return std::ranges::count(route.second, broker, &Broker::name) > 0;
  });
}

/// A retry after a broker that is in no route would make a strange scenario, so these stay.
std::set<std::string> last_brokers(const Scenario& scenario) {
  std::set<std::string> brokers;
  for (const Step& step : scenario.steps) {
    if (const auto* rounds = std::get_if<Rounds>(&step)) brokers.insert(rounds->last);
    if (const auto* select = std::get_if<Select>(std::get_if<Call>(&step)))
      brokers.insert(select->last);
  }
  return brokers;
}

std::vector<Broker>& brokers_at(Scenario& scenario, std::size_t step) {
  return std::get<SetRoute>(std::get<Call>(scenario.steps[step])).brokers;
}

/// For the route in the step with this index.
void add_simpler_routes(std::vector<Simplification>& all, std::size_t step,
                        const std::vector<Broker>& brokers, const std::set<std::string>& staying) {
  for (std::size_t i = 0; i < brokers.size() && brokers.size() > 1; ++i) {
    if (staying.contains(brokers[i].name)) continue;
    all.emplace_back([step, i](Scenario& scenario) {
      std::vector<Broker>& own = brokers_at(scenario, step);
      own.erase(own.begin() + static_cast<std::ptrdiff_t>(i));
    });
  }
  for (std::size_t i = 0; i < brokers.size(); ++i) {
    const std::int32_t queues = brokers[i].queues;
    for (const std::int32_t smaller : std::set{1, 2, 3, queues / 2, queues - 1}) {
      if (smaller < 1 || smaller >= queues) continue;
      all.emplace_back([=](Scenario& scenario) { brokers_at(scenario, step)[i].queues = smaller; });
    }
  }
}

Simplification in_all_routes(const std::function<void(std::vector<Broker>&)>& change) {
  return [change](Scenario& scenario) {
    for (Step& step : scenario.steps)
      if (auto* route = std::get_if<SetRoute>(std::get_if<Call>(&step))) change(route->brokers);
  };
}

/// A bug may need two routes that resemble each other, and is then lost if only one of them gets
/// simpler. add_simpler_routes() has the changes that concern only one broker of one route.
void add_simpler_brokers(std::vector<Simplification>& all, const Scenario& scenario,
                         const std::set<std::string>& staying) {
  int with_several_queues = 0;
  std::map<std::string, int> routes_to_leave;  // by broker
  for (const Step& step : scenario.steps) {
    const auto* route = std::get_if<SetRoute>(std::get_if<Call>(&step));
    if (route == nullptr) continue;
    for (const Broker& broker : route->brokers) {
      if (broker.queues > 1) ++with_several_queues;
      if (route->brokers.size() > 1) ++routes_to_leave[broker.name];
    }
  }
  if (with_several_queues > 1) {
    all.push_back(in_all_routes([](std::vector<Broker>& brokers) {
      for (Broker& broker : brokers) broker.queues = 1;
    }));
  }
  for (const auto& [broker, routes] : routes_to_leave) {
    if (routes == 1 || staying.contains(broker)) continue;
    all.push_back(in_all_routes([name = broker](std::vector<Broker>& brokers) {
      if (brokers.size() > 1)
        std::erase_if(brokers, [&](const Broker& each) { return each.name == name; });
    }));
  }
}

std::vector<Step> simpler_repeats(const Repeat& repeat) {
  std::vector<Step> steps;
  for (const Call& call : repeat.turn) {
    Repeat without = repeat;
    std::erase(without.turn, call);
    if (!without.turn.empty()) steps.emplace_back(without);
  }
  for (int fewer = repeat.times / 2; fewer > 0; fewer /= 2)
    steps.emplace_back(Repeat{repeat.turn, repeat.times - fewer});
  return steps;
}

/// Nothing for a route, whose copies would be large.
std::vector<Step> simpler_steps(const Step& step) {
  if (const auto* repeat = std::get_if<Repeat>(&step)) return simpler_repeats(*repeat);
  if (const auto* rounds = std::get_if<Rounds>(&step)) {
    return {Rounds{{rounds->topics.front()}, rounds->last, rounds->responding},
            Rounds{{rounds->topics.back()}, rounds->last, rounds->responding},
            Rounds{rounds->topics, "", rounds->responding}, Rounds{rounds->topics, rounds->last}};
  }
  const Call& call = std::get<Call>(step);
  if (const auto* select = std::get_if<Select>(&call)) return {Select{select->topic}};
  if (const auto* update = std::get_if<Update>(&call)) {
    return {Update{update->broker, kFast, update->failed, update->reachable},
            Update{update->broker, update->latency, update->failed, /*reachable=*/true},
            Update{update->broker, update->latency, /*failed=*/false, update->reachable}};
  }
  return {};
}

}  // namespace

std::vector<Broker> numbered_brokers(int count) {
  constexpr std::size_t kDigits = 3;
  std::vector<Broker> brokers;
  for (int number = 1; number <= count; ++number) {
    const std::string digits = std::to_string(number);
    brokers.push_back({"broker-" + std::string(kDigits - digits.size(), '0').append(digits), 1});
  }
  return brokers;
}

std::string broker_name(int number) {
  return std::string("broker-") + static_cast<char>('a' + number / 2) +
         (number % 2 == 0 ? "" : "2");
}

std::optional<Script> script_of(const Scenario& scenario) {
  Script script{scenario.send_latency_fault_enable, {}};
  Routes routes;
  std::set<std::string> updated;
  const auto add = [&](const Call& call) {
    script.calls.push_back(call);
    if (const auto* update = std::get_if<Update>(&call)) updated.insert(update->broker);
    if (const auto* select = std::get_if<Select>(&call)) return routes.contains(select->topic);
    if (const auto* route = std::get_if<SetRoute>(&call)) {
      for (const Broker& broker : route->brokers)
        if (updated.contains(broker.name) && !is_routed(routes, broker.name)) return false;
      routes[route->topic] = route->brokers;
    }
    return true;
  };
  for (const Step& step : scenario.steps) {
    if (const auto* rounds = std::get_if<Rounds>(&step)) {
      if (!add_rounds(script.calls, *rounds, routes)) return std::nullopt;
      if (!rounds->responding.empty()) updated.insert(rounds->responding);
    } else if (const auto* repeat = std::get_if<Repeat>(&step)) {
      for (int done = 0; done < repeat->times; ++done)
        if (!std::ranges::all_of(repeat->turn, add)) return std::nullopt;
    } else if (!add(std::get<Call>(step))) {
      return std::nullopt;
    }
  }
  if (script.calls.empty() || !std::holds_alternative<Select>(script.calls.back()))
    return std::nullopt;
  return script;
}

Scenario scenario_of(const Script& script) {
  Scenario scenario{script.send_latency_fault_enable, {script.calls.begin(), script.calls.end()}};
  if (!script_of(scenario))
    throw InputError("a broker returns to the routes after it had an update and left them");
  return scenario;
}

std::vector<Simplification> simplifications_of(const Scenario& scenario) {
  std::vector<Simplification> all;
  // From the end, because the steps after a violation can always go.
  for (std::size_t i = scenario.steps.size(); i-- > 0;) {
    if (i > 0 && scenario.steps[i] == scenario.steps[i - 1]) continue;  // the same result
    all.emplace_back([i](Scenario& variant) {
      variant.steps.erase(variant.steps.begin() + static_cast<std::ptrdiff_t>(i));
    });
  }
  const std::set<std::string> staying = last_brokers(scenario);
  for (std::size_t i = scenario.steps.size(); i-- > 0;) {
    const Step& step = scenario.steps[i];
    if (const auto* route = std::get_if<SetRoute>(std::get_if<Call>(&step)))
      add_simpler_routes(all, i, route->brokers, staying);
    for (const Step& simpler : simpler_steps(step))
      if (simpler != step) all.emplace_back([=](Scenario& variant) { variant.steps[i] = simpler; });
  }
  add_simpler_brokers(all, scenario, staying);
  return all;
}

}  // namespace sidestep::testing
