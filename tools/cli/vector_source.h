// Finds the vectors: the paths in --vectors, or the vectors that are compiled into the program.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "conform/json/vectors.h"

namespace sidestep::cli {

class VectorSource {
 public:
  CLI::Option* add_to(CLI::App& command);
  std::vector<conform::Case> load() const;
  /// The vector files, and each schema that is in their folder.
  std::vector<conform::TextFile> files() const;

 private:
  std::vector<std::string> given_;
};

}  // namespace sidestep::cli
