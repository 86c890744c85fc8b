// The test servers under load: a broker that stores a limited number of messages per second, and
// one that pauses.
#include <gtest/gtest.h>

#include <optional>
#include <vector>

#include "client/tests/unit/sim_cluster.h"

namespace sidestep::test {
namespace {

/// A broker that stores 10 messages per second, and a producer that makes one attempt for each
/// message.
struct RateLimitedBroker {
  SimCluster sim{1, 1};
  std::vector<std::optional<SendResult>> results;

  RateLimitedBroker() {
    sim.start({.async_retries = 0});
    EXPECT_TRUE(sim.send().ok());
    sim.broker(0).limit(10);
  }
  void send(std::size_t messages) {
    const std::size_t before = results.size();
    results.resize(before + messages);
    for (std::size_t i = before; i < results.size(); ++i)
      sim.producer->async_send(
          {.topic = "T", .body = "x"}, {},
          [this, i](error_code, SendResult result) { results[i] = std::move(result); });
  }
};

TEST(EmbeddedBroker, RespondsBusyToAMessageThatWaitedTooLong) {
  RateLimitedBroker fixture;
  fixture.send(4);
  fixture.sim.environment.run_for(1000);
  for (std::size_t i = 0; i < 3; ++i) {
    ASSERT_TRUE(fixture.results[i] && fixture.results[i]->ok()) << i;
    EXPECT_EQ(fixture.results[i]->duration, 100ms * (static_cast<client::Millis>(i) + 1));
  }
  ASSERT_TRUE(fixture.results[3] && fixture.results[3]->error);
  EXPECT_EQ(fixture.results[3]->error->code, kSystemBusy);
  EXPECT_EQ(fixture.results[3]->duration, 200ms);
  EXPECT_EQ(fixture.sim.broker(0).count(), 4U);
}

TEST(EmbeddedBroker, DoesNotRespondWhileItIsFrozen) {
  RateLimitedBroker fixture;
  fixture.send(1);
  fixture.sim.environment.run_for(50);
  fixture.sim.broker(0).freeze(true);
  fixture.send(1);
  fixture.sim.environment.run_for(500);
  EXPECT_FALSE(fixture.results[0] || fixture.results[1]);
  fixture.sim.broker(0).freeze(false);
  fixture.sim.environment.run_for(99);
  EXPECT_TRUE(fixture.results[0] && fixture.results[0]->ok())
      << "the broker had read this message before";
  EXPECT_FALSE(fixture.results[1]) << "the broker reads this message now";
  fixture.sim.environment.run_for(1);
  EXPECT_TRUE(fixture.results[1] && fixture.results[1]->ok());
}

}  // namespace
}  // namespace sidestep::test
