// A producer in a simulated network. Records the state of its rule, and its connects.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "tests/producer/shadow.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {

struct WatchedCluster {
  ShadowExecutor shadow;
  SimEnvironment::FaultInjector faults;
  std::vector<Address> connects;
  SimCluster sim;  ///< the last member: while it is destroyed, it still uses the others

  explicit WatchedCluster(producer::Settings settings = {}, std::int32_t queues = 1,
                          std::size_t brokers = 2)
      : shadow(settings), sim(brokers, queues) {
    settings.watch = [this](const core::Event& event, const core::Outcome& outcome) {
      shadow.step(event, outcome);
    };
    sim.environment.inject([this](IoStep step, std::size_t number, const Address& peer) {
      if (step == IoStep::connect) connects.push_back(peer);
      return faults ? faults(step, number, peer) : IoFault{};
    });
    sim.start(settings);
  }
  producer::SendResult send() { return sim.send(); }
  test_cluster::Broker& broker(std::size_t i) { return sim.broker(i); }
  auto connects_to(const Address& peer) const { return std::ranges::count(connects, peer); }
};

}  // namespace sidestep::test
