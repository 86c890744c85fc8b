// The verdicts of the properties in C++, for the comparison with their definitions in Coq.
#pragma once

#include <iosfwd>

#include "proptests/strict/checked_driver.h"

namespace sidestep::mutants {

/// Runs the history of a scenario. Prints what happens, and which properties are broken
/// so far. formal/strict/compare/verdicts.ml describes the lines.
void print_verdicts(const proptests::History& history, std::ostream& out);

}  // namespace sidestep::mutants
