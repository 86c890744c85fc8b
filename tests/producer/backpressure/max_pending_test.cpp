// The limits of the send queue: `max_pending` and `max_pending_bytes`.
#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

/// Starts `n` sends at once. Returns how many end with `queue_full`.
int refused(SimCluster& sim, int n, std::size_t size) {
  auto count = std::make_shared<int>(0);
  for (int i = 0; i < n; ++i)
    sim.producer->async_send({.topic = "T", .body = std::string(size, 'x')}, {},
                             [count](error_code, const SendResult& r) {
                               *count +=
                                   r.error && r.error->kind == SendErrorKind::queue_full ? 1 : 0;
                             });
  sim.environment.run_for(5000);
  return *count;
}

TEST(MaxPending, LimitsTheCount) {
  SimCluster sim;
  sim.start({.max_pending = 10});
  EXPECT_EQ(refused(sim, 15, 1), 5);
  EXPECT_EQ(sim.producer->pending(), 0U);
  EXPECT_EQ(refused(sim, 10, 1), 0) << "sends that have ended no longer count";
}

// [PR-20]
TEST(MaxPending, RefusedSendsDoNotCount) {
  SimCluster sim;
  sim.start({.max_pending = 1});
  std::vector<SendResult> results;
  const auto send = [&] {
    sim.producer->async_send({.topic = "T", .body = "x"}, {}, [&results](error_code, SendResult r) {
      results.push_back(std::move(r));
    });
  };
  send();
  const std::size_t posts = sim.environment.posts();
  for (int i = 0; i < 5; ++i) send();
  EXPECT_EQ(results.size(), 5U) << "they end inside the call";
  EXPECT_EQ(sim.environment.posts(), posts) << "they cost the producer's thread nothing";
  EXPECT_EQ(sim.producer->pending(), 1U);
  sim.environment.run_for(50);
  ASSERT_EQ(results.size(), 6U);
  send();
  sim.environment.run_for(1000);
  ASSERT_EQ(results.size(), 7U);
  EXPECT_EQ(count_stored(results), 2);
  EXPECT_EQ(sim.producer->pending(), 0U);
}

TEST(MaxPending, BlockingSendsAreNeverRefused) {
  SimCluster sim;
  sim.start({.max_pending = 1});
  sim.broker(0).freeze(true);
  sim.broker(1).freeze(true);
  sim.producer->async_send({.topic = "T", .body = "x"}, {}, kIgnoreResult);
  EXPECT_EQ(sim.send_sync().error->kind, SendErrorKind::no_response);
}

TEST(MaxPending, LimitsTheBytes) {
  SimCluster sim;
  sim.start({.max_pending_bytes = 1000});
  EXPECT_EQ(refused(sim, 12, 100), 2);
  const producer::SendError too_large =
      sim.send({.topic = "T", .body = std::string(1001, 'x')}).error.value();
  EXPECT_EQ(too_large.kind, SendErrorKind::invalid_message) << "waiting would not help";
  EXPECT_EQ(too_large.text, "body: is larger than Settings::max_pending_bytes, 1000 bytes");
  EXPECT_EQ(refused(sim, 10, 100), 0);
  const producer::Message rich{
      .topic = "T", .body = "x", .properties = {{"p", std::string(999, 'x')}}};
  EXPECT_EQ(sim.send(rich).error.value().kind, SendErrorKind::invalid_message)
      << "properties count, too";
}

// [PR-61]
TEST(MaxPending, ManySendsAlsoCountWithTheirRecords) {
  SimCluster sim;
  sim.start({.max_pending_bytes = 20000 + 100 * 4096});
  EXPECT_EQ(refused(sim, 17000, 1), 17000 - 16384 - 101);
}

}  // namespace
}  // namespace sidestep::test
