// The verdicts of the properties in C++, for the comparison with their wording in Coq.
#pragma once

#include <iosfwd>

#include "proptests/findings.h"

namespace sidestep::wrong_rules {

/// Plays the story on `strict`. Prints what happens, and which properties are broken
/// so far. formal/strict/compare/verdicts.ml describes the lines.
void print_verdicts(const proptests::Story& story, std::ostream& out);

}  // namespace sidestep::wrong_rules
