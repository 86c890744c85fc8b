// Turns drafts into vector files: each case gets its outcomes, and the requirements that hold, for
// each of its rules.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "build.h"
#include "core/rule.h"
#include "ranges.h"

namespace sidestep::vectors {

/// Cases of one vector file.
struct File {
  std::string name;
  std::vector<Draft> drafts;
};

/// Completes all drafts and writes the files. If there is a complaint, it writes none of them. With
/// `check_only` it writes nothing, and a file that is out of date is a complaint. Returns the
/// complaints:
/// - core and model differ, or core and the outcomes derived by hand;
/// - an id is no requirement, or holds for no rule of the case;
/// - none of the requirements holds for a rule of the case.
std::vector<std::string> write_files(const std::filesystem::path& folder, std::vector<File> files,
                                     const Ranges& ranges, bool check_only);

}  // namespace sidestep::vectors
