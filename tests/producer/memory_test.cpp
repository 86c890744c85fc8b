// How much memory sends need, and what happens if there is none. Replaces operator new of the whole
// program.
#include <gtest/gtest.h>
#include <malloc.h>

#include <atomic>
#include <cstdlib>
#include <new>

#include "producer/io/host_resolver.h"
#include "test_cluster/cluster.h"
#include "tests/producer/sim_cluster.h"

namespace {

thread_local std::size_t allocated = 0;  ///< in bytes
thread_local int fails_in = 0;  ///< 1: the next allocation of this thread fails; 0: none does
std::atomic<bool> is_exhausted = false;  ///< all allocations of all threads fail

}  // namespace

[[gnu::noinline]] void* operator new(std::size_t bytes) {
  allocated += bytes;
  void* const memory =
      is_exhausted || (fails_in > 0 && --fails_in == 0) ? nullptr : std::malloc(bytes);
  return memory != nullptr ? memory : throw std::bad_alloc();
}
[[gnu::noinline]] void operator delete(void* memory) noexcept { std::free(memory); }
[[gnu::noinline]] void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }

namespace sidestep::test {
namespace {

using producer::SendResult;

constexpr std::int32_t kQueues = 20000;
constexpr std::size_t kListBytes = kQueues * sizeof(core::QueueName);  ///< bytes

/// Begins 200 sends at once, and expects that all succeed. Returns the bytes that were allocated
/// meanwhile.
std::size_t cost_of_burst(SimCluster& sim, const producer::SendOptions& options) {
  const std::size_t before = allocated;
  for (int i = 0; i < 200; ++i)
    sim.producer->async_send({.topic = "T", .body = "x"}, options,
                             [](const SendResult& result) { EXPECT_TRUE(result.ok()); });
  sim.environment.run_for(4000);
  return allocated - before;
}

/// The broker is busy for the first attempts of a burst, so that all sends wait for a fresh route.
void refuse_a_burst(test_cluster::Broker& broker) {
  broker.react([requests = 0](const protocol::Command&) mutable {
    return ++requests <= 200 ? test_cluster::busy() : test_cluster::Reaction{};
  });
}

// [PR-49]
TEST(Memory, SelectorsShareOneQueueList) {
  SimCluster sim{1, kQueues};
  sim.start();
  EXPECT_LT(cost_of_burst(
                sim, {.selector = [](std::span<const core::QueueName>) { return std::size_t{0}; }}),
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
  core::RouteData route = sim.route_on({0});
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

/// A producer that has sent one message over real sockets.
struct RunningProducer {
  std::atomic<int> outcomes = 0;
  test_cluster::Cluster servers{1};
  producer::Producer producer{{.name_servers = servers.name_servers(), .timeout = 10000}};

  /// `failing`: the number of the allocation that will fail on the producer's thread.
  explicit RunningProducer(int failing = 0) {
    servers.with([](test_cluster::Cluster& cluster) { cluster.publish("T", 1); });
    producer.start();
    producer.async_send({.topic = "T", .body = "x"}, {},
                        [failing](const SendResult&) { fails_in = failing; });
    while (producer.pending() > 0) std::this_thread::yield();
  }
  ~RunningProducer() { producer.shutdown(0); }
  void send() {
    producer.async_send({.topic = "T", .body = "x"}, {}, [this](const SendResult&) {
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
    ASSERT_TRUE(running.producer.flush(20000)) << "allocation " << failing;
  }
  EXPECT_GT(failing, 2);
}

// [PR-53]
TEST(Memory, ASendEndsWhicheverAllocationOfTheProducerFails) {
  std::size_t lost = 0;
  for (int failing = 1; failing <= 150; ++failing) {
    RunningProducer running(failing);
    running.send();
    ASSERT_TRUE(running.producer.flush(20000)) << "allocation " << failing;
    EXPECT_EQ(running.outcomes, 1);
    lost += running.producer.counters().failed[producer::SendErrorKind::out_of_memory];
  }
  EXPECT_GT(lost, 0U);
}

// [PR-53]
TEST(Memory, TheDestructorReturnsWithoutMemory) {
  std::optional<producer::Producer> producer(
      std::in_place,
      producer::Settings{
          .name_servers = "127.0.0.1:1", .rule = "5.5.0", .detector = true, .detect = 10});
  producer->start();
  is_exhausted = true;
  producer.reset();  // the detector's timer makes the producer's thread run out of memory, too
  is_exhausted = false;
}

// [PR-53]
TEST(Memory, ADestructorWithoutMemoryStillWaitsForASelector) {
  test_cluster::Cluster servers{1};
  servers.with([](test_cluster::Cluster& cluster) { cluster.publish("T", 1); });
  boost::asio::io_context context;
  std::optional<producer::Producer> producer(
      std::in_place, context,
      producer::Settings{.name_servers = servers.name_servers(), .timeout = 20000});
  producer->start();
  const auto steps = std::make_shared<std::atomic<int>>(0);
  const auto slow = [steps](std::span<const core::QueueName>) {
    ++*steps;
    std::this_thread::sleep_for(std::chrono::milliseconds(300));
    ++*steps;
    return std::size_t{0};
  };
  producer->async_send({.topic = "T", .body = "x"}, {.selector = slow}, [](const SendResult&) {});
  while (*steps == 0) context.run_for(std::chrono::milliseconds(1));
  fails_in = 1;
  producer.reset();
  EXPECT_EQ(std::exchange(fails_in, 0), 0) << "no allocation has failed";
  EXPECT_EQ(*steps, 2) << "the selector could return after the end of the context";
}

// [PR-53]
TEST(Memory, ARouteQueryOfAHostEndsIfItsThreadHasNoMemory) {
  boost::asio::io_context context;
  const auto guard = boost::asio::make_work_guard(context);
  producer::HostResolver resolver(boost::asio::make_strand(context),
                                  [](const std::string&) -> producer::ResolveResult {
                                    fails_in = 1;
                                    return producer::IoError::not_resolved;
                                  });
  resolver.resolve("a-name-whose-copy-needs-memory",
                   [&context](const producer::ResolveResult&) { context.stop(); });
  context.run_for(std::chrono::seconds(20));
  EXPECT_TRUE(context.stopped());
}

}  // namespace
}  // namespace sidestep::test
