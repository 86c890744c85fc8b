#include "cli/vector_source.h"

#include <filesystem>

#include "check/json/json_document.h"
#include "cli/built_in.h"
#include "cli/repeated_option.h"

namespace sidestep::cli {

CLI::Option* VectorSource::add_to(CLI::App& command) {
  return add_repeated(command, "--vectors", given_, "a vector file, or a folder of vector files; default: those of this program")
      ->type_name("PATH");
}

std::vector<check::Case> VectorSource::load() const {
  if (!given_.empty()) return check::load_vectors(given_);
  std::vector<check::TextFile> files = built_in_vectors();
  std::erase_if(files, [](const check::TextFile& file) { return file.name == check::kSchemaFile; });
  return check::read_vectors(files);
}

std::vector<check::TextFile> VectorSource::files() const {
  if (given_.empty()) return built_in_vectors();
  std::vector<check::TextFile> files;
  for (const std::string& path : given_) {
    for (const std::string& file : check::vector_files(path)) files.push_back({file, check::read_file(file)});
    const std::filesystem::path schema = std::filesystem::path(path) / check::kSchemaFile;
    if (std::filesystem::exists(schema)) files.push_back({schema.string(), check::read_file(schema.string())});
  }
  return files;
}

}  // namespace sidestep::cli
