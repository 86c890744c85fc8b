// Keeps the failures that random cases found, so that they can be checked again on any port.
#pragma once

#include <string>
#include <vector>

#include "conform/json/json_form.h"

namespace sidestep::conform {

/// Writes the case to a file of its own and returns the file's name. Creates the folder. Throws
/// FormError.
std::string save_case(const Case& c, const std::string& folder);

/// The saved cases. Each gets an expectation for every rule, so that it can be checked on any port.
/// Throws FormError.
std::vector<Case> load_saved(const std::vector<std::string>& paths);

}  // namespace sidestep::conform
