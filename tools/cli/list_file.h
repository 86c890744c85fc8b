// The file of --known-failures, as `check` and `conform` read and write it. It has an entry on each
// line, and `#` starts a comment.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "tools/common/files.h"

namespace sidestep::cli {

/// A file that does not exist has no text. Throws InvalidInput.
common::TextFile read_list(const std::string& file);

/// Passes each different entry to `read`: a line without its comment, and with one space between
/// its words. If `read` throws InvalidInput, this adds the file and the line to the error.
void read_entries(const common::TextFile& list,
                  const std::function<void(const std::string& entry)>& read);

/// Gives what an entry is about. It replaces an entry with the same subject.
using SubjectOf = std::function<std::string(const std::string& entry)>;

/// Writes a list with exactly these entries, and says so on stderr. The comments of the file stay,
/// except for those of entries that go without a replacement. Throws InvalidInput.
void write_list(const std::string& file, const std::set<std::string>& entries,
                const SubjectOf& subject_of = std::identity());

}  // namespace sidestep::cli
