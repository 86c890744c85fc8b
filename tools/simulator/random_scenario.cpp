#include "simulator/random_scenario.h"

#include <algorithm>
#include <cmath>

#include "core/common/codes.h"
#include "simulator/random_stream.h"
#include "simulator/scenario_json.h"
#include "support/text.h"

namespace sidestep::simulator {

namespace {

constexpr std::int64_t kWarmUp = 5000, kRandomEnd = 43000;  ///< ms
/// A scenario with more messages a second is drawn again, because its runs take long.
constexpr std::int64_t kMaxMessages = 1800;
/// The same with the async defaults, where an overload keeps each send alive ten times as long.
constexpr std::int64_t kMaxAsyncMessages = 300;
constexpr std::int64_t kUsualLoadOfThreads = 70;  ///< %

/// The brokers, and the load that the producers put on them.
void draw_size(support::Random& random, Scenario& scenario) {
  std::int64_t load = 0;
  do {
    scenario.brokers = random.of({2, 3, 4, 5, 8, 12, 16});
    scenario.rate = random.of({100, 300, 1000});
    scenario.threads = random.percent(25) ? random.of({1, 2, 8}) : 0;
    load = scenario.threads > 0 ? kUsualLoadOfThreads : random.of({5, 10, 20, 30, 45, 60, 75, 90});
  } while (scenario.brokers * scenario.rate * load > 100 * kMaxMessages);
  if (scenario.threads == 0) scenario.load = load;
  scenario.producers =
      scenario.threads > 0 ? random.of({1, 3, 10}) : random.of({1, 3, 10, 50, 300});
}

/// Most users keep the defaults.
void draw_settings(support::Random& random, Scenario& scenario) {
  scenario.queues = random.of({1, 2, 4, 8, 16});
  scenario.round_trip_us = random.of({300, 300, 2000, 10'000, 40'000});
  scenario.spread = random.of({0, 50, 100});
  if (random.percent(30)) scenario.busy_after = random.of({500, 1000, 3000});
  // With few retries, a bad choice shows as a failed send.
  if (random.percent(40)) scenario.retries = random.of({0, 0, 1, 1, 4});
  if (random.percent(25)) scenario.timeout = random.of({1000, 10'000});
}

/// The names of `count` brokers, in the order of their numbers.
std::vector<std::string> draw_brokers(support::Random& random, const Scenario& scenario,
                                      std::int64_t count) {
  std::vector<std::string> names;
  for (std::int64_t b = 0; b < scenario.brokers; ++b)
    if (random.between(1, scenario.brokers - b) <= count - std::ssize(names))
      names.push_back(broker_name(b));
  return names;
}

/// The first topic is on all brokers. Every broker has equally many topics, so that its load is
/// that of the scenario.
void draw_topics(support::Random& random, Scenario& scenario) {
  if (scenario.brokers >= 4 && random.percent(25)) {
    const Topic some{.brokers =
                         draw_brokers(random, scenario, random.between(2, scenario.brokers - 2))};
    Topic others{.queues = random.of({1, 4, 16})};
    for (std::int64_t b = 0; b < scenario.brokers; ++b)
      if (!includes(some.brokers, broker_name(b))) others.brokers.push_back(broker_name(b));
    scenario.topics.insert(scenario.topics.end(), {some, others});
  }
  // Oneway sends come only together with sends that get responses. Without responses, no rule but
  // the oracle could notice a fault.
  if (scenario.threads == 0 && random.percent(10))
    scenario.topics.push_back({.mode = core::Mode::oneway});
}

void draw_times(support::Random& random, Fault& fault) {
  using enum FaultKind;
  fault.from = kWarmUp + random.between(0, 10'000);
  if (fault.kind != refused_messages && random.percent(20)) {
    fault.period = random.between(3000, 12'000);
    fault.lasts = random.between(200, 2000);
  } else if (fault.kind == frozen || fault.kind == client_pause || fault.kind == surge) {
    fault.to = fault.from + random.between(300, 4000);
  } else if (one_in(random, 3)) {
    fault.to = fault.from + random.between(3000, 20'000);
  }
}

void draw_strength(support::Random& random, const Scenario& scenario, Fault& fault) {
  switch (fault.kind) {
    case FaultKind::slow:
      // from 30 to 2400 ms, each doubling as likely as the next
      fault.delay = std::llround(30 * std::pow(80, uniform(random)));
      if (random.percent(50)) fault.one_in = random.of({2, 10, 100});
      break;
    case FaultKind::error:
      fault.code = random.of({core::kSystemError, core::kSystemError, core::kSystemBusy,
                              core::kServiceNotAvailable, core::kMessageIllegal});
      if (fault.code == core::kSystemError) fault.one_in = random.of({1, 2, 10});
      if (fault.code == core::kMessageIllegal) fault.one_in = random.of({1, 1, 2});
      break;
    case FaultKind::refused_messages:
      fault.code = random.of({core::kSystemError, core::kMessageIllegal});
      fault.one_in = random.of({50, 1000});
      break;
    case FaultKind::weak: fault.rate = scenario.rate * random.between(10, 70) / 100; break;
    case FaultKind::surge: fault.load = scenario.load * random.between(150, 300) / 100; break;
    default: break;
  }
}

Fault draw_fault(support::Random& random, const Scenario& scenario) {
  using enum FaultKind;
  Fault fault;
  do {
    fault.kind = random.of({slow, slow, slow, grey, loses_responses, killed, killed, frozen, busy,
                            error, weak, refused_messages, client_pause, surge});
  } while (fault.kind == surge && scenario.threads > 0);
  const bool of_all = affects_producers(fault.kind) ||
                      ((fault.kind == slow || fault.kind == frozen) && random.percent(15));
  if (!of_all)
    fault.brokers = draw_brokers(random, scenario,
                                 random.percent(50) ? 1 : random.between(1, scenario.brokers / 2));
  draw_times(random, fault);
  draw_strength(random, scenario, fault);
  return fault;
}

/// Up to half of the brokers are further away, for the whole time.
Fault draw_zone(support::Random& random, const Scenario& scenario) {
  return {.kind = FaultKind::slow,
          .brokers = draw_brokers(random, scenario, random.between(1, scenario.brokers / 2)),
          .delay = random.of({10, 30, 80, 200})};
}

/// Delays every response, for the whole time, so that no broker is fast.
void slow_down_cluster(support::Random& random, Scenario& scenario) {
  const std::int64_t delay = scenario.timeout * random.of({5, 13, 33, 50}) / 100;
  // Only the first delay that applies to a broker counts, so the others must include this one.
  for (Fault& fault : scenario.faults) {
    if (fault.kind != FaultKind::slow) continue;
    *fault.delay += delay;
    fault.one_in.reset();
  }
  scenario.faults.push_back({.kind = FaultKind::slow, .delay = delay});
}

/// [PR-70] [PR-71] Gives some scenarios the settings of the producer's async sends.
void draw_async_defaults(support::Random& random, Scenario& scenario) {
  const bool is_small = scenario.brokers * scenario.rate * scenario.load <= 100 * kMaxAsyncMessages;
  if (scenario.threads > 0 || !is_small || !random.percent(25)) return;
  scenario.timeout = 30'000;
  scenario.retries = 2;
  scenario.hedging_delay = 1000;
  scenario.retry_until_timeout = true;
}

/// "8 brokers: 2 slow, 1 killed (flapping), surge, all slow from the start".
std::string describe(const Scenario& scenario) {
  std::vector<std::string> parts;
  for (const Fault& fault : scenario.faults) {
    const std::int64_t brokers =
        fault.brokers.empty() ? scenario.brokers : std::ssize(fault.brokers);
    const std::string count = brokers == scenario.brokers ? "all" : std::to_string(brokers);
    const std::string who = affects_producers(fault.kind) ? "" : count + " ";
    const std::string what =
        std::string(sidestep::enum_name(fault.kind)) + (fault.from == 0 ? " from the start" : "");
    const std::string code = fault.code ? " " + std::to_string(*fault.code) : "";
    parts.push_back(who + what + code + (fault.period ? " (flapping)" : ""));
  }
  if (parts.empty()) return "no fault";
  return std::to_string(scenario.brokers) + " brokers: " + support::join(parts, ", ");
}

}  // namespace

Scenario random_scenario(std::uint64_t seed, std::uint64_t number) {
  support::SeededRandom random(seed, ~number);  // the low numbers are the streams of a run
  Scenario scenario{.count_from = kWarmUp, .end = kRandomEnd};
  draw_size(random, scenario);
  draw_settings(random, scenario);
  draw_topics(random, scenario);
  for (int left = random.of({0, 1, 1, 1, 1, 2, 2, 3}); left > 0; --left)
    scenario.faults.push_back(draw_fault(random, scenario));
  if (random.percent(15)) scenario.faults.push_back(draw_zone(random, scenario));
  if (random.percent(20)) slow_down_cluster(random, scenario);
  draw_async_defaults(random, scenario);
  scenario.about = describe(scenario);
  return scenario;
}

}  // namespace sidestep::simulator
