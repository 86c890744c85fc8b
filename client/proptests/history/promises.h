// Judges the producer by the promises of client/spec.md. The history property and the fuzzer
// `session` both call this.
#pragma once

#include <optional>
#include <string>

#include "client/proptests/history/scenario.h"

namespace sidestep::proptests::history {

/// Runs the scenario, and also its calls without its faults. Returns the name of the first promise
/// that is broken, with the send that shows it.
std::optional<std::string> find_broken_promise(const Scenario& scenario);

}  // namespace sidestep::proptests::history
