// What one producer does during an outage, and how soon it notices the end. The fleet's averages
// show neither.
#include <gtest/gtest.h>

#include "client/tests/fleet/faults.h"
#include "client/tests/unit/sim_cluster.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::fleet {
namespace {

constexpr Millis kSendGap = 10;

/// How long a restarted broker waits for its first message at most, over outages of 1 to 20 s.
Millis longest_time_unused(Setup setup) {
  Millis longest = 0;
  for (Millis back = kWarmUp + 1000; back < kWarmUp + 20000; back += 1900) {
    Scenario restart;
    restart.setup = setup;
    restart.setup.end = back + 15000;
    restart.events = {{"a", &Broker::stop}, {"a", &Broker::start, back}};
    Millis first_use = restart.setup.end;
    for (const SendRecord& send : run(restart, {}, core::strict::Mode::async, /*seed=*/1)) {
      if (send.start >= back && send.broker == "a") first_use = std::min(first_use, send.start);
    }
    longest = std::max(longest, first_use - back);
  }
  return longest;
}

// [ST-9] An isolation should not withhold capacity that the cluster needs.
TEST(FleetRestart, ABrokerIsAvailableAgainSoonerIfTheOthersAreLoaded) {
  EXPECT_LE(longest_time_unused({.producers = 1, .rate = 1000, .load = 0.01}), 11000);
  EXPECT_LE(longest_time_unused({.producers = 1, .rate = 50, .load = 0.7}), 1000);
}

/// The parameter is the number of brokers.
class Outage : public testing::TestWithParam<std::size_t> {
 protected:
  Outage() {
    sim.start();
    sim.warm_up();
  }

  /// [ST-30] [ST-32] While all brokers have the fault, async sends make few requests. Once one
  /// broker has restarted, they are all stored within a second.
  void expect_quiet_wait(const Action& fault) {
    constexpr int kSends = 100;
    constexpr std::uint64_t kSeconds = 15;
    for (const auto& broker : sim.brokers) fault(*broker);
    sim.environment.run_for(100);  // the producer notices any connection that has closed
    const auto results = sim.stream(kSends, kSendGap);
    sim.environment.run_for(4000);

    const std::uint64_t attempts = sim.attempts();
    const std::uint64_t queries = sim.name_server.requests();
    sim.environment.run_for(1000 * kSeconds);
    EXPECT_LE(sim.attempts() - attempts, 3 * kSeconds * kSends);
    EXPECT_LE(sim.name_server.requests() - queries, kSeconds + 1);

    sim.broker(0).stop();
    sim.broker(0).start();
    heal(sim.broker(0));
    sim.environment.run_for(1000);
    EXPECT_EQ(test::count_stored(*results), kSends);
  }

  test::SimCluster sim{GetParam(), /*queues=*/8};
};

TEST_P(Outage, AllAreBusy) { expect_quiet_wait(reject(core::kSystemBusy)); }
TEST_P(Outage, AllAreUnavailable) { expect_quiet_wait(reject(core::kServiceNotAvailable)); }
TEST_P(Outage, AllAreDown) { expect_quiet_wait(&Broker::stop); }
TEST_P(Outage, AllHang) { expect_quiet_wait(hang); }

// [ST-31] The name server is slower than the back-offs, so the sends must wait for it.
TEST_P(Outage, MostQueuesAreDeleted) {
  constexpr int kSends = 500;
  constexpr int kQueuesLeft = 2;
  sim.environment.run_for(5000);
  sim.publish("T", kQueuesLeft);
  sim.name_server.react(test::always({.delay = 400}));
  for (const auto& broker : sim.brokers) {
    broker->react([](const protocol::Command& request) {
      const bool is_gone = test_cluster::is_send(request) &&
                           test_cluster::read_send_request(request)->queue_id >= kQueuesLeft;
      return is_gone ? test::refusal(core::kSystemError, "request queueId[2] is illegal")
                     : Reaction{};
    });
  }
  const auto results = sim.stream(kSends, kSendGap);
  sim.environment.run_for(31000);
  EXPECT_EQ(test::count_stored(*results), kSends);
}

INSTANTIATE_TEST_SUITE_P(Fleet, Outage, testing::Values(1, 3, 8),
                         testing::PrintToStringParamName());

}  // namespace
}  // namespace sidestep::fleet
