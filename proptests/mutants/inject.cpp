// Injects the mutants of mutants.json in a copy of the library, each with a switch.
// usage: sidestep_inject LIST SOURCE TARGET
//
// SOURCE is the folder src/sidestep. The members of a mutant are:
// - `file`, `old`, `new`: in this file of src/sidestep/core/strict, the expression `new` replaces
//   `old`
// - `followed_by`: the text after `old`, if the file has `old` more than once
// - `property`: the property that the mutant breaks
// - `refuted`: Coq shows that the theorem of this property is false for the mutant
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <map>
#include <stdexcept>

#include "util/files.h"
#include "util/json_document.h"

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

void add_switch(ChangedFile& file, const boost::json::value& mutant, int number) {
  const std::string old = member(mutant, "old"), wanted = old + member(mutant, "followed_by");
  const std::size_t begin = file.text.find(wanted);
  if (begin == std::string::npos || begin != file.text.rfind(wanted)) {
    throw std::runtime_error(member(mutant, "file") + " must have the text of the mutant " +
                             member(mutant, "name") + " exactly once; adapt its `old` and `new`");
  }
  const std::string opening =
      "(mutants::on(" + std::to_string(number) + ") ? (" + member(mutant, "new") + ") : (";
  file.insertions.push_back({begin, old.size(), opening});
  file.insertions.push_back({begin + old.size(), std::string::npos, "))"});
}

std::string with_switches(ChangedFile file) {
  // From the end, so that the earlier positions stay valid.
  std::ranges::sort(file.insertions, [](const Insertion& a, const Insertion& b) {
    return a.position != b.position ? a.position > b.position : a.opens < b.opens;
  });
  for (const Insertion& one : file.insertions) file.text.insert(one.position, one.text);
  return "#include \"proptests/mutants/switches.h\"\n" + file.text;
}

void inject(const std::string& list, const std::string& source, const std::string& target) {
  using std::filesystem::copy_options;
  std::filesystem::create_directories(target);
  std::filesystem::copy(source, target, copy_options::recursive | copy_options::overwrite_existing);

  const boost::json::value mutants = util::parse_document(util::read_file(list));
  std::map<std::string, ChangedFile> files;
  int number = 0;
  for (const boost::json::value& mutant : mutants.as_array()) {
    const std::string path = "/core/strict/" + member(mutant, "file");
    if (!files.contains(path)) files[path].text = util::read_file(source + path);
    add_switch(files[path], mutant, ++number);
  }
  for (const auto& [path, file] : files) util::write_file(target + path, with_switches(file));
  util::write_file(target + "/injected", "");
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
