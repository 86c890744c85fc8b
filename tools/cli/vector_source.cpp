#include "cli/vector_source.h"

#include <filesystem>

#include "cli/built_in.h"
#include "cli/repeated_option.h"
#include "support/json_document.h"

namespace sidestep::cli {

CLI::Option* VectorSource::add_to(CLI::App& command) {
  return add_repeated(command, "--vectors", given_,
                      "a vector file, or a folder of vector files; default: those of this program")
      ->type_name("PATH");
}

std::vector<conform::Case> VectorSource::load() const {
  if (!given_.empty()) return conform::load_vectors(given_);
  std::vector<conform::TextFile> files = built_in_vectors();
  std::erase_if(files,
                [](const conform::TextFile& file) { return file.name == conform::kSchemaFile; });
  return conform::read_vectors(files);
}

std::vector<conform::TextFile> VectorSource::files() const {
  if (given_.empty()) return built_in_vectors();
  std::vector<conform::TextFile> files;
  for (const std::string& path : given_) {
    for (const std::string& file : conform::vector_files(path))
      files.push_back({file, support::read_file(file)});
    const std::filesystem::path schema = std::filesystem::path(path) / conform::kSchemaFile;
    if (std::filesystem::exists(schema))
      files.push_back({schema.string(), support::read_file(schema.string())});
  }
  return files;
}

}  // namespace sidestep::cli
