// Reads from spec/*.md for which rules each requirement holds. The grammar: spec/releases/rows.md,
// "The range of a requirement".
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>

namespace sidestep::vectors {

/// A line of a page does not match the grammar. what() begins with page and line: `counter.md:8:
/// …`.
struct RangeError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Names of rules.
using Range = std::set<std::string_view>;
/// By requirement.
using Ranges = std::map<std::string, Range, std::less<>>;

/// The requirements of all pages in a folder. Throws RangeError, also if a page can't be read or if
/// no page has a requirement.
Ranges read_ranges(const std::filesystem::path& folder);

}  // namespace sidestep::vectors
