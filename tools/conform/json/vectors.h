// Finds and reads vector files. Spec: spec/adapter.md, "A case in a vector file".
#pragma once

#include <string>
#include <vector>

#include "conform/json/json_form.h"

namespace sidestep::conform {

/// The name of the vectors' JSON Schema in their folder.
inline constexpr const char* kSchemaFile = "schema.json";

struct TextFile {
  std::string name, text;
};

/// The path itself, or the *.json files of a folder except the schema, sorted by name. Throws
/// FormError if there is none.
std::vector<std::string> vector_files(const std::string& path);

/// The cases of all files, in order. Throws FormError for an invalid file, a duplicate id, or an
/// unknown rule.
std::vector<Case> read_vectors(const std::vector<TextFile>& files);
/// The same for all vector files of these paths.
std::vector<Case> load_vectors(const std::vector<std::string>& paths);

}  // namespace sidestep::conform
