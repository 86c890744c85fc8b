// Writes the vector files: each case with its outcomes, and the requirements that hold, for each of
// its rules.
// usage: sidestep_vectors [--check] FOLDER
//
// The requirements come from the pages in the folder above. With --check the program writes
// nothing, and fails if a file is out of date.
//
// The outcomes of Java are those of the core; the adapter for the published jars compares them with
// the real classes. An outcome is written only if core and model agree on it. Some outcomes of
// strict are derived by hand, as for the public reports. Core and model must show the same. If
// anything differs, nothing is written.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <regex>
#include <sstream>

#include "files.h"
#include "send_cases.h"
#include "support/files.h"

namespace sidestep::vectors {

namespace {

std::vector<Draft> joined(std::vector<std::vector<Draft>> parts) {
  std::vector<Draft> all;
  for (std::vector<Draft>& part : parts) all.insert(all.end(), part.begin(), part.end());
  return all;
}

/// The cases of Java's bugs, in the order and with the words of the table in `page`. So each bug is
/// described once, and the page can't name a case that does not exist.
std::vector<Draft> java_bugs(const std::filesystem::path& page) {
  static const std::regex kRow(R"(\| ([^|]+) \| ([^|]+) \|[^|]*\|([^|]*)\| `([^`]+)` \|)");
  static const std::regex kReport(R"([^#]*(#\d+)[^,]*)");
  std::vector<Draft> left =
      joined({selection_bugs(), overflow_bugs(), health_bugs(), send_bugs(), async_bugs()});
  std::vector<Draft> described;
  std::istringstream lines(support::read_file(page));
  for (std::string line; std::getline(lines, line);) {
    std::smatch row;
    if (!std::regex_match(line, row, kRow)) continue;
    const auto found = std::ranges::find_if(left, [&](const Draft& d) { return d.c.id == row[4]; });
    if (found == left.end()) throw std::runtime_error(page.string() + ": no case " + row[4].str());
    found->c.why = row[1].str() + " (releases: " + row[2].str() + ")";
    const std::string reports = std::regex_replace(row[3].str(), kReport, " $1");
    if (reports.starts_with(" #")) found->c.issue = "apache/rocketmq" + reports.substr(1);
    described.push_back(*found);
    left.erase(found);
  }
  if (!left.empty()) throw std::runtime_error(page.string() + " lacks " + left.front().c.id);
  return described;
}

std::vector<File> files(const std::filesystem::path& folder) {
  return {
      {"route", joined({route_cases(), route_edge_cases(), refresh_edge_cases()})},
      {"index", index_cases()},
      {"fault_table", joined({fault_table_cases(), strict_fault_table_cases()})},
      {"pick", only_for_java(joined({pick_cases(), pick_edge_cases()}))},
      {"detector", detector_cases()},
      {"selection", joined({selection_cases(), strict_selection_cases(), selection_edge_cases()})},
      {"validation", validation_cases()},
      {"send_loop", joined({send_cases(), strict_send_cases(), strict_open_attempt_cases()})},
      {"reports", report_cases()},
      {"java_bugs", java_bugs(folder / "../../docs/java-bugs.md")}};
}

int write_all(const std::filesystem::path& folder, bool check_only) {
  const Ranges ranges = read_ranges(folder / "..");
  const std::vector<File> all = files(folder);
  const std::vector<std::string> complaints = write_files(folder, all, ranges, check_only);
  for (const std::string& complaint : complaints) std::cerr << complaint << "\n";
  if (!complaints.empty()) {
    std::cerr << "No file was written.\n";
    return 1;
  }
  return 0;
}

}  // namespace

}  // namespace sidestep::vectors

int main(int argc, char** argv) {
  try {
    const bool check_only = argc == 3 && std::string_view(argv[1]) == "--check";
    if ((argc != 2 && !check_only) || !std::filesystem::is_directory(argv[argc - 1]))
      throw std::runtime_error("usage: sidestep_vectors [--check] FOLDER, such as spec/vectors");
    return sidestep::vectors::write_all(argv[argc - 1], check_only);
  } catch (const std::runtime_error& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
