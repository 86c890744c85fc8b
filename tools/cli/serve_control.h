// The faults of sidestep serve, and their control through stdin.
#pragma once

#include <functional>

#include "test_cluster/cluster.h"

namespace sidestep::cli {

using BrokerAction = std::function<void(test_cluster::Broker&)>;

/// Returns the action that causes a fault of spec/vocabulary.md. `slow` needs `delay`, in ms.
/// Throws std::invalid_argument for an unknown name, and for a missing or needless delay.
BrokerAction make_fault(const std::string& how, std::optional<std::int32_t> delay);

/// Reads the events `route`, `down` and `up` from stdin, one JSON object a line, until stdin ends.
/// Responds to each line. An invalid event changes nothing.
/// `"how":"frozen"` stops a broker like a long garbage collection: after `up` it reads what has
/// arrived in between.
void run_control_loop(test_cluster::Cluster& cluster);

}  // namespace sidestep::cli
