// The faults that the common and the rare scenarios of the fleet share.
#pragma once

#include "client/tests/fleet/fleet.h"
#include "client/tests/unit/reactions.h"

namespace sidestep::fleet {

using test_cluster::Broker;
using test_cluster::Reaction;

inline Action slow(Millis delay) {
  return [=](Broker& broker) { broker.slow_down(delay); };
}
/// The broker responds with this code to the next `count` messages.
inline Action reject(std::int32_t code, int count = std::numeric_limits<int>::max()) {
  return [=](Broker& broker) { broker.react(test::on_sends(test::refusal(code), count)); };
}
inline void hang(Broker& broker) {
  broker.react(test::on_sends({.kind = Reaction::Kind::silence}));
}
/// Ends reject() and hang().
inline void heal(Broker& broker) { broker.react({}); }

}  // namespace sidestep::fleet
