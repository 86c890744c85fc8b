#include "client/tests/fleet/faults.h"

namespace sidestep::fleet {
namespace {

constexpr Setup kLightLoad{.producers = 2, .load = 0.1};
constexpr Setup kRareSends{.brokers = 6, .producers = 30, .load = 0.005, .end = 200000};

Action capacity(double messages_per_second) {
  return [=](Broker& broker) { broker.limit(messages_per_second); };
}

}  // namespace

// The limits are {failed %, duplicates %, mean latency in ms}, chosen as in scenarios.cpp.
const std::vector<Scenario> kRareScenarios = {
    {.name = "long_outage_one_recovers",
     .description = "all brokers hang, and the oldest sends have timed out when one recovers",
     .setup = {.producers = 1, .load = 0.05, .end = 90000},
     .events = {{"abc", hang}, {"c", heal, 50000}},
     .blocking_limits = {66, 0.1, 2000},
     .async_limits = {30, 0.1, 14000}},
    {.name = "fast_full_and_slow_idle",
     .description = "the fast broker lacks capacity, and the other is 2 s late",
     .setup = {.brokers = 2, .producers = 2, .load = 0.3},
     .events = {{"a", capacity(20), 0}, {"b", slow(2000), 0}},
     .blocking_limits = {0.1, 0.1, 1900},
     .async_limits = {0.1, 0.1, 1900}},
    {.name = "two_give_code_1",
     .description = "two brokers fail quickly, and the third is slow",
     .setup = kLightLoad,
     .events = {{"ab", reject(core::kSystemError)}, {"c", slow(300), 0}},
     .blocking_limits = {0.1, 0.1, 390},
     .async_limits = {0.1, 0.1, 390}},
    {.name = "half_give_code_1_rare",
     .description = "half of the brokers respond with a system error to rare sends",
     .setup = kRareSends,
     .events = {{"abd", reject(core::kSystemError)}},
     .blocking_limits = {1.6, 0.1, 60},
     .async_limits = {1.6, 0.1, 490}},
    {.name = "half_deny_rare",
     .description = "half of the brokers deny permission to rare sends",
     .setup = kRareSends,
     .events = {{"abd", reject(core::kNoPermission)}},
     .blocking_limits = {1.6, 0.1, 60},
     .async_limits = {1.6, 0.1, 490}},
    {.name = "half_hang_rare",
     .description = "half of the brokers hang, and sends are rare",
     .setup = kRareSends,
     .events = {{"abd", hang}},
     .blocking_limits = {2.2, 0.1, 500},
     .async_limits = {0.9, 0.1, 780}},
    {.name = "two_deny_one_busy",
     .description = "two brokers deny permission, and the third lacks capacity",
     .setup = kLightLoad,
     .events = {{"ab", reject(core::kNoPermission)}, {"c", capacity(25)}},
     .blocking_limits = {26, 0.1, 940},
     .async_limits = {0, 0.1, 4500}},
    {.name = "rolling_restart",
     .description = "the brokers restart one after the other",
     .setup = {.producers = 5, .rate = 30, .load = 0.6},
     .events = {{"a", &Broker::stop},
                {"a", &Broker::start, 14000},
                {"b", &Broker::stop, 16000},
                {"b", &Broker::start, 20000},
                {"c", &Broker::stop, 22000},
                {"c", &Broker::start, 26000}},
     .blocking_limits = {0.3, 0.1, 110},
     .async_limits = {0.1, 0.1, 110}},
    {.name = "one_of_8_recovers",
     .description = "eight brokers stop, and one is back after 3 s",
     .setup = {.brokers = 8, .producers = 30, .load = 0.02, .end = 16000},
     .events = {{"abcdefgh", &Broker::stop}, {"e", &Broker::start, 13000}},
     .blocking_limits = {12, 0.1, 1800},
     .async_limits = {0.1, 0.1, 1900}},
    {.name = "all_go_away",
     .description = "each broker asks for a new connection four times",
     .setup = kLightLoad,
     .events = {{"abc", reject(core::kGoAway, /*count=*/4)}},
     .blocking_limits = {0.1, 0.1, 2},
     .async_limits = {0.1, 0.1, 2}},
    {.name = "restart_at_high_load",
     .description = "one broker restarts, at 90 % load",
     .setup = {.producers = 5, .load = 0.9, .end = 25000},
     .events = {{"a", &Broker::stop}, {"a", &Broker::start, 11000}},
     .blocking_limits = {1.1, 0.1, 130},
     .async_limits = {0.1, 0.1, 150}},
};

}  // namespace sidestep::fleet
