// Checks before a run that its reports can be written.
#pragma once

#include <string>

namespace sidestep::conform {

/// Both throw std::runtime_error with the path and the reason, and leave no file behind. If the
/// folder does not exist, the nearest existing folder above it must be writable.
void check_writable_file(const std::string& file);
void check_writable_folder(const std::string& folder);

/// Whether two paths name the same file, existing or not.
bool same_file(const std::string& one, const std::string& other);

}  // namespace sidestep::conform
