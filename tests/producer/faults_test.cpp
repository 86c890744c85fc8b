// Fault that users of RocketMQ have reported: slow, refusing and unresponsive brokers, a slow link,
// a pause of the client.
#include <gtest/gtest.h>

#include <algorithm>

#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

using producer::SendResult;
using test_cluster::Reaction;
using Results = std::vector<SendResult>;

/// The broker reacts like this to messages, and serves other requests at once.
void on_messages(test_cluster::Broker& broker, const Reaction& reaction) {
  broker.react([reaction](const protocol::Command& request) {
    return test_cluster::is_send(request) ? reaction : Reaction{};
  });
}

/// Starts an async send every `gap` ms. Returns the results in the order of the sends.
Results send_at_intervals(SimCluster& sim, std::size_t count, Millis gap,
                          const producer::SendOptions& options = {},
                          const std::string& body = "x") {
  Results results(count);
  for (SendResult& result : results) {
    sim.producer->async_send(
        {.topic = "T", .body = body}, options,
        [&result](error_code, SendResult ended) { result = std::move(ended); });
    sim.environment.run_for(gap);
  }
  EXPECT_TRUE(sim.environment.run_until(sim.environment.now() + 60000,
                                        [&sim] { return sim.producer->pending() == 0; }));
  return results;
}

auto failures(const Results& results) {
  return std::ssize(results) - std::ranges::count_if(results, &SendResult::ok);
}

/// The messages that the brokers have, once all requests have arrived.
std::size_t copies(SimCluster& sim) {
  sim.environment.run_for(10000);
  std::size_t all = 0;
  for (const auto& broker : sim.brokers) all += broker->count();
  return all;
}

// [ST-23] [PR-7]
TEST(Faults, ASlowClusterStoresEachMessageOnce) {
  for (const auto& [brokers, delay, timeout] :
       {std::tuple(3U, 1200, 3000), {3U, 2200, 3000}, {1U, 1200, 3000}, {3U, 40, 100}}) {
    WatchedCluster fixture({.async_timeout = milliseconds(timeout)}, 4, brokers);
    for (const auto& broker : fixture.sim.brokers) on_messages(*broker, {.delay = delay});
    EXPECT_EQ(failures(send_at_intervals(fixture.sim, 20, 500)), 0) << delay;
    EXPECT_EQ(copies(fixture.sim), 20U) << delay;
    EXPECT_EQ(fixture.connects.size(), 1 + brokers) << "no connection is replaced";
  }
}

// [ST-23]
TEST(Faults, ASlowClusterUnderLoadFailsNoSend) {
  SimCluster sim(3, 4);
  for (const auto& broker : sim.brokers) {
    // stores 50 messages per second
    broker->react([&sim, idle_at = Millis{0}](const protocol::Command& request) mutable {
      if (!test_cluster::is_send(request)) return Reaction{};
      if (idle_at - sim.environment.now() > 200) return test_cluster::busy();
      idle_at = std::max(idle_at, sim.environment.now()) + 20;
      return Reaction{.delay = 1200};
    });
  }
  sim.start();
  EXPECT_EQ(failures(send_at_intervals(sim, 1350, 11)), 0);
  EXPECT_EQ(copies(sim), 1350U);
}

// [ST-22] [PR-28]
TEST(Faults, NoSecondCopyStartsWhileBytesLeaveOverASlowLink) {
  for (const std::size_t at_once : {1U, 3U}) {
    SimCluster sim;
    sim.start({.compress_above = 100000});
    sim.warm_up();
    sim.environment.set_link_rate(20);
    const Results results =
        send_at_intervals(sim, at_once, 0, {}, std::string(at_once == 1 ? 30000 : 24000, 'x'));
    EXPECT_EQ(failures(results), 0);
    EXPECT_GE(results.back().time.total, 1500ms);
    EXPECT_EQ(results.back().attempts.size(), 1U)
        << "also if the request waits for the bytes of an earlier one";
    EXPECT_EQ(copies(sim), 2 + at_once);
  }
}

// [ST-22] [PR-28]
TEST(Faults, ARequestWhoseBytesAreStuckIsSentToAnotherBroker) {
  WatchedCluster fixture;
  fixture.sim.warm_up();
  fixture.faults = [first = true](IoStep step, std::size_t, const Address&) mutable {
    return step == IoStep::write && std::exchange(first, false) ? IoFault{IoFault::Kind::silence}
                                                                : IoFault{};
  };
  const SendResult result = fixture.send();
  EXPECT_TRUE(result.ok());
  EXPECT_LE(result.time.total, 1100ms);
}

// [ST-4] [ST-14]
TEST(Faults, BrokersThatRefuseEverythingAreIsolated) {
  for (const std::int32_t code : {kServiceNotAvailable, kSystemError}) {
    SimCluster sim(6, 4);
    for (std::size_t i = 0; i < 3; ++i)
      on_messages(sim.broker(i), {.kind = Reaction::Kind::refuse, .code = code});
    sim.start();
    EXPECT_EQ(failures(send_at_intervals(sim, 600, 20)), 0) << code;
    EXPECT_EQ(sim.isolated(), "abc") << code;
    EXPECT_LE(sim.attempts(), 615U) << code;
  }
}

// [ST-4] [ST-25]
TEST(Faults, OneBadMessageIsolatesNobody) {
  WatchedCluster fixture;
  fixture.sim.warm_up();
  for (const auto& broker : fixture.sim.brokers)
    on_messages(*broker, {.kind = Reaction::Kind::refuse, .code = kSystemError});
  EXPECT_EQ(fixture.send().attempts.size(), 3U);
  EXPECT_TRUE(fixture.fault_table.avoided().empty());
}

// [ST-4]
TEST(Faults, ABrokerWithAReplicaIsPreferred) {
  for (const bool retry_not_ok : {false, true}) {
    SimCluster sim(2, 4);
    on_messages(sim.broker(0), {.status = protocol::ResponseCode::slave_not_available});
    sim.start({.retry_not_ok = retry_not_ok});
    EXPECT_EQ(failures(send_at_intervals(sim, 200, 10)), 0);
    EXPECT_EQ(sim.broker(0).count(), 2U)
        << "the second unsafe response isolates the broker for 4.5 s";
  }
}

// [ST-30]
TEST(Faults, SilenceAsksForTheNewMaster) {
  for (const producer::SendOptions& options :
       {producer::SendOptions{}, producer::SendOptions{.selector = producer::by_key("k")}}) {
    SimCluster sim(1, 4);
    test_cluster::Broker master(sim.environment, "a", {"other-host", 10911});
    const Millis began = sim.environment.now();
    sim.environment.at(began + 2000, [&] { sim.broker(0).freeze(true); });
    sim.environment.at(began + 3900, [&] {
      sim.name_server.set_route("T", test_cluster::make_route({{"a", master.address()}}, 4));
    });
    sim.start();
    const Results results = send_at_intervals(sim, 30, 500, options);
    EXPECT_EQ(failures({results.begin() + 10, results.end()}), 0) << "from 5 s on";
  }
}

// [ST-11] [ST-23]
TEST(Faults, TheFirstSendLeavesAZoneThatIsLost) {
  for (std::int32_t cursor = 0; cursor < 24; ++cursor) {
    SimCluster sim(6, 4);
    sim.environment.inject([](IoStep step, std::size_t, const Address& peer) {
      return step == IoStep::connect && peer.host <= "host-c" ? IoFault{IoFault::Kind::silence}
                                                              : IoFault{};
    });
    sim.start();
    sim.environment.set_random_numbers({cursor});
    EXPECT_TRUE(sim.send().ok()) << cursor;
  }
}

// [ST-26]
TEST(Faults, APauseOfTheClientIsNotHeldAgainstABroker) {
  for (const Millis pause : {1500, 6000}) {
    WatchedCluster fixture;
    fixture.sim.environment.set_latency(1);
    fixture.sim.warm_up();
    for (int i = 0; i < 2; ++i)
      fixture.sim.producer->async_send({.topic = "T", .body = "x"}, {.queue = {"a", 0}},
                                       [](error_code, const SendResult&) {});
    fixture.sim.environment.run_for(1);
    fixture.sim.environment.pause(pause);
    fixture.sim.environment.run_for(10);
    const Results results = send_at_intervals(fixture.sim, 10, 100);
    EXPECT_EQ(
        std::ranges::count_if(
            results, [](const SendResult& result) { return result.queue.broker_name == "a"; }),
        5)
        << pause;
    EXPECT_EQ(copies(fixture.sim), 14U);
  }
}

// [ST-25]
TEST(Faults, OnewaySendsAreNoSilence) {
  WatchedCluster fixture;
  for (int i = 0; i < 20; ++i) {
    fixture.sim.producer->async_send_oneway({.topic = "T", .body = "x"}, {},
                                            [](error_code, const SendResult&) {});
    fixture.sim.environment.run_for(500);
  }
  EXPECT_FALSE(fixture.fault_table.knows("a") || fixture.fault_table.knows("b"));
  EXPECT_EQ(fixture.broker(0).count(), 10U);
}

// [ST-8]
TEST(Faults, TheToleranceSaysWhichBrokerIsSlow) {
  for (const Millis tolerance : {50, 300}) {
    WatchedCluster fixture({.rule = producer::StrictRule{milliseconds(tolerance)}});
    on_messages(fixture.broker(0), {.delay = 300});
    send_at_intervals(fixture.sim, 20, 100);
    EXPECT_EQ(fixture.broker(0).count() == 10, tolerance == 300);
  }
}

}  // namespace
}  // namespace sidestep::test
