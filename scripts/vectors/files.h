// Turns drafts into vector files: each case gets its outcomes, and the requirements that hold, for
// each of its rules.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "build.h"
#include "core/rule.h"
#include "ranges.h"

namespace sidestep::vectors {

/// Executes a case as a rule.
using CaseRunner = std::function<std::vector<core::Outcome>(const core::Rule&, const Case&)>;
/// An outcome is written only if both agree on it.
struct CaseRunners {
  CaseRunner core, model;
};

/// Cases of one vector file.
struct File {
  std::string name;
  std::vector<Draft> drafts;
};

/// Fills in the expectations. Rules with the same outcomes and the same requirements share one.
/// Returns complaints:
/// - core and model differ, or core and the outcomes derived by hand;
/// - an id is no requirement, or holds for no rule of the case;
/// - none of the requirements holds for a rule of the case;
/// - a client with the reported bug would pass the case.
std::vector<std::string> complete(Draft& d, const Ranges& ranges, const CaseRunners& runs);

/// Completes all drafts and writes the files. If there is a complaint, it writes none of them. With
/// `check_only` it writes nothing, and a file that is out of date is a complaint. Returns the
/// complaints.
std::vector<std::string> write_files(const std::filesystem::path& folder, std::vector<File> files,
                                     const Ranges& ranges, const CaseRunners& runs,
                                     bool check_only);

}  // namespace sidestep::vectors
