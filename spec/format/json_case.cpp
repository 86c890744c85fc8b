// The JSON form of cases and vector files. Spec: spec/adapter.md, "A case in a vector file".
#include <algorithm>
#include <boost/json/serialize.hpp>
#include <sstream>

#include "core/rule.h"
#include "spec/format/form_case.h"
#include "support/files.h"
#include "support/json/printable.h"
#include "support/json_document.h"

namespace sidestep::spec {
namespace {

/// Checks that each expectation has an outcome for each event, cites only requirements of its case,
/// and is the only one for its rules.
void check_expectations(const Case& c, const std::string& path) {
  std::set<std::string> seen;
  for (std::size_t i = 0; i < c.expect.size(); ++i) {
    const std::string where = path + ".expect[" + std::to_string(i) + "]";
    if (c.expect[i].outcomes.size() != c.events.size())
      reject(where + ".outcomes", "has " + std::to_string(c.expect[i].outcomes.size()) +
                                      " outcomes for " + std::to_string(c.events.size()) +
                                      " events");
    if (c.expect[i].rules.empty()) reject(where + ".for", "is empty");
    for (const std::string& id : c.expect[i].requirements)
      if (std::ranges::find(c.requirements, id) == c.requirements.end())
        reject(where + ".requirements", id + " is not a requirement of the case");
    for (const std::string& rule : c.expect[i].rules)
      if (!seen.insert(rule).second)
        reject(where + ".for", "rule " + rule + " already has an expectation");
  }
}

std::vector<Case> cases_of_document(const json::value& document) {
  Fields fields(document, "");
  const std::int64_t version = Form<std::int64_t>::read(fields.require("version"), "version");
  if (version != kVectorVersion)
    reject("version", "is " + std::to_string(version) + "; this program supports " +
                          std::to_string(kVectorVersion));
  if (const json::value* edition = fields.find("edition");
      edition && Form<std::int64_t>::read(*edition, "edition") != core::kStrictEdition)
    reject("edition", "this program has edition " + std::to_string(core::kStrictEdition) +
                          " of strict; CHANGELOG.md says what changed");
  std::vector<Case> cases = Form<std::vector<Case>>::read(fields.require("cases"), "cases");
  fields.done();
  std::set<std::string> ids;
  for (std::size_t i = 0; i < cases.size(); ++i) {
    const std::string path = "cases[" + std::to_string(i) + "]";
    if (cases[i].id.empty()) reject(path + ".id", "is missing");
    if (in_brief(cases[i].id, cases[i].id.size()) != cases[i].id)
      reject(path + ".id", "must be a single line of text");
    if (!ids.insert(cases[i].id).second)
      reject(path + ".id", "\"" + cases[i].id + "\" is a duplicate id");
    if (std::ranges::find(kGroups, cases[i].group) == kGroups.end())
      reject(path + ".group", "unknown group \"" + cases[i].group + "\"");
    if (cases[i].events.empty()) reject(path + ".events", "is empty");
    check_expectations(cases[i], path);
  }
  return cases;
}

}  // namespace

json::object to_json(const Case& c, bool vector) {
  json::object out;
  MemberWriter<Case> writer(c, out);
  if (vector)
    Members<Case>::list(writer);
  else
    Members<Case>::for_adapter(writer);
  return out;
}

Case case_from_json(const json::value& value, const std::string& path) {
  Case c = Form<Case>::read(value, path);
  check_expectations(c, path);
  return c;
}

std::vector<Case> read_cases(const std::string& file, std::string_view text) {
  try {
    return cases_of_document(support::parse_document(text));
  } catch (const FormError& error) {
    throw FormError(file + ": " + error.what());
  }
}

std::vector<Case> load_cases(const std::string& file) {
  return read_cases(file, support::read_file(file));
}

void save_cases(const std::string& file, const std::vector<Case>& cases) {
  std::ostringstream out;
  out << "{\"version\":" << kVectorVersion << ",\"cases\":[";
  for (const Case& c : cases)
    out << (&c == &cases.front() ? "\n" : ",\n") << json::serialize(to_json(c, true));
  out << "\n]}\n";
  support::save_file(file, out.str());
}

}  // namespace sidestep::spec
