// Lays out tables and blocks of text, and extracts parts of a text.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace sidestep::common {

/// The last `n` lines of a text.
std::string last_lines(const std::string& text, int n);

/// The paragraph of a requirement in pages of spec/, from the word after its id. Empty: the pages
/// have no such requirement.
std::string requirement_in(const std::string& pages, const std::string& id);

/// A Markdown block of text, between fences that are longer than any in it.
std::string fenced(const std::string& text);

/// Aligns rows of cells in columns. The first row is the header. The first `left` columns are
/// left-aligned, the others right-aligned.
std::string table(const std::vector<std::vector<std::string>>& rows, std::size_t left);

}  // namespace sidestep::common
