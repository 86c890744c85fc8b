// The two ends of a connection in the simulated network.
#pragma once

#include "tests/producer/sim_environment.h"

namespace sidestep::test {

/// Returns both ends of a connection to `peer`. The first one is the client's end, whose steps can
/// fail.
std::pair<std::unique_ptr<producer::Stream>, std::unique_ptr<producer::Stream>> sim_pipe(
    SimEnvironment& environment, const Address& peer);

}  // namespace sidestep::test
