#include "tools/common/text_layout.h"

#include <algorithm>

namespace sidestep::common {

std::string last_lines(const std::string& text, int n) {
  int lines = 0;
  for (std::size_t length = 1; length < text.size(); ++length) {
    const std::size_t begin = text.size() - length;
    if (text[begin - 1] != '\n') continue;
    ++lines;
    if (lines == n) return text.substr(begin);
  }
  return text;
}

std::string requirement_in(const std::string& pages, const std::string& id) {
  const std::string mark = "\n- **" + id + "** ";
  const std::size_t at = pages.find(mark);
  if (at == std::string::npos) return "";
  const std::size_t begin = at + mark.size();
  const std::size_t end = std::min(pages.find("\n- **", begin), pages.find("\n#", begin));
  const std::string paragraph = pages.substr(begin, end - begin);
  return paragraph.substr(0, paragraph.find_last_not_of('\n') + 1);
}

std::string fenced(const std::string& text) {
  std::string fence = "```";
  while (text.find(fence) != std::string::npos) fence += '`';
  return fence + "text\n" + text + "\n" + fence + "\n";
}

std::string table(const std::vector<std::vector<std::string>>& rows, std::size_t left) {
  std::vector<std::size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  std::string all;
  for (const auto& row : rows) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) {
      const std::string padding(widths[i] - row[i].size(), ' ');
      if (i > 0) line += "  ";
      line += i < left ? row[i] + padding : padding + row[i];
    }
    line.erase(line.find_last_not_of(' ') + 1);
    all += line + "\n";
  }
  return all;
}

}  // namespace sidestep::common
