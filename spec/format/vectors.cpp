#include "spec/format/vectors.h"

#include <map>

#include "core/rule.h"
#include "support/json/printable.h"
#include "support/text.h"

namespace sidestep::spec {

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

std::vector<Case> read_vectors(const std::vector<support::TextFile>& files) {
  std::vector<Case> all;
  std::map<std::string, std::string> file_of;
  for (const support::TextFile& file : files) {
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
  return read_vectors(support::read_json_files(paths));
}

}  // namespace sidestep::spec
