// The files that are compiled into the program, so that it needs no other file
// (scripts/cmake/embed.cmake).
#pragma once

#include <string>
#include <vector>

#include "tools/common/files.h"

namespace sidestep::cli {

std::vector<common::TextFile> built_in_check_cases();
std::vector<common::TextFile> built_in_pages();         ///< of spec/
std::vector<common::TextFile> built_in_strict_pages();  ///< of spec/strict/

/// The pages of spec/ as one text. The reports of `check` quote their requirements.
inline std::string specification() {
  std::string text;
  for (const auto& pages : {built_in_pages(), built_in_strict_pages()})
    for (const common::TextFile& page : pages) text += "\n" + page.text;
  return text;
}

}  // namespace sidestep::cli
