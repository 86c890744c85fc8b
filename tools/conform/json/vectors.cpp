#include "conform/json/vectors.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include "core/rule.h"
#include "protocol/json/printable.h"
#include "support/json_document.h"
#include "support/text.h"

namespace sidestep::conform {

namespace fs = std::filesystem;

namespace {

void check_rules(const std::string& file, const Case& c) {
  for (const Expectation& expectation : c.expect)
    for (const std::string& name : expectation.rules)
      if (core::find_rule(name) == nullptr)
        throw FormError(printable(support::join(
            {file, ": case ", c.id, " has an expectation for \"", name, "\", which is not a rule"},
            "")));
}

}  // namespace

std::vector<std::string> vector_files(const std::string& path) {
  std::error_code error;
  if (!fs::is_directory(path, error)) return {path};
  std::vector<std::string> files;
  for (const fs::directory_entry& entry : fs::directory_iterator(path, error))
    if (entry.path().extension() == ".json" && entry.path().filename() != kSchemaFile)
      files.push_back(entry.path().string());
  if (error) throw FormError(path + ": can't be read: " + error.message());
  if (files.empty()) throw FormError(path + ": contains no vector file (*.json)");
  std::ranges::sort(files);
  return files;
}

std::vector<Case> read_vectors(const std::vector<TextFile>& files) {
  std::vector<Case> all;
  std::map<std::string, std::string> file_of;
  for (const TextFile& file : files) {
    for (Case& c : read_cases(file.name, file.text)) {
      check_rules(file.name, c);
      const auto [entry, fresh] = file_of.emplace(c.id, file.name);
      if (!fresh)
        throw FormError(printable(file.name + ": case " + c.id + " is also in " + entry->second));
      all.push_back(std::move(c));
    }
  }
  return all;
}

std::vector<Case> load_vectors(const std::vector<std::string>& paths) {
  std::vector<TextFile> files;
  for (const std::string& path : paths)
    for (const std::string& file : vector_files(path))
      files.push_back({file, support::read_file(file)});
  return read_vectors(files);
}

}  // namespace sidestep::conform
