// Sends at a steady rate, and counts the failures and copies.
#pragma once

#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {

using Results = std::vector<SendResult>;

/// Starts an async send every `gap` ms. Returns the results in the order of the sends.
inline Results send_at_intervals(SimCluster& sim, std::size_t count, Millis gap,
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

inline auto count_failed(const Results& results) {
  return std::ssize(results) - count_stored(results);
}

/// The messages that the brokers have, once all requests have arrived.
inline std::size_t count_copies(SimCluster& sim) {
  sim.environment.run_for(10000);
  std::size_t all = 0;
  for (const auto& broker : sim.brokers) all += broker->count();
  return all;
}

}  // namespace sidestep::test
