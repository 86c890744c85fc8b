// Explains a case step by step: each probe, the requirement that decides, and what changes. Shows
// where several rules differ.
#pragma once

#include <string>
#include <vector>

#include "core/rule.h"
#include "spec/format/json_form.h"

namespace sidestep::conform {

/// Needs at least one rule.
std::string explain(const spec::Case& c, const std::vector<const core::Rule*>& rules);

}  // namespace sidestep::conform
