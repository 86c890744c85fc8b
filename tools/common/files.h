// Reads and writes text files. Each function throws InvalidInput that starts with the path.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sidestep/support/json/parse.h"

namespace sidestep::common {

inline constexpr std::size_t kMebibyte = std::size_t{1} << 20U;

struct TextFile {
  std::string name, text;
};

/// The text of a regular file of at most 1 GiB, without a byte order mark.
std::string read_file(const std::string& file);
/// The error for a file whose text has a mistake, on one line. If the text is not UTF-8, the error
/// says that first, because it is the likely cause.
InvalidInput invalid_file(const TextFile& file, const std::string& mistake);
/// The files of a folder with this extension, such as ".json", sorted. A folder
/// that does not exist has none.
std::vector<std::string> files_in(const std::string& folder, const std::string& extension);
/// Each path is a file, or a folder with at least one JSON file.
std::vector<TextFile> read_json_files(const std::vector<std::string>& paths);

/// Writes in place, so the file may also be a pipe. The name `-` stands for stdout.
void write_file(const std::string& file, const std::string& text);
/// For a file that a later run reads: it gets the whole text, or stays as it was.
void save_file(const std::string& file, const std::string& text);
/// The saved files that have a text. Prints a note to stderr for each of the others.
std::vector<TextFile> without_empty_files(std::vector<TextFile> files);

/// Both leave no file behind. If the folder does not exist, the nearest existing folder above it
/// must be writable.
void check_writable_file(const std::string& file);
void check_writable_folder(const std::string& folder);

/// Whether two paths name the same file, existing or not.
bool same_file(const std::string& one, const std::string& other);

}  // namespace sidestep::common
