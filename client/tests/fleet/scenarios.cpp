#include <cmath>

#include "client/tests/fleet/faults.h"
#include "sidestep/support/random.h"

namespace sidestep::fleet {
namespace {

Action stall(Millis duration) {
  return [=](Broker& broker) { broker.stall(duration); };
}

Action lose_one_response_in(int period) {
  return [=](Broker& broker) {
    broker.react([&broker, period, count = 0](const protocol::Command& request) mutable {
      Reaction reaction = broker.default_reaction(request);
      if (test_cluster::is_send(request) && ++count % period == 0)
        reaction.damage = [](std::string& frame) { frame.clear(); };
      return reaction;
    });
  };
}

/// Each order of magnitude between the two bounds is equally likely.
Millis log_uniform(support::Random& random, double low, double high) {
  return std::llround(low * std::pow(high / low, static_cast<double>(random.below(1001)) / 1000));
}

struct Fault {
  std::string description;
  Action begin, end;
};

Fault random_fault(support::Random& random, const Setup& setup, Millis duration) {
  const auto limit = [&](double share) -> Action {
    return [=](Broker& broker) { broker.limit(share * setup.rate, setup.busy_after); };
  };
  const auto freeze = [](bool on) -> Action { return [=](Broker& broker) { broker.freeze(on); }; };
  const Millis delay = log_uniform(random, 50, 2500), percent = log_uniform(random, 10, 70);
  const auto period = static_cast<int>(log_uniform(random, 2, 100));
  const std::int32_t code = random.of(
      {core::kSystemBusy, core::kServiceNotAvailable, core::kSystemError, core::kNoPermission});
  return random.of<Fault>(
      {{"pause", stall(duration), [](Broker&) {}},
       {"freeze", freeze(true), freeze(false)},
       {"restart", &Broker::stop, &Broker::start},
       {"hang", hang, heal},
       {std::to_string(delay) + " ms late", slow(delay), slow(0)},
       {std::to_string(percent) + " % capacity", limit(static_cast<double>(percent) / 100),
        limit(1)},
       {"lose one response in " + std::to_string(period), lose_one_response_in(period), heal},
       {"code " + std::to_string(code), reject(code), heal}});
}

/// Adds a fault of one broker, of some, or of all.
void add_random_fault(support::Random& random, Scenario& scenario) {
  const std::size_t brokers = scenario.setup.brokers, first = random.below(brokers);
  const std::size_t count = random.of<std::size_t>({1, 1 + random.below(brokers), brokers});
  const Millis start = kWarmUp + random.between(0, 5000);
  const Millis duration = log_uniform(random, 1000, 18000);
  const Fault fault = random_fault(random, scenario.setup, duration);
  std::string names;
  for (std::size_t i = 0; i < count; ++i) {
    const std::string name(1, static_cast<char>('a' + (first + i) % brokers));
    // The brokers are hit up to 3 s apart, so that some recover before the others.
    const Millis at = start + random.between(0, 3000);
    scenario.events.push_back({name, fault.begin, at});
    scenario.events.push_back({name, fault.end, at + duration});
    names += name;
  }
  scenario.description +=
      "; " + names + " for " + std::to_string(duration) + " ms: " + fault.description;
}

}  // namespace

Scenario random_scenario(std::uint32_t seed) {
  support::SeededRandom random(seed, 0);
  Scenario scenario;
  Setup& setup = scenario.setup;
  const std::size_t load = 10 + random.below(86);
  setup.brokers = 1 + random.below(8);
  setup.producers = static_cast<std::size_t>(log_uniform(random, 1, 100));
  setup.load = static_cast<double>(load) / 100;
  setup.busy_after = random.of<Millis>({200, 1000, 5000, 1000000});
  // At most 200 sends a second keep a run cheap.
  setup.rate = std::min(static_cast<double>(log_uniform(random, 10, 200)),
                        std::floor(200 / setup.load / static_cast<double>(setup.brokers)));
  setup.end = 100000;
  scenario.description = std::to_string(setup.producers) + " producers, " +
                         std::to_string(setup.brokers) + " brokers at " + std::to_string(load) +
                         " % load, busy after " + std::to_string(setup.busy_after) + " ms";
  for (int faults = random.of({1, 1, 2, 3}); faults > 0; --faults)
    add_random_fault(random, scenario);
  return scenario;
}

// The limits are {failed %, duplicates %, mean latency in ms}. Each is about a quarter above the
// worst result of the seeds 1 to 10, and at least 0.1.
const std::vector<Scenario> kScenarios = {
    {.name = "healthy",
     .description = "no fault, at 90 % load",
     .setup = {.brokers = 6, .producers = 3, .rate = 20, .load = 0.9},
     .blocking_limits = {0.5, 0.1, 180},
     .async_limits = {0.1, 0.1, 200}},
    {.name = "one_slow",
     .description = "one broker is 600 ms late for 20 s",
     .setup = {.producers = 1, .load = 0.4, .end = 60000},
     .events = {{"a", slow(600)}, {"a", slow(0), 30000}},
     .blocking_limits = {0.1, 0.1, 16},
     .async_limits = {0.1, 0.1, 16}},
    {.name = "all_slow",
     .description = "all brokers are 1.1 s late",
     .setup = {.load = 0.4},
     .events = {{"abc", slow(1100)}},
     .blocking_limits = {0.1, 0.4, 1400},
     .async_limits = {0.1, 0.4, 1400}},
    {.name = "half_slow",
     .description = "half of the brokers are 700 ms late, at 90 % load",
     .setup = {.brokers = 8, .producers = 4, .rate = 20, .load = 0.9},
     .events = {{"efgh", slow(700)}},
     .blocking_limits = {0.9, 0.1, 650},
     .async_limits = {0.1, 0.1, 660}},
    {.name = "one_hung",
     .description = "one broker hangs",
     .setup = {.load = 0.4},
     .events = {{"a", hang}},
     .blocking_limits = {0.1, 0.1, 35},
     .async_limits = {0.1, 0.1, 35}},
    {.name = "rare_sends",
     .description = "one broker hangs, and each producer sends every 11 s",
     .setup = {.brokers = 6, .producers = 100, .rate = 500, .load = 0.003, .end = 400000},
     .events = {{"a", hang}},
     .blocking_limits = {0.1, 0.1, 140},
     .async_limits = {0.1, 0.1, 180}},
    {.name = "one_pauses",
     .description = "one broker pauses for 5 s, at 80 % load",
     .setup = {.load = 0.8, .busy_after = 2000},
     .events = {{"a", stall(5000)}},
     .blocking_limits = {0.2, 0.5, 430},
     .async_limits = {0.1, 0.2, 430}},
    {.name = "all_pause",
     .description = "all brokers pause for 2 s, at 80 % load",
     .setup =
         {.brokers = 6, .producers = 60, .rate = 10, .load = 0.8, .busy_after = 5000, .end = 75000},
     .events = {{"abcdef", stall(2000), 20000}},
     .blocking_limits = {4, 5.7, 910},
     .async_limits = {0.1, 3, 670}},
    {.name = "backlog",
     .description = "all brokers pause for 5 to 11 s, and shed no load",
     .setup = {.producers = 1, .rate = 50, .load = 0.8, .busy_after = 1000000, .end = 200000},
     .events = {{"a", stall(5000)}, {"b", stall(8000)}, {"c", stall(11000)}},
     .blocking_limits = {18, 1, 850},
     .async_limits = {0.1, 1.1, 1600}},
    {.name = "all_restart",
     .description = "all brokers restart, and are back after 0.5 to 1.5 s",
     .setup = {.load = 0.8},
     .events = {{"abc", &Broker::stop},
                {"a", &Broker::start, 10500},
                {"bc", &Broker::start, 11500}},
     .blocking_limits = {3.2, 0.1, 180},
     .async_limits = {0.1, 0.1, 250}},
    {.name = "one_rejects",
     .description = "one broker rejects every message as illegal",
     .setup = {.brokers = 4, .producers = 2, .rate = 500, .load = 0.1},
     .events = {{"cd", slow(80), 0}, {"a", reject(core::kMessageIllegal)}},
     .blocking_limits = {1, 0.1, 45},
     .async_limits = {1, 0.1, 300}},
    {.name = "no_permission",
     .description = "the faster half of the brokers deny permission",
     .setup = {.brokers = 6, .producers = 2, .load = 0.2},
     .events = {{"def", slow(60), 0}, {"abc", reject(core::kNoPermission), 0}},
     .blocking_limits = {0.1, 0.1, 90},
     .async_limits = {0.1, 0.1, 90}},
    {.name = "lost_responses",
     .description = "all brokers lose one response in 100",
     .setup = {.producers = 2, .load = 0.8},
     .events = {{"abc", lose_one_response_in(100)}},
     .blocking_limits = {0.1, 1.3, 38},
     .async_limits = {0.1, 1.3, 38}},
    {.name = "fast_but_lossy",
     .description = "one broker loses one response in 5, and the other is 1 s late",
     .setup = {.brokers = 2, .producers = 2, .load = 0.3},
     .events = {{"a", lose_one_response_in(5)}, {"b", slow(1000)}},
     .blocking_limits = {0.1, 26, 540},
     .async_limits = {0.1, 26, 800}},
};

}  // namespace sidestep::fleet
