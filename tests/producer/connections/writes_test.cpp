// Requests share the writes and the timer of their connection.
#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

TEST(Writes, SmallMessagesShareAWrite) {
  int writes = 0;
  SimCluster sim{1, 1};
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  sim.environment.inject([&writes](IoStep step, std::size_t, const Address&) {
    writes += step == IoStep::write ? 1 : 0;
    return IoFault{};
  });
  for (int i = 0; i < 100; ++i)
    sim.producer->async_send({.topic = "T", .body = "x"}, {}, kIgnoreResult);
  sim.environment.run_for(10);
  EXPECT_EQ(sim.broker(0).count(), 101U);
  EXPECT_LE(writes, 3);
  EXPECT_EQ(sim.environment.max_pieces(), 1U) << "Asio needs a system call for every 16 pieces";
}

TEST(Writes, SendsAndTheirWritesShareOneTimer) {
  int timers = 0;
  SimCluster sim{1, 1};
  sim.start();
  sim.warm_up();
  sim.environment.run_for(1500);
  sim.environment.delay_written(5);
  sim.broker(0).react(always({.delay = 10}));
  sim.environment.delay_timers(
      [&timers](Millis delay) { return timers += delay > 900 ? 1 : 0, Millis{0}; });
  for (int i = 0; i < 20; ++i) EXPECT_EQ(sim.send().attempts.at(0).sent, 5ms);
  EXPECT_EQ(timers, 1);
}

TEST(Writes, LargeAndSmallBodiesKeepTheirPlaceInAWrite) {
  SimCluster sim{1, 1};
  sim.start({.compress_above = 100000});
  ASSERT_TRUE(sim.send().ok());
  std::vector<std::string> bodies;
  for (const std::size_t size : {1U, 8193U, 20000U, 8192U, 2U, 9000U})
    bodies.emplace_back(size, static_cast<char>('a' + bodies.size()));
  for (const std::string& body : bodies)
    sim.producer->async_send({.topic = "T", .body = body}, {}, kIgnoreResult);
  sim.environment.run_for(10);
  ASSERT_EQ(sim.broker(0).stored().size(), bodies.size() + 1);
  for (std::size_t i = 0; i < bodies.size(); ++i)
    EXPECT_EQ(sim.broker(0).stored()[i + 1].body, bodies[i]) << i;
  EXPECT_GT(sim.environment.max_pieces(), 1U) << "large bodies are not copied";
}

}  // namespace
}  // namespace sidestep::test
