// Runs the harness of this program without a fuzzer.
#pragma once

#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <string>
#include <vector>

#include "fuzz/support/harness.h"

namespace sidestep::fuzz {

inline std::string read_input(const std::filesystem::path& file) {
  std::ifstream in(file, std::ios::binary);
  if (!in) throw std::runtime_error(file.string() + ": cannot be read");
  return {std::istreambuf_iterator<char>(in), std::istreambuf_iterator<char>()};
}

/// Runs one input. If it breaks a property, prints "found: " and what happened, and returns false.
inline bool passes(const std::string& input) {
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

}  // namespace sidestep::fuzz
