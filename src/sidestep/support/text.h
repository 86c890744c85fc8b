// Helpers for printed text.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace sidestep::support {

inline std::string join(const std::vector<std::string>& parts, std::string_view between) {
  std::string all;
  for (const std::string& part : parts) {
    if (&part != &parts.front()) all += between;
    all += part;
  }
  return all;
}

template <class Numbers>
std::string join_numbers(const Numbers& numbers) {
  std::vector<std::string> parts;
  parts.reserve(numbers.size());
  for (const auto number : numbers) parts.push_back(std::to_string(number));
  return join(parts, ", ");
}

/// "1 case", "2 cases".
inline std::string counted(std::size_t n, const std::string& noun) {
  return std::to_string(n) + " " + noun + (n == 1 ? "" : "s");
}

inline constexpr std::size_t kTerminalColumns = 80;

/// Wraps a paragraph at kTerminalColumns. The first line begins with `prefix`, and the others are
/// indented by its width.
std::string wrapped(const std::string& text, const std::string& prefix = "");

/// The last `n` lines of a text.
std::string last_lines(const std::string& text, int n);

/// The paragraph of a requirement in pages of spec/, from the word after its id. Empty: the pages
/// have no such requirement.
std::string requirement_in(const std::string& pages, const std::string& id);

/// Aligns rows of cells in columns. The first row is the head. The first `left` columns are
/// left-aligned, the others right-aligned.
std::string table(const std::vector<std::vector<std::string>>& rows, std::size_t left);

}  // namespace sidestep::support
