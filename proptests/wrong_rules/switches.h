// The switch that inject.cpp puts around each injected bug in a copy of the rule.
#pragma once

#include <type_traits>

namespace sidestep::wrong_rules {

/// Whether the wrong rule with this number is active. The runner defines this function.
bool is_on(int number);

/// In a constant expression, no wrong rule is active.
constexpr bool on(int number) { return !std::is_constant_evaluated() && is_on(number); }

}  // namespace sidestep::wrong_rules
