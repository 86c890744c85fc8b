// Tells a harmful difference from a harmless one: checks the properties on a port's own outcomes.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "conform/compare.h"
#include "core/rule.h"

namespace sidestep::conform {

struct BrokenProperty {
  int number = 0;         ///< as in docs/properties.md
  std::size_t event = 0;  ///< index
  std::string text;       ///< names the event and the property, and says what happened
};

/// The first property that the port breaks in a case. `got` has one outcome for each event.
/// nullopt: none, or the rule is a Java release, which itself lacks most properties.
std::optional<BrokenProperty> broken_property(const core::Rule& rule, const spec::Case& sent,
                                              std::span<const core::Outcome> got,
                                              const Difference& first_difference);

}  // namespace sidestep::conform
