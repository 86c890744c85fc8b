// Many async sends at once, to brokers with a limited rate.
#pragma once

#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {

/// Two brokers that store `rate` messages per second each, and never respond "busy".
struct Flood {
  std::size_t refused = 0, stored = 0, failed = 0;  ///< `failed`: admitted, but not stored
  SimCluster sim;

  explicit Flood(double rate, producer::Settings settings = {}) {
    for (const auto& broker : sim.brokers) {
      broker->limit(rate, 1000000);
      broker->discard_messages(true);
    }
    sim.start(std::move(settings));
  }
  void send(std::size_t count, const producer::SendOptions& options = {}, std::size_t size = 1) {
    for (std::size_t i = 0; i < count; ++i) {
      const auto is_in_call = std::make_shared<bool>(true);
      sim.producer->async_send({.topic = "T", .body = std::string(size, 'x')}, options,
                               [this, is_in_call](error_code, const SendResult& result) {
                                 ++(result.ok() ? stored : *is_in_call ? refused : failed);
                               });
      *is_in_call = false;
    }
  }
};

}  // namespace sidestep::test
