// Runs a harness without a fuzzer, so that every build can replay a corpus.
//
//   sidestep_NAME_replay FOLDER   runs each input until one fails, and prints its scenario
//   sidestep_NAME_replay FILE     runs one input, and prints its scenario
#include <algorithm>

#include "fuzz/support/replay.h"

using namespace sidestep::fuzz;

namespace {

namespace fs = std::filesystem;

bool passes_with_scenario(const fs::path& file) {
  scenario_out = &std::cout;
  return passes(read_input(file));
}

bool all_pass(const fs::path& folder) {
  std::vector<fs::path> files;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder))
    if (entry.is_regular_file()) files.push_back(entry.path());
  if (files.empty()) throw std::runtime_error(folder.string() + ": has no input");
  std::ranges::sort(files);
  for (const fs::path& file : files) {
    // Before the run, so that the name also stands above the report of a crash.
    std::cout << file.lexically_relative(folder).string() << std::endl;
    if (passes(read_input(file))) continue;
    std::cout << "\nThe input is " << file.string() << ". Its scenario:\n";
    passes_with_scenario(file);
    return false;
  }
  std::cout << files.size() << " inputs pass\n";
  return true;
}

}  // namespace

int main(int argc, char** argv) {
  try {
    if (argc != 2) throw std::runtime_error("give one input, or a folder of inputs");
    const fs::path path = argv[1];
    const bool has_passed = fs::is_directory(path) ? all_pass(path) : passes_with_scenario(path);
    return has_passed ? 0 : 1;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 2;
  }
}
