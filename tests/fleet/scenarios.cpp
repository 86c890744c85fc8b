#include "tests/fleet/fleet.h"
#include "tests/producer/reactions.h"

namespace sidestep::fleet {
namespace {

using test_cluster::Broker;
using test_cluster::Reaction;

Action slow(Millis delay) {
  return [=](Broker& broker) { broker.slow_down(delay); };
}
Action stall(Millis duration) {
  return [=](Broker& broker) { broker.stall(duration); };
}
Action reject(std::int32_t code) {
  return [=](Broker& broker) { broker.react(test::on_sends(test::refusal(code))); };
}
void hang(Broker& broker) { broker.react(test::on_sends({.kind = Reaction::Kind::silence})); }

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

}  // namespace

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
     .blocking_limits = {0.2, 0.4, 430},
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
     // Most blocking sends fail, a known loss in docs/rule.md. Only their duplicates have a limit.
     .blocking_limits = {100, 31, 3000},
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
     .description = "the nearer half of the brokers deny permission",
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
     .blocking_limits = {25, 2.7, 770},
     .async_limits = {0.1, 26, 800}},
};

}  // namespace sidestep::fleet
