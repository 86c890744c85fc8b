// How much memory sends need, and what happens if there is none. Replaces operator new of the whole
// program.
#include <gtest/gtest.h>
#include <malloc.h>

#include <atomic>
#include <new>

#include "test_cluster/cluster.h"
#include "tests/core/operator_new.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

constexpr std::int32_t kQueues = 20000;
constexpr std::size_t kListBytes = kQueues * sizeof(MessageQueue);  ///< bytes

/// Begins 200 sends at once, and expects that all succeed. Returns the bytes that were allocated
/// meanwhile.
std::size_t cost_of_burst(SimCluster& sim, const producer::SendOptions& options) {
  const std::size_t before = allocated;
  for (int i = 0; i < 200; ++i)
    sim.producer->async_send(
        {.topic = "T", .body = "x"}, options,
        [](error_code, const SendResult& result) { EXPECT_TRUE(result.ok()); });
  sim.environment.run_for(4000);
  return allocated - before;
}

/// The broker is busy for the first attempts of a burst, so that all sends wait for a fresh route.
void refuse_a_burst(test_cluster::Broker& broker) {
  broker.react([requests = 0](const protocol::Command&) mutable {
    return ++requests <= 200 ? test_cluster::busy() : Reaction{};
  });
}

// [PR-49]
TEST(Memory, SelectorsShareOneQueueList) {
  SimCluster sim{1, kQueues};
  sim.start();
  EXPECT_LT(cost_of_burst(
                sim, {.selector = [](std::span<const MessageQueue>) { return std::size_t{0}; }}),
            100 * kListBytes);
}

// [PR-49]
TEST(Memory, SendsThatWaitForAFreshRouteShareOneQueueList) {
  SimCluster sim{1, kQueues};
  sim.environment.set_latency(10);
  sim.start();
  refuse_a_burst(sim.broker(0));
  EXPECT_LT(cost_of_burst(sim, {}), 100 * kListBytes);
  EXPECT_GT(sim.name_server.requests(), 1U);
}

// [PR-49]
TEST(Memory, SendsThatWaitForAFreshRouteDoNotCopyIt) {
  SimCluster sim{1, 1};
  RouteData route = sim.route_on({0});
  for (int i = 0; i < 2000; ++i)
    route.broker_datas->push_back(
        {.broker_name = std::to_string(i), .broker_addrs = {{{1, "slave:1"}}}});
  sim.name_server.set_route("T", route);
  sim.environment.set_latency(10);
  sim.start();
  const std::size_t with_route_query = cost_of_burst(sim, {});
  refuse_a_burst(sim.broker(0));
  EXPECT_LT(cost_of_burst(sim, {}), 3 * with_route_query);
  EXPECT_GT(sim.name_server.requests(), 1U);
}

// [PR-49]
TEST(Memory, SendsThatWaitForAFreshRouteDoNotEachRefuseIt) {
  SimCluster sim{2, 1};
  sim.name_server.set_route("T", sim.route_on({0}));
  sim.environment.set_latency(10);
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  sim.publish("T", 2 * kQueues);  // too many for two brokers
  refuse_a_burst(sim.broker(0));
  EXPECT_LT(cost_of_burst(sim, {}), 100 * kListBytes);
  EXPECT_GT(sim.name_server.requests(), 1U);
}

// [PR-52]
TEST(Memory, TheNamesOfBrokersThatNeverExistedAreFreed) {
  SimCluster sim{1, 1};
  sim.start();
  auto used_after_sends = [&sim, number = 0]() mutable {
    for (int i = 0; i < 1000; ++i)
      EXPECT_FALSE(sim.send({.topic = "T", .body = "x"},
                            {.queue = {{std::to_string(++number) + std::string(200, 'n'), 0}}})
                       .ok());
    sim.environment.run_for(60000);
    return mallinfo2().uordblks;
  };
  const std::size_t before = used_after_sends();
  EXPECT_LT(used_after_sends(), before + 100000) << "the names alone have 200,000 bytes";
}

// [PR-54]
TEST(Memory, TheMembersOfABatchDoNotCopyALongRemark) {
  SimCluster sim(1);
  sim.broker(0).react(always(refusal(kSystemError, std::string(100000, 'x'))));
  sim.start({.linger = 5ms});
  const std::size_t before = mallinfo2().uordblks;
  std::size_t at_first_callback = 0;
  sim.producer->async_send({.topic = "T", .body = "x"},
                           [&](auto...) { at_first_callback = mallinfo2().uordblks; });
  sim.stream(499, 0);
  sim.environment.run_for(30000);
  EXPECT_GT(at_first_callback, before);
  EXPECT_LT(at_first_callback, before + 10000000) << "500 remarks have 50 MB";
}

/// A producer that has sent one message over real sockets.
struct RunningProducer {
  std::atomic<int> outcomes = 0;
  test_cluster::Cluster servers{1};
  producer::Producer producer{{.name_servers = servers.name_servers(), .timeout = 10s}};

  /// `failing`: the number of the allocation that will fail on the producer's thread.
  explicit RunningProducer(int failing = 0) {
    servers.with([](test_cluster::Cluster& cluster) { cluster.publish("T", 1); });
    producer.start();
    producer.async_send({.topic = "T", .body = "x"}, {},
                        [failing](error_code, const SendResult&) { fails_in = failing; });
    while (producer.pending() > 0) std::this_thread::yield();
  }
  ~RunningProducer() { producer.shutdown(0ms); }
  void send() {
    producer.async_send({.topic = "T", .body = "x"}, {}, [this](error_code, const SendResult&) {
      fails_in = 0;
      ++outcomes;
    });
  }
};

// [PR-53]
TEST(Memory, ACallerWithoutMemoryLeavesNoSendPending) {
  RunningProducer running;
  int failing = 0;
  while (running.outcomes == 0) {
    try {
      fails_in = ++failing;
      running.send();
    } catch (const std::bad_alloc&) {
    }
    fails_in = 0;
    ASSERT_TRUE(running.producer.flush(20s)) << "allocation " << failing;
  }
  EXPECT_GT(failing, 2);
}

// [PR-53]
TEST(MemoryDeathTest, ALackOfMemoryOnTheProducersThreadEndsTheProcess) {
  const auto send_without_memory = [] {
    RunningProducer running(1);
    running.send();
    std::ignore = running.producer.flush(20s);
  };
  EXPECT_DEATH(send_without_memory(), "bad_alloc");
}

}  // namespace
}  // namespace sidestep::test
