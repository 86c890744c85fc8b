// Plays a case of the vectors on the producer's sends, routes and connections. A scripted network
// causes each event of a send.
#pragma once

#include <string>
#include <vector>

#include "spec/format/json_form.h"

namespace sidestep::test {

/// Thrown if a real producer can't play the case.
struct Unplayable {
  std::string reason;
};

/// Describes all differences from `expected`, which has an outcome for each event. Empty if there
/// are none. Throws Unplayable.
std::vector<std::string> play(const spec::Case& test_case,
                              const std::vector<core::Outcome>& expected);

}  // namespace sidestep::test
