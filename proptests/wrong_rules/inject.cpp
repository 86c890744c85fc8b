// Injects the rules of wrong_rules.json in a copy of the library, each with a switch.
// usage: sidestep_inject LIST SOURCE TARGET
//
// SOURCE is the folder src/sidestep. The members of a wrong rule are:
// - `file`, `old`, `new`: in this file of src/sidestep/core/strict, the expression `new` replaces
// `old`
// - `followed_by`: the text after `old`, if the file has `old` more than once
// - `property`: the property that the wrong rule breaks
// - `refuted`: Coq shows that the theorem of this property is false for the wrong rule
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <map>
#include <stdexcept>

#include "support/files.h"
#include "support/json_document.h"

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

std::string member(const boost::json::value& rule, std::string_view name) {
  const boost::json::value* found = rule.as_object().if_contains(name);
  return found == nullptr ? "" : std::string(found->as_string());
}

void add_switch(ChangedFile& file, const boost::json::value& rule, int number) {
  const std::string old = member(rule, "old"), wanted = old + member(rule, "followed_by");
  const std::size_t begin = file.text.find(wanted);
  if (begin == std::string::npos || begin != file.text.rfind(wanted)) {
    throw std::runtime_error(member(rule, "file") + " must have the text of the wrong rule " +
                             member(rule, "name") + " exactly once; adapt its `old` and `new`");
  }
  const std::string opening =
      "(wrong_rules::on(" + std::to_string(number) + ") ? (" + member(rule, "new") + ") : (";
  file.insertions.push_back({begin, old.size(), opening});
  file.insertions.push_back({begin + old.size(), std::string::npos, "))"});
}

std::string with_switches(ChangedFile file) {
  // From the end, so that the earlier positions stay valid.
  std::ranges::sort(file.insertions, [](const Insertion& a, const Insertion& b) {
    return a.position != b.position ? a.position > b.position : a.opens < b.opens;
  });
  for (const Insertion& one : file.insertions) file.text.insert(one.position, one.text);
  return "#include \"proptests/wrong_rules/switches.h\"\n" + file.text;
}

void inject(const std::string& list, const std::string& source, const std::string& target) {
  using std::filesystem::copy_options;
  std::filesystem::create_directories(target);
  std::filesystem::copy(source, target, copy_options::recursive | copy_options::overwrite_existing);

  const boost::json::value rules = support::parse_document(support::read_file(list));
  std::map<std::string, ChangedFile> files;
  int number = 0;
  for (const boost::json::value& rule : rules.as_array()) {
    const std::string path = "/core/strict/" + member(rule, "file");
    if (!files.contains(path)) files[path].text = support::read_file(source + path);
    add_switch(files[path], rule, ++number);
  }
  for (const auto& [path, file] : files) support::write_file(target + path, with_switches(file));
  support::write_file(target + "/injected", "");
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
