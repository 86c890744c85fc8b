// Finds and reads vector files. Spec: spec/adapter.md, "A case in a vector file".
#pragma once

#include <string>
#include <vector>

#include "spec/format/json_form.h"
#include "support/files.h"

namespace sidestep::spec {

/// The cases of all files, in order. Throws FormError for an invalid file, a duplicate id, or an
/// unknown rule.
std::vector<Case> read_vectors(const std::vector<support::TextFile>& files);
/// The same for all vector files of these paths.
std::vector<Case> load_vectors(const std::vector<std::string>& paths);

}  // namespace sidestep::spec
