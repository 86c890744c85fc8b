#include "tests/conversation/conversations.h"

#include <algorithm>
#include <chrono>
#include <thread>

#include "tests/conversation/compare.h"

namespace sidestep::conversation {

namespace {

constexpr int kSilences = 4;  ///< the largest number of unanswered requests in a scenario
constexpr Millis kOnewayPatience = 150, kSlowPatience = 3000, kPause = 5, kOthers = 40;
/// After its start the client refreshes all routes once. The refresh must not coincide with a send, and would replace an empty queue list.
constexpr Millis kStartUp = 100;

/// The state of the producer, which is the same in all steps of a scenario.
core::ServiceState service_of(const Scenario& scenario) {
  for (const Step& step : scenario.steps)
    if (step.begin) return step.begin->service;
  return core::ServiceState::running;
}

bool no_writable_queue(const Scenario& scenario) {
  return std::ranges::all_of(scenario.brokers, [](const auto& broker) { return broker.second == 0; });
}

/// Waits for requests that may arrive after the end of their send, or never.
void await_requests(const Record& record, Millis patience) {
  for (Millis waited = 0; waited < patience && record.arrivals().empty(); waited += kPause)
    std::this_thread::sleep_for(std::chrono::milliseconds(kPause));
  std::this_thread::sleep_for(std::chrono::milliseconds(kOthers));
}

Observed perform(JavaProducer& producer, Servers& servers, const Scenario& scenario, const Step& step) {
  if (step.counter) producer.set_counter(*step.counter);
  for (const std::int32_t draw : step.draws) producer.supply(draw);
  servers.record().begin(step.answers);
  servers.begin();
  Observed observed;
  observed.report = producer.send(step);
  if (!observed.report.status) await_requests(servers.record(), scenario.slow_connect.empty() ? kOnewayPatience : kSlowPatience);
  observed.arrivals = servers.record().arrivals();
  observed.lookups = servers.record().lookups();
  observed.connected_at = servers.connected_at();
  return observed;
}

}  // namespace

Played play(Reactor& reactor, JavaProducer& producer, const Scenario& scenario) {
  Servers servers(reactor, scenario);
  const net::Address name_server = servers.name_server();
  Played played{&scenario, {}, {}, {}, servers.route()};
  producer.open(scenario.settings, service_of(scenario), scenario.name_service == NameService::none ? nullptr : &name_server);
  if (!scenario.cached || no_writable_queue(scenario)) std::this_thread::sleep_for(std::chrono::milliseconds(kStartUp));
  if (scenario.cached) {
    producer.refresh();
    played.first = servers.route();
  }
  for (const Step& step : scenario.steps) {
    Observed observed;
    if (step.change != Change::none) {
      played.refreshed.push_back(servers.change(step.change));
      observed.report.state = producer.refresh();
    } else {
      played.refreshed.emplace_back();
    }
    if (step.begin) observed = perform(producer, servers, scenario, step);
    played.steps.push_back(std::move(observed));
  }
  producer.close();
  return played;
}

namespace {

std::vector<std::string> judge_with(const Played& played, const core::Revision& revision, Chance chance) {
  const Scenario& scenario = *played.scenario;
  Replay replay(revision, scenario, chance);
  if (played.first) replay.refresh(played.first, 0);
  std::vector<std::string> all;
  for (std::size_t i = 0; i < scenario.steps.size(); ++i) {
    const Step& step = scenario.steps[i];
    const Observed& observed = played.steps[i];
    if (step.change != Change::none) replay.refresh(played.refreshed[i], observed.report.begun);
    std::vector<std::string> found;
    if (step.begin)
      found = differences(scenario, step, observed, replay.send(step, observed, played.route));
    else
      found = differences(observed.report.state, kTopic, replay.state().state, observed.report.begun);
    for (std::string& difference : found) all.push_back("step " + std::to_string(i + 1) + ", " + std::move(difference));
  }
  return all;
}

}  // namespace

std::vector<std::string> judge(const Played& played, const core::Revision& revision) {
  std::vector<std::string> found = judge_with(played, revision, {});
  for (int punctual = 1; punctual <= kSilences && !found.empty(); ++punctual)
    for (const bool unsent : {false, true})
      if (judge_with(played, revision, {punctual, unsent}).empty()) found.clear();
  return found;
}

}  // namespace sidestep::conversation
