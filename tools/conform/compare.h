// Compares an adapter's outcomes with the expected ones, as far as the adapter exposes them. Spec:
// spec/adapter.md.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>

#include "conform/adapter/adapter.h"

namespace sidestep::conform {

/// The first event with an unexpected outcome.
struct Difference {
  std::size_t event = 0;  ///< index
  /// path of the first member that differs; empty: the kinds of outcome differ
  std::string member;
  core::Outcome expected;  ///< both reduced to what the adapter exposes
  core::Outcome got;
  bool operator==(const Difference&) const = default;
};

/// Whether an adapter with this hello could show a wrong outcome. False for {} and for a state of
/// which it exposes nothing.
bool observable(const core::Outcome& outcome, const Hello& hello);

/// Both spans have one outcome for each event.
std::optional<Difference> first_difference(std::span<const core::Outcome> expected,
                                           std::span<const core::Outcome> got, const Hello& hello);

}  // namespace sidestep::conform
