// Writes the test vectors: sidestep_write_vectors [--check] FOLDER
// With --check the program writes nothing, and fails if a file is out of date.
#include <algorithm>
#include <iostream>

#include "members.h"
#include "sidestep/support/text.h"
#include "tools/common/files.h"
#include "tools/common/json_document.h"
#include "vectors.h"

namespace sidestep::testing::vectors {
namespace {

/// Pretty-prints JSON, which Boost.JSON cannot do: a short, flat object or array takes one line.
std::string pretty(const json::value& value, const std::string& indent = "") {
  constexpr std::size_t kMaxLine = 120;
  if (value.is_primitive()) return json::serialize(value);
  const std::string inner = indent + "  ";
  std::vector<std::string> parts;
  if (value.is_object()) {
    for (const auto& member : value.get_object())
      parts.push_back(json::serialize(member.key()) + ": " + pretty(member.value(), inner));
  } else {
    for (const json::value& element : value.get_array()) parts.push_back(pretty(element, inner));
  }
  std::string body = support::join(parts, ", ");
  const bool has_objects = parts.size() > 1 && body.starts_with('{');
  // The selection vectors have hundreds of these steps, which are easier to scan as single lines.
  const bool has_counts = value.is_object() && value.get_object().contains("expectedCounts");
  if ((body.size() > kMaxLine && !has_counts) || has_objects ||
      body.find('\n') != std::string::npos)
    body = "\n" + inner + support::join(parts, ",\n" + inner) + "\n" + indent;
  return value.is_object() ? "{" + body + "}" : "[" + body + "]";
}

/// The requirements of the cases without this flag. A case from another Java release does not
/// count, because most ports skip it.
Names tested_without(const json::array& cases, const std::string& flag) {
  Names tested;
  for (const json::value& test : cases)
    if (!member<Names>(test, "flags").contains(flag) && !test.as_object().contains("javaRelease"))
      tested.merge(member<Names>(test, "requirements"));
  return tested;
}

/// Adds `untestedIfSkipped` to the header: for each flag, the requirements that only its cases
/// test.
json::object with_untested_requirements(json::object file) {
  const json::array cases = file.at("cases").as_array();
  json::object untested;
  for (const auto& flag : file.at("flags").as_object()) {
    std::vector<std::string> lost;
    std::ranges::set_difference(tested_without(cases, ""), tested_without(cases, flag.key()),
                                std::back_inserter(lost));
    if (!lost.empty()) untested[flag.key()] = json::value_from(lost);
  }
  file.erase("cases");  // they stay last
  file["untestedIfSkipped"] = untested;
  file["cases"] = cases;
  return file;
}

/// Adds `schema` to the header, after `format`.
json::object with_schema(const json::object& file, const std::string& schema) {
  json::object members;
  for (const auto& [name, value] : file) {
    if (name != "schema") members[name] = value;
    if (name == "format") members["schema"] = "schemas/" + schema + ".json";
  }
  return members;
}

void write_vectors(const std::string& folder, bool only_checks) {
  const auto update = [&](const std::string& name, const std::string& schema,
                          const json::object& file) {
    const std::string text = pretty(with_untested_requirements(with_schema(file, schema))) + "\n";
    if (!only_checks) common::write_file(folder + name, text);
    if (common::read_file(folder + name) != text)
      throw std::runtime_error(folder + name + " is out of date; run: ./dev update");
  };
  const auto handwritten = [&](const std::string& name) {
    json::object file = common::parse_document(common::read_file(folder + name)).as_object();
    file["version"] = kVersion;
    return file;
  };
  for (const std::string rule : {"classic", "modern"}) {
    update(rule + "_selection.json", "selection", selection_vectors(rule));
    update(rule + "_send.json", "send", send_vectors(rule));
    const std::string exact = rule + "_exact.json";
    update(exact, "selection", exact_vectors(rule, handwritten(exact)));
  }
  for (const std::string stem : {"keys", "route", "strict_selection", "validation"})
    update(stem + ".json", stem, handwritten(stem + ".json"));
  update("route_extreme.json", "route", handwritten("route_extreme.json"));
}

}  // namespace
}  // namespace sidestep::testing::vectors

int main(int argc, char** argv) {
  try {
    const bool only_checks = argc == 3 && std::string_view(argv[1]) == "--check";
    if (argc != 2 && !only_checks)
      throw std::runtime_error("usage: sidestep_write_vectors [--check] FOLDER");
    sidestep::testing::vectors::write_vectors(std::string(argv[argc - 1]) + "/", only_checks);
    return 0;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
