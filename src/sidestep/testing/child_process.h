// Runs a script in a child process, so that a crash of the selector becomes an answer.
#pragma once

#include "sidestep/testing/calls.h"

namespace sidestep::testing {

/// Whether this system has fork().
bool has_child_processes();

/// Like run_script(), on a copy of the selector. If the child ends early, the last answer says how.
/// Its stderr is discarded, because shrinking crashes it many times. Throws std::system_error.
Answers run_script_in_a_child(Selector& selector, const Script& script, Time now);

}  // namespace sidestep::testing
