// What the producer keeps of oversized responses. [PR-54]
#include <gtest/gtest.h>

#include "protocol/frame.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

/// Sends a batch of 500 to a broker that responds with this field, and returns the last result.
SendResult batch_with(const std::string& field, const std::string& value) {
  SimCluster sim(1);
  const auto replace = [=](std::string& frame) {
    protocol::Decoder decoder;
    decoder.feed(frame);
    protocol::Command response = **decoder.next();
    response.ext[field] = value;
    frame = *protocol::encode(response);
  };
  sim.broker(0).react([=](const auto&) { return Reaction{.damage = replace}; });
  sim.start({.linger = 5ms, .batch_size = 1000000});
  const auto results = sim.stream(500, 0);
  sim.environment.run_for(100);
  EXPECT_EQ(sim.broker(0).stored().size(), 1U);
  EXPECT_TRUE(results->at(499).ok());
  return results->at(499);
}

TEST(ServerText, OversizedIdsAndRegionsAreDropped) {
  for (const std::size_t size : {5000U, 200000U}) {
    EXPECT_EQ(batch_with("msgId", std::string(size, 'A')).offset_message_id.size(), 0U);
    EXPECT_EQ(batch_with("MSG_REGION", std::string(size, 'A')).region.size(), 0U);
  }
}

TEST(ServerText, TheIdsOfALargeBatchStayWhole) {
  std::string ids;
  for (int i = 0; i < 499; ++i) ids += std::string(56, 'A') + ",";
  const std::string last(56, 'B');
  EXPECT_EQ(batch_with("msgId", ids + last).offset_message_id, last);
}

}  // namespace
}  // namespace sidestep::test
