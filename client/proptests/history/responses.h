// What a broker does when it gives a response of the table of PR-74.
#pragma once

#include "client/proptests/history/scenario.h"
#include "tools/test_cluster/server.h"

namespace sidestep::proptests::history {

/// The broker stores the request wherever the table says "yes" or "possibly".
test_cluster::Reaction reaction_for(Response response, bool is_batch);

}  // namespace sidestep::proptests::history
