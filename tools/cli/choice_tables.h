// The rows of choices as text tables.
#pragma once

#include <string>
#include <vector>

namespace sidestep::cli {

/// For support::table. The first row is the head.
using TextTable = std::vector<std::vector<std::string>>;

/// Each release (and strict) with its row of each table.
TextTable release_table();
TextTable selection_table();
TextTable send_table();
TextTable validation_table();

}  // namespace sidestep::cli
