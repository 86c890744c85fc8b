// sidestep serve --control: test servers controlled through stdin.
#pragma once

#include "test_cluster/cluster.h"

namespace sidestep::cli {

/// Reads the events `route`, `down` and `up` from stdin, one JSON object a line, until stdin ends.
/// Responds to each line.
/// `"how":"frozen"` stops a broker like a long garbage collection: after `up` it reads what has
/// arrived in between.
void run_control_loop(test_cluster::Cluster& cluster);

}  // namespace sidestep::cli
