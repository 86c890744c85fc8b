// Compares an adapter's outcomes with the expected ones, as far as the adapter exposes them. Spec:
// spec/adapter.md.
#pragma once

#include <boost/json/value.hpp>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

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

/// Whether the kit does not know where the adapter's cursors start.
bool has_unknown_cursor_start(const Hello& hello);

/// Whether the adapter exposes a part of the state, as hello names it, and the part is comparable:
/// a counter that starts anywhere is not.
bool exposes_part(const Hello& hello, std::string_view part);

/// Reduces an outcome to what the adapter has and exposes: parts of a state, only the broker of a
/// queue if the adapter selects brokers, and no limit of an attempt if it has none.
core::Outcome visible(core::Outcome outcome, const Hello& hello);

/// Whether an adapter with this hello could show a wrong outcome. False for {} and for a state of
/// which it exposes nothing.
bool observable(const core::Outcome& outcome, const Hello& hello);

/// The path of the first member that differs, as `a.b[2]`. Empty: the values differ as a whole, or
/// not at all.
std::string differing_member(const boost::json::value& expected, const boost::json::value& got);

/// Both spans have one outcome for each event.
std::optional<Difference> first_difference(std::span<const core::Outcome> expected,
                                           std::span<const core::Outcome> got, const Hello& hello);

}  // namespace sidestep::conform
