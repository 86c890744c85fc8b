// Injects the mutants of mutants.json in a copy of the library, each with a switch.
// usage: sidestep_inject LIST SOURCE TARGET
//
// SOURCE is the folder src/sidestep. proptests/README.md describes the members of a mutant.
//
// A mutant that no longer matches the source is listed in TARGET/stale.txt. That fails a test
// instead of the build, so that the other tests can still judge the changed source.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <map>
#include <stdexcept>

#include "tools/common/files.h"
#include "tools/common/json_document.h"

namespace {

using namespace sidestep;

struct Insertion {
  std::size_t position = 0;
  /// The length of the expression that this text opens; npos if it closes one. Of two texts at one
  /// position, the one with the higher value comes first, because one expression may contain
  /// another.
  std::size_t opens = 0;
  std::string text;
};

struct ChangedFile {
  std::string text;
  std::vector<Insertion> insertions;
};

std::string member(const boost::json::value& mutant, std::string_view name) {
  const boost::json::value* found = mutant.as_object().if_contains(name);
  return found == nullptr ? "" : std::string(found->as_string());
}

/// Returns false unless the file has the mutant's text exactly once.
bool add_switch(ChangedFile& file, const boost::json::value& mutant) {
  const std::string old = member(mutant, "old");
  const std::string before = member(mutant, "preceded_by");
  const std::string wanted = before + old + member(mutant, "followed_by");
  const std::size_t found = file.text.find(wanted);
  if (found == std::string::npos || found != file.text.rfind(wanted)) return false;
  const std::size_t begin = found + before.size();
  const std::string opening =
      "(mutants::on(\"" + member(mutant, "name") + "\") ? (" + member(mutant, "new") + ") : (";
  file.insertions.push_back({begin, old.size(), opening});
  file.insertions.push_back({begin + old.size(), std::string::npos, "))"});
  return true;
}

std::string with_switches(ChangedFile file) {
  if (file.insertions.empty()) return file.text;
  // From the end, so that the earlier positions stay valid.
  std::ranges::sort(file.insertions, [](const Insertion& a, const Insertion& b) {
    return a.position != b.position ? a.position > b.position : a.opens < b.opens;
  });
  for (const Insertion& one : file.insertions) file.text.insert(one.position, one.text);
  return "#include \"proptests/mutants/switches.h\"\n" + file.text;
}

void inject(const std::string& list, const std::string& source, const std::string& target) {
  namespace fs = std::filesystem;
  std::map<fs::path, ChangedFile> files;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(source)) {
    if (entry.is_regular_file())
      files[entry.path().lexically_relative(source)].text =
          common::read_file(entry.path().string());
  }

  const boost::json::value mutants = common::parse_document(common::read_file(list));
  std::string stale;
  for (const boost::json::value& mutant : mutants.as_array()) {
    if (add_switch(files[member(mutant, "file")], mutant)) continue;
    stale += member(mutant, "file") + " must have the text of the mutant " +
             member(mutant, "name") + " exactly once; adapt it in " + list + "\n";
  }

  for (const auto& [path, file] : files) {
    const std::string copy = (target / path).string();
    const std::string text = with_switches(file);
    fs::create_directories(target / path.parent_path());
    // An unchanged copy keeps its date, and needs no new build.
    if (!fs::exists(copy) || common::read_file(copy) != text) common::write_file(copy, text);
  }
  common::write_file(target + "/stale.txt", stale);
}

}  // namespace

int main(int argc, char** argv) {
  try {
    if (argc != 4) throw std::runtime_error("usage: sidestep_inject LIST SOURCE TARGET");
    inject(argv[1], argv[2], argv[3]);
    return 0;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
