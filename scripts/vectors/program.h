// The command line of the programs that write case files.
#pragma once

#include <CLI/CLI.hpp>
#include <filesystem>
#include <iostream>
#include <string>

#include "ranges.h"

namespace sidestep::vectors {

/// Writes the files of a folder, or only checks that they are up to date. Returns the exit code.
using WriteAll = int(const std::filesystem::path& folder, bool check_only);

inline int run_program(int argc, char** argv, const std::string& about, WriteAll write_all) {
  CLI::App app{about};
  std::string folder;
  bool check_only = false;
  app.add_option("folder", folder, "the folder of the files")
      ->required()
      ->check(CLI::ExistingDirectory);
  app.add_flag("--check", check_only, "write nothing; exit with 1 if a file is out of date");
  CLI11_PARSE(app, argc, argv);
  try {
    return write_all(folder, check_only);
  } catch (const RangeError& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}

}  // namespace sidestep::vectors
