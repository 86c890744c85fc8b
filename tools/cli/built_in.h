// The files that are compiled into the program, so that it needs no other file
// (scripts/cmake/embed.cmake).
#pragma once

#include <string>
#include <vector>

#include "util/files.h"

namespace sidestep::cli {

std::vector<util::TextFile> built_in_check_cases();
std::vector<util::TextFile> built_in_pages();         ///< of spec/
std::vector<util::TextFile> built_in_strict_pages();  ///< of spec/strict/
std::vector<util::TextFile> built_in_properties_page();

/// The pages of spec/ as one text.
inline std::string specification() {
  std::string text;
  for (const auto& pages : {built_in_pages(), built_in_strict_pages()})
    for (const util::TextFile& page : pages) text += "\n" + page.text;
  return text;
}

}  // namespace sidestep::cli
