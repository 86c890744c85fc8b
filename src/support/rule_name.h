// Reads the name of a rule as users type it, such as strict, 4.9.8 or 4.9.8-off.
#pragma once

#include <string>

#include "core/rule.h"

namespace sidestep::support {

struct NamedRule {
  const core::Rule& rule;
  bool latency_switch;  ///< Java's sendLatencyFaultEnable; false if the name ends with -off
};

/// Throws FormError that names the remedy.
NamedRule parse_rule(const std::string& name);

}  // namespace sidestep::support
