// Writes the vector files: each case with its outcomes, and the requirements that hold, for each of
// its rules.
//
// The outcomes of Java are those of the core; the adapter for the published jars compares them with
// the real classes. An outcome is written only if core and model agree on it. Some outcomes of
// strict are derived by hand, as for the public reports. Core and model must show the same. If
// anything differs, nothing is written.
#include <filesystem>
#include <iostream>

#include "program.h"
#include "runs.h"
#include "send_cases.h"

namespace sidestep::vectors {

namespace {

std::vector<Draft> joined(std::vector<std::vector<Draft>> parts) {
  std::vector<Draft> all;
  for (std::vector<Draft>& part : parts) all.insert(all.end(), part.begin(), part.end());
  return all;
}

std::vector<File> files() {
  return {
      {"route", joined({route_cases(), route_edge_cases(), refresh_edge_cases()})},
      {"index", index_cases()},
      {"fault_table", joined({fault_table_cases(), strict_fault_table_cases()})},
      {"pick", only_for_java(joined({pick_cases(), pick_edge_cases()}))},
      {"detector", detector_cases()},
      {"selection", joined({selection_cases(), strict_selection_cases(), selection_edge_cases()})},
      {"validation", validation_cases()},
      {"send_loop", joined({send_cases(), strict_send_cases(), strict_open_attempt_cases()})},
      {"reports", report_cases()}};
}

int write_all(const std::filesystem::path& folder, bool check_only) {
  const Ranges ranges = read_ranges(folder / "..");
  const std::vector<File> all = files();
  const std::vector<std::string> complaints =
      write_files(folder, all, ranges, core_and_model(), check_only);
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
  return sidestep::vectors::run_program(argc, argv,
                                        "Writes the vector files of spec/vectors. Reads the ranges "
                                        "of the requirements from the pages in the folder above",
                                        sidestep::vectors::write_all);
}
