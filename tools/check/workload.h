// Gives a case the workload of a real service. Spec: spec/check.md, "Workload variations".
#pragma once

#include "tools/check/case.h"

namespace sidestep::check {

/// The case with a burst at the start, further topics or host names. The choice depends only on the
/// case, so every run is the same. The result names all that was added, and can be saved.
Case with_varied_workload(Case c);

}  // namespace sidestep::check
