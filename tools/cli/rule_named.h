// Finds the rule that an option names.
#pragma once

#include <string>

#include "conform/json/json_form.h"
#include "core/rule.h"

namespace sidestep::cli {

/// Throws conform::FormError if there is no such rule.
inline const core::Rule& rule_named(const std::string& name) {
  if (const core::Rule* rule = core::find_rule(name)) return *rule;
  throw conform::FormError(name + ": no such rule; see: sidestep rules");
}

}  // namespace sidestep::cli
