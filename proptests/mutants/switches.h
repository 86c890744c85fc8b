// The switch that inject.cpp puts around each injected bug in a copy of the rule.
#pragma once

#include <type_traits>

namespace sidestep::mutants {

/// Whether the mutant with this number is active. The runner defines this function.
bool is_on(int number);

/// In a constant expression, no mutant is active.
constexpr bool on(int number) { return !std::is_constant_evaluated() && is_on(number); }

}  // namespace sidestep::mutants
