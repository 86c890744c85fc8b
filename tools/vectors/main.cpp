// Writes the test vectors: sidestep_write_vectors [--check] FOLDER
// With --check the program writes nothing, and fails if a file is out of date.
#include <algorithm>
#include <iostream>

#include "members.h"
#include "release_flags.h"
#include "sidestep/support/text.h"
#include "sidestep/testing/java_release.h"
#include "tools/common/files.h"
#include "tools/common/json_document.h"
#include "vectors.h"

namespace sidestep::testing::vectors {
namespace {

/// The Java releases whose ports run a file.
using Releases = std::vector<std::string>;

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

/// The requirements that the cases test, unless they have one of these flags.
Names tested_without(const json::array& cases, const Names& flags) {
  const auto is_skipped = [&](const std::string& flag) { return flags.contains(flag); };
  Names tested;
  for (const json::value& test : cases)
    if (std::ranges::none_of(member<Names>(test, "flags"), is_skipped))
      tested.merge(member<Names>(test, "requirements"));
  return tested;
}

Names untested_without(const json::array& cases, const Names& flags) {
  Names untested = tested_without(cases, {});
  for (const std::string& requirement : tested_without(cases, flags)) untested.erase(requirement);
  return untested;
}

/// For each flag, the requirements that only its cases test. A case from another Java release does
/// not count, because most ports skip it.
json::object untested_by_flag(const json::object& file) {
  json::array cases;
  for (const json::value& test : file.at("cases").as_array())
    if (!test.as_object().contains("javaRelease")) cases.push_back(test);
  json::object untested;
  for (const auto& flag : file.at("flags").as_object())
    if (const Names lost = untested_without(cases, {std::string(flag.key())}); !lost.empty())
      untested[flag.key()] = json::value_from(lost);
  return untested;
}

/// Splits the releases into ranges whose ports skip the same flags of this file.
json::array skips_by_release(const json::object& file, const Releases& releases) {
  json::array ranges;
  for (const std::string& release : releases) {
    Names flags = flags_skipped_by(release);
    std::erase_if(flags, [&](auto& flag) { return !file.at("flags").as_object().contains(flag); });
    if (ranges.empty() || member<Names>(ranges.back(), "flags") != flags) {
      const Names untested = untested_without(file.at("cases").as_array(), flags);
      ranges.push_back(json::object{{"releases", json::array()},
                                    {"flags", json::value_from(flags)},
                                    {"untested", json::value_from(untested)}});
    }
    ranges.back().as_object().at("releases").as_array().emplace_back(release);
  }
  return ranges;
}

/// Adds `skipByRelease` and `untestedIfSkipped` to the end of the header.
json::object with_skips(const json::object& file, const Releases& releases) {
  json::object members;
  for (const auto& [name, value] : file)
    if (name != "skipByRelease" && name != "untestedIfSkipped" && name != "cases")
      members[name] = value;
  if (!releases.empty()) members["skipByRelease"] = skips_by_release(file, releases);
  members["untestedIfSkipped"] = untested_by_flag(file);
  members["cases"] = file.at("cases");
  return members;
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
                          const Releases& releases, const json::object& file) {
    const std::string text = pretty(with_skips(with_schema(file, schema), releases)) + "\n";
    if (!only_checks) common::write_file(folder + name, text);
    if (common::read_file(folder + name) != text)
      throw std::runtime_error(folder + name + " is out of date; run: ./dev update");
  };
  const auto handwritten = [&](const std::string& name) {
    json::object file = common::parse_document(common::read_file(folder + name)).as_object();
    file["version"] = kVersion;
    return file;
  };
  Releases all;
  for (const std::string rule : {"classic", "modern"}) {
    const IsolationRule isolation = isolation_rule_of(java_release(rule).behaviour);
    Releases releases;
    for (const JavaRelease& release : java_releases())
      if (isolation_rule_of(release.behaviour) == isolation) releases.push_back(release.name);
    update(rule + "_selection.json", "selection", releases, selection_vectors(rule));
    update(rule + "_send.json", "send", releases, send_vectors(rule));
    const std::string exact = rule + "_exact.json";
    update(exact, "selection", releases, exact_vectors(rule, handwritten(exact)));
    all.insert(all.end(), releases.begin(), releases.end());
  }
  for (const std::string stem : {"keys", "route", "validation"})
    update(stem + ".json", stem, all, handwritten(stem + ".json"));
  update("route_extreme.json", "route", all, handwritten("route_extreme.json"));
  update("strict_selection.json", "strict_selection", {}, handwritten("strict_selection.json"));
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
