// The inputs in fuzz/corpus/guarantees, which scripts/cmake/embed.cmake compiles into the library.
#pragma once

#include <string>
#include <vector>

#include "sidestep/support/input_reader.h"

namespace sidestep::testing {

struct CorpusFile {
  std::string name;
  std::string bytes;

  /// Valid as long as this file is.
  support::InputReader input() const {
    return {reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()};
  }
};

std::vector<CorpusFile> corpus_files();

}  // namespace sidestep::testing
