// The switch that inject.cpp puts around each mutant in a copy of the library.
#pragma once

#include <cstdlib>
#include <string>
#include <string_view>
#include <type_traits>

namespace sidestep::mutants {

/// The name of the mutant that is switched on. Empty: the copy behaves like the original.
inline std::string active = std::getenv("SIDESTEP_MUTANT") ? std::getenv("SIDESTEP_MUTANT") : "";

/// In a constant expression, no mutant is active.
constexpr bool on(std::string_view name) { return !std::is_constant_evaluated() && name == active; }

}  // namespace sidestep::mutants
