// RapidCheck's generator of stories.
#pragma once

#include <rapidcheck/Gen.h>

#include <functional>
#include <optional>

#include "proptests/findings.h"

namespace sidestep::proptests {

rc::Gen<Story> stories();

/// Story number `k` of a fixed series, for checks whose result must not depend on a seed.
rc::Shrinkable<Story> fixed_story(std::size_t k);

/// Shrinks the story as long as the property is broken, and returns its events up to the break.
spec::Case shrunk_case(const rc::Shrinkable<Story>& story, std::string_view property,
                       const core::Rule& rule, bool latency_switch);

}  // namespace sidestep::proptests
