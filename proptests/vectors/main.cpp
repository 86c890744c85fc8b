// Writes the test vectors: sidestep_write_vectors [--check] FOLDER
// With --check the program writes nothing, and fails if a file is out of date.
#include <iostream>

#include "util/files.h"
#include "vectors.h"

int main(int argc, char** argv) {
  using namespace sidestep;
  try {
    const bool only_checks = argc == 3 && std::string_view(argv[1]) == "--check";
    if (argc != 2 && !only_checks)
      throw std::runtime_error("usage: sidestep_write_vectors [--check] FOLDER");
    const auto update = [&](const std::string& name, const std::string& text) {
      const std::string file = argv[argc - 1] + ("/" + name);
      if (!only_checks) support::write_file(file, text);
      if (support::read_file(file) != text)
        throw std::runtime_error(file + " is out of date; run: ./dev update");
    };
    for (const std::string rule : {"classic", "modern"}) {
      update(rule + "_selection.txt", testing::selection_vectors(rule));
      update(rule + "_send.json", testing::send_vectors(rule));
    }
    return 0;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
