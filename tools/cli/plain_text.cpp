#include "cli/plain_text.h"

#include <boost/algorithm/string/trim.hpp>
#include <regex>
#include <sstream>
#include <utility>
#include <vector>

#include "common/text_layout.h"

namespace sidestep::cli {
namespace {

using Cells = std::vector<std::string>;

Cells cells_of(const std::string& table_line) {
  Cells cells;
  std::istringstream parts(table_line.substr(1));
  for (std::string cell; std::getline(parts, cell, '|');)
    cells.push_back(without_markup(boost::algorithm::trim_copy(cell)));
  return cells;
}

/// A table that is too wide for a terminal becomes a list with one item per row.
std::string plain_table(const std::vector<Cells>& rows) {
  if (rows.empty()) return "";
  const Cells& head = rows.front();
  const std::string aligned = common::table(rows, head.size());
  std::istringstream lines(aligned);
  bool fits = true;
  for (std::string line; fits && std::getline(lines, line);)
    fits = line.size() <= common::kTerminalColumns;
  if (fits) return aligned;

  std::string items;
  for (std::size_t r = 1; r < rows.size(); ++r) {
    for (std::size_t c = 0; c < std::min(head.size(), rows[r].size()); ++c) {
      const std::string label = head[c].empty() ? "" : head[c] + ": ";
      items += common::wrapped(label + rows[r][c], c == 0 ? "- " : "  ");
    }
  }
  return items;
}

/// Keeps the line's indentation and list marker.
std::string plain_paragraph(const std::string& line) {
  static const std::regex marker(R"(^ *(- |\d+\. )?)");
  std::smatch match;
  std::regex_search(line, match, marker);
  return common::wrapped(without_markup(match.suffix()), match.str());
}

}  // namespace

std::string without_markup(const std::string& line) {
  // The groups are a code span, the text of a link, and emphasized text.
  static const std::regex markup(R"(`([^`]*)`|\[([^\]]*)\]\([^)]*\)|\*\*?([^* ][^*]*)\*\*?)");
  std::smatch match;
  if (!std::regex_search(line, match, markup)) return line;
  return match.prefix().str() + match.str(1) + without_markup(match.str(2) + match.str(3)) +
         without_markup(match.suffix());
}

std::string plain_text(const std::string& markdown) {
  std::string text;
  std::vector<Cells> rows;
  bool in_code = false;
  std::istringstream lines(markdown);
  for (std::string line; std::getline(lines, line);) {
    const std::string trimmed = boost::algorithm::trim_copy(line);
    if (!in_code && trimmed.starts_with('|')) {
      const bool is_separator = trimmed.find_first_not_of("|-: ") == std::string::npos;
      if (!is_separator) rows.push_back(cells_of(trimmed));
      continue;
    }
    text += plain_table(std::exchange(rows, {}));
    if (trimmed.starts_with("```"))
      in_code = !in_code;
    else
      text += in_code ? "  " + line + "\n" : plain_paragraph(line);
  }
  return text + plain_table(rows);
}

}  // namespace sidestep::cli
