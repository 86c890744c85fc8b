// Follows a few sends of `classic` through the four steps of spec/send.md.
#pragma once

#include <ostream>

namespace sidestep::tour {

/// Runs the sends against scripted brokers, and prints each step, the reason for each selection,
/// and the fault table after each attempt.
void trace_classic_sends(std::ostream& out);

}  // namespace sidestep::tour
