// sidestep vectors: lists or copies the vectors.
#include <CLI/CLI.hpp>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <memory>

#include "cli/commands.h"
#include "cli/vector_source.h"
#include "support/text.h"

namespace sidestep::cli {

namespace fs = std::filesystem;

namespace {

struct VectorsArguments {
  VectorSource source;
  std::string group, directory;
};

void list(const VectorsArguments& arguments) {
  std::vector<std::vector<std::string>> rows{{"group", "id", "events", "why"}};
  for (const conform::Case& c : arguments.source.load())
    if (arguments.group.empty() || c.group == arguments.group)
      rows.push_back({c.group, c.id, std::to_string(c.events.size()), c.why});
  std::cout << support::table(rows, 4) << support::counted(rows.size() - 1, "case") << "\n";
}

/// Refuses two files of one name: one would overwrite the other.
void check_names(const std::vector<conform::TextFile>& files) {
  std::map<std::string, std::string> file_of;
  for (const conform::TextFile& file : files)
    if (const auto [entry, fresh] =
            file_of.emplace(fs::path(file.name).filename().string(), file.name);
        !fresh)
      throw conform::FormError(file.name + ": has the same name as " + entry->second +
                               ", so only one of them could be written");
}

void write(const VectorsArguments& arguments) {
  const std::vector<conform::TextFile> files = arguments.source.files();
  check_names(files);
  std::error_code error;
  fs::create_directories(arguments.directory, error);
  if (error)
    throw conform::FormError(arguments.directory + ": can't be created: " + error.message());
  for (const conform::TextFile& file : files) {
    const fs::path target = fs::path(arguments.directory) / fs::path(file.name).filename();
    std::ofstream out(target, std::ios::binary);
    out << file.text;
    if (!out.flush()) throw conform::FormError(target.string() + ": can't be written");
  }
  std::cout << support::counted(files.size(), "file") << " written to " << arguments.directory
            << "\n";
}

}  // namespace

void add_vectors(CLI::App& app, int& exit_code) {
  CLI::App* command =
      app.add_subcommand("vectors", "List the test vectors or copy them to a folder");
  command->require_subcommand(1);
  const auto arguments = std::make_shared<VectorsArguments>();
  CLI::App* list_command = command->add_subcommand("list", "List the cases");
  list_command->add_option("--group", arguments->group, "only the cases of this group")
      ->check(CLI::IsMember(
          std::vector<std::string>(conform::kGroups.begin(), conform::kGroups.end())));
  arguments->source.add_to(*list_command);
  list_command->callback([arguments, &exit_code] {
    list(*arguments);
    exit_code = kExitSuccess;
  });
  CLI::App* write_command =
      command->add_subcommand("write", "Copy the vector files and their schema to a folder");
  write_command->add_option("DIR", arguments->directory, "the folder; created if missing")
      ->required()
      ->type_name("");
  arguments->source.add_to(*write_command);
  write_command->callback([arguments, &exit_code] {
    write(*arguments);
    exit_code = kExitSuccess;
  });
}

}  // namespace sidestep::cli
