// A shutdown waits for pending sends, and reports whether the cancelled ones may be stored.
#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

/// A producer whose sends take 20 ms to connect, and as long in each direction.
struct SlowNetwork {
  std::vector<SendResult> results;
  SimCluster sim;  // ends first, because its end completes the pending sends

  SlowNetwork() {
    sim.environment.set_latency(20);
    sim.start();
  }
  void send(const std::string& topic = "T") {
    sim.producer->async_send(
        {.topic = topic, .body = "x"}, {},
        [this](error_code, SendResult result) { results.push_back(std::move(result)); });
  }
};

// [PR-23]
TEST(Shutdown, WaitsForPendingSends) {
  SlowNetwork fixture;
  for (int i = 0; i < 3; ++i) fixture.send();
  fixture.sim.environment.run_for(1);
  bool ended = false;
  fixture.sim.producer->async_shutdown([&ended] { ended = true; });
  fixture.sim.environment.run_for(1);
  fixture.send();
  fixture.sim.environment.run_for(1);
  ASSERT_EQ(fixture.results.size(), 1U) << "only the send that began after the shutdown has ended";
  EXPECT_EQ(fixture.results[0].error->kind, SendErrorKind::shut_down);
  EXPECT_FALSE(ended);
  fixture.sim.environment.run_for(1000);
  EXPECT_TRUE(ended);
  ASSERT_EQ(fixture.results.size(), 4U);
  for (std::size_t i = 1; i < 4; ++i) EXPECT_TRUE(fixture.results[i].ok()) << i;
  EXPECT_EQ(fixture.sim.producer->pending(), 0U);
}

// [PR-23]
TEST(Shutdown, SaysWhetherTheMessagesOfCancelledSendsMayBeStored) {
  SlowNetwork fixture;
  fixture.send();
  fixture.sim.environment.run_for(1000);
  for (std::size_t i = 0; i < 2; ++i) fixture.sim.broker(i).freeze(true);
  fixture.send();
  fixture.sim.environment.run_for(100);
  fixture.sim.name_server.freeze(true);
  fixture.send("U");
  fixture.sim.producer->async_shutdown(200ms, [] {});
  fixture.sim.environment.run_for(199);
  EXPECT_EQ(fixture.results.size(), 1U);
  fixture.sim.environment.run_for(1);
  ASSERT_EQ(fixture.results.size(), 3U);
  for (std::size_t i = 1; i < 3; ++i) {
    const bool is_unsent = fixture.results[i].attempts.empty();
    EXPECT_EQ(fixture.results[i].error->kind, SendErrorKind::cancelled);
    EXPECT_EQ(fixture.results[i].may_be_stored, !is_unsent);
    EXPECT_EQ(fixture.results[i].error->text,
              is_unsent ? "the producer was shut down; the message was not sent"
                        : "the producer was shut down; the message may be stored");
  }
  EXPECT_NE(fixture.results[1].may_be_stored, fixture.results[2].may_be_stored);
}

// [PR-23]
TEST(Shutdown, WaitsForTheSendsThatCallbacksBeginMeanwhile) {
  int results = 0, results_at_end = 0;
  std::function<void(error_code, const SendResult&)> again;
  SlowNetwork fixture;
  again = [&](error_code, const SendResult&) {
    if (++results < 100) fixture.sim.producer->async_send({.topic = "T", .body = "x"}, {}, again);
  };
  fixture.sim.name_server.freeze(true);
  fixture.sim.producer->async_send({.topic = "T", .body = "x"}, {}, again);
  fixture.sim.producer->async_shutdown(10ms, [&] { results_at_end = results; });
  fixture.sim.environment.run_for(1000);
  EXPECT_EQ(results_at_end, 100);
}

// [PR-41]
TEST(Flush, WaitsOnlyForTheSendsThatHaveBegun) {
  SlowNetwork fixture;
  fixture.send();
  std::optional<std::size_t> left;
  fixture.sim.producer->async_flush([&] { left = fixture.sim.producer->pending(); });
  fixture.sim.environment.run_for(50);
  EXPECT_FALSE(left);
  for (int i = 0; i < 40; ++i) {
    fixture.send();
    fixture.sim.environment.run_for(10);
  }
  EXPECT_GT(left.value_or(0), 0U) << "the flush ends although later sends are pending";
}

TEST(Shutdown, RefusesSendsBeforeStartAndAfterShutdown) {
  SimCluster sim;
  sim.create();
  EXPECT_EQ(sim.send().error->kind, SendErrorKind::not_started);
  sim.producer->start();
  EXPECT_TRUE(sim.send().ok());
  bool ended = false;
  sim.producer->async_shutdown([&ended] { ended = true; });
  sim.environment.run_for(1000);
  EXPECT_TRUE(ended);
  EXPECT_THROW(sim.producer->start(), std::logic_error);
  EXPECT_EQ(sim.send().error->kind, SendErrorKind::shut_down);
}

TEST(Shutdown, DestructorUnregistersFromTheBrokers) {
  SimCluster sim;
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  ASSERT_TRUE(sim.send().ok());
  sim.producer.reset();
  sim.environment.run_for(1000);
  EXPECT_EQ(sim.broker(0).unregistrations(), 1U);
  EXPECT_EQ(sim.broker(1).unregistrations(), 1U);
}

TEST(Shutdown, ShutdownEndsEvenIfTheProducerIsDestroyed) {
  SimCluster sim;
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  // the brokers do not respond to the unregister request
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).freeze(true);
  int ends = 0;
  sim.producer->async_shutdown([&ends] { ++ends; });
  sim.environment.run_for(10);
  sim.producer->async_shutdown([&ends] { ++ends; });
  sim.environment.run_for(10);
  EXPECT_EQ(ends, 0);  // the second shutdown waits for the first one
  sim.producer.reset();
  sim.environment.run_for(1000);
  EXPECT_EQ(ends, 2);
}

}  // namespace
}  // namespace sidestep::test
