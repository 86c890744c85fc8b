// Runs a harness without a fuzzer, so that every build can replay a corpus.
//
//   sidestep_NAME_replay FOLDER          runs each input, and stops at the first that fails
//   sidestep_NAME_replay FILE            runs one input, and tells its story
//   sidestep_NAME_replay --shrink FILE   prints the bytes of a simpler input that fails, too
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <vector>

#include "fuzz/harness.h"
#include "fuzz/replay.h"

namespace sidestep::fuzz {

bool passes(const std::string& input) {
  // no spare room, so that the sanitizer sees each read past the end
  const std::vector<std::uint8_t> bytes(input.begin(), input.end());
  try {
    LLVMFuzzerTestOneInput(bytes.data(), bytes.size());
    return true;
  } catch (const std::exception& error) {
    std::cout << "found: " << error.what() << std::endl;
    return false;
  }
}

namespace {

namespace fs = std::filesystem;

std::string read_input(const fs::path& file) {
  std::ifstream in(file, std::ios::binary);
  if (!in) throw std::runtime_error(file.string() + ": can't be read");
  return {std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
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
    std::cout << "The input is " << file.string() << "\n";
    return false;
  }
  std::cout << files.size() << " inputs pass\n";
  return true;
}

bool run(const std::vector<std::string>& arguments) {
  if (arguments.size() == 2 && arguments[0] == "--shrink") {
    const std::string shrunk = shrink(read_input(arguments[1]));
    return static_cast<bool>(std::cout << shrunk << std::flush);
  }
  if (arguments.size() != 1) throw std::runtime_error("give FOLDER, FILE, or --shrink FILE");
  if (fs::is_directory(arguments[0])) return all_pass(arguments[0]);
  story_out = &std::cout;
  return passes(read_input(arguments[0]));
}

}  // namespace
}  // namespace sidestep::fuzz

int main(int argc, char** argv) {
  try {
    return sidestep::fuzz::run({argv + 1, argv + argc}) ? 0 : 1;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 2;
  }
}
