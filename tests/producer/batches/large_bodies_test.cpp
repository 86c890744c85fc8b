// Large bodies must not make other sends time out.
#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

/// Starts `n` async sends at once. `stored` counts those that succeed.
void send_at_once(SimCluster& sim, int n, std::size_t bytes, const producer::SendOptions& options,
                  int& stored) {
  for (int i = 0; i < n; ++i) {
    sim.producer->async_send(
        {.topic = "T", .body = std::string(bytes, 'x')}, options,
        [&stored](error_code, const SendResult& r) { stored += r.ok() ? 1 : 0; });
  }
}

// [PR-55]
TEST(LargeBodies, ABurstDelaysSmallSendsOnlyByAWindow) {
  int stored = 0;
  SimCluster sim(1, 1);
  sim.broker(0).discard_messages(true);
  sim.publish("U", 1);
  sim.environment.set_link_rate(10000);  // 10 MB a second
  sim.start({.compress_above = 1 << 22});
  send_at_once(sim, 60, 1 << 20, {}, stored);
  for (const char* topic : {"U", "T"}) {
    const SendResult small = sim.send({.topic = topic, .body = "x"}, {.timeout = 3s});
    EXPECT_TRUE(small.ok()) << topic;
    EXPECT_LT(small.time.total, 1s) << topic;
  }
  sim.environment.run_for(5000);
  EXPECT_EQ(stored, 60) << "the burst still has the whole link";
  EXPECT_EQ(sim.broker(0).count(), 62U);
}

// [PR-63]
TEST(LargeBodies, MessagesWithAKeyJoinBatchesInsteadOfBeingCompressed) {
  int stored = 0;
  SimCluster sim(1, 1);
  sim.environment.set_latency(10);
  sim.start({.linger = 5ms});
  send_at_once(sim, 300, 5000, {.selector = producer::by_key("k")}, stored);
  sim.environment.run_for(3000);
  EXPECT_EQ(stored, 300);
}

}  // namespace
}  // namespace sidestep::test
