#include "tools/cli/list_file.h"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <filesystem>
#include <iostream>
#include <iterator>
#include <map>
#include <sstream>

#include "sidestep/support/text.h"

namespace sidestep::cli {
namespace {

constexpr const char* kListHeading = "# The failures that sidestep accepts with --known-failures.";

/// A line ends with CR, LF or both.
std::vector<std::string> lines_in(std::string text) {
  boost::replace_all(text, "\r\n", "\n");
  std::ranges::replace(text, '\r', '\n');
  std::vector<std::string> lines;
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
  return lines;
}

std::string entry_in(const std::string& line) {
  std::istringstream words(line.substr(0, line.find('#')));
  return support::join({std::istream_iterator<std::string>(words), {}}, " ");
}

/// The line with this entry instead of its own.
std::string with_entry(const std::string& line, const std::string& entry) {
  if (entry_in(line) == entry) return line;
  const std::size_t comment = line.find('#');
  return comment == std::string::npos ? entry : entry + "  " + line.substr(comment);
}

}  // namespace

common::TextFile read_list(const std::string& file) {
  std::error_code error;
  const bool is_missing = !std::filesystem::exists(file, error) && !error;
  return {file, is_missing ? "" : common::read_file(file)};
}

void read_entries(const common::TextFile& list,
                  const std::function<void(const std::string& entry)>& read) {
  std::set<std::string> entries;
  std::size_t number = 0;
  for (const std::string& line : lines_in(list.text)) {
    ++number;
    const std::string entry = entry_in(line);
    if (entry.empty() || !entries.insert(entry).second) continue;
    try {
      read(entry);
    } catch (const InvalidInput& error) {
      throw common::invalid_file(list, "line " + std::to_string(number) + ": " + error.what());
    }
  }
}

void write_list(const std::string& file, const std::set<std::string>& entries,
                const SubjectOf& subject_of) {
  std::map<std::string, std::string> unwritten;  // by subject
  for (const std::string& entry : entries) unwritten[subject_of(entry)] = entry;
  const std::string old_text = read_list(file).text;
  std::vector<std::string> lines;
  for (const std::string& line : lines_in(old_text.empty() ? kListHeading : old_text)) {
    const std::string old_entry = entry_in(line);
    if (old_entry.empty())
      lines.push_back(line);
    else if (const auto entry = unwritten.extract(subject_of(old_entry)))
      lines.push_back(with_entry(line, entry.mapped()));
  }
  for (const auto& [subject, entry] : unwritten) lines.push_back(entry);
  const char* const line_end = old_text.find("\r\n") == std::string::npos ? "\n" : "\r\n";
  const std::string target = std::filesystem::weakly_canonical(file).string();  // keeps a link
  common::save_file(target, support::join(lines, line_end) + line_end);
  std::cerr << "known failures written to " << file << "\n";
}

}  // namespace sidestep::cli
