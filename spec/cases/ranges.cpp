#include "ranges.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <regex>

#include "core/rule.h"

namespace sidestep::vectors {

namespace {

using ReleaseNumber = std::array<int, 3>;

constexpr std::string_view kStrict = "strict";

ReleaseNumber version_of(const std::smatch& match, std::size_t first) {
  return {std::stoi(match[first]), std::stoi(match[first + 1]), std::stoi(match[first + 2])};
}

ReleaseNumber version_of(std::string_view release) {
  static const std::regex kVersion(R"((\d+)\.(\d+)\.(\d+))");
  std::smatch match;
  const std::string text(release);
  std::regex_match(text, match, kVersion);
  return version_of(match, 1);
}

/// The rules for which `holds` is true. The releases are ordered by their numbers, as in
/// core::rules().
template <class Holds>
Range rules_where(Holds holds) {
  Range range;
  for (const core::Rule& rule : core::rules())
    if (holds(rule.name)) range.insert(rule.name);
  return range;
}

Range everything() {
  return rules_where([](std::string_view) { return true; });
}
Range java() {
  return rules_where([](std::string_view name) { return name != kStrict; });
}
Range releases_between(const ReleaseNumber& first, const ReleaseNumber& last) {
  return rules_where([&](std::string_view name) {
    return name != kStrict && first <= version_of(name) && version_of(name) <= last;
  });
}

/// Reads one page line by line.
class SpecPageReader {
 public:
  SpecPageReader(std::string name, Ranges& ranges) : name_(std::move(name)), ranges_(ranges) {}

  void read(const std::string& line) {
    ++number_;
    if (line.starts_with("#"))
      section_ = section_of(line);
    else if (static const std::regex kIsRequirement(R"(- \*\*[A-Z]{2}-\d+\*\*.*)");
             std::regex_match(line, kIsRequirement))
      requirement(line);
  }

  /// SCOPE [and SCOPE]…
  Range range_of(const std::string& text) const {
    static const std::regex kAnd(" and ");
    Range range;
    for (std::sregex_token_iterator scope(text.begin(), text.end(), kAnd, -1), end; scope != end;
         ++scope) {
      Range more = scope_of(*scope);
      std::erase_if(more, [&](std::string_view name) { return !section_.contains(name); });
      if (more.empty()) complain("\"" + scope->str() + "\" includes no rule of this section");
      const std::size_t before = range.size() + more.size();
      range.merge(more);
      if (range.size() != before)
        complain("\"" + scope->str() + "\" overlaps an earlier part of the range");
    }
    return range;
  }

 private:
  [[noreturn]] void complain(const std::string& complaint) const {
    throw RangeError(name_ + ":" + std::to_string(number_) + ": " + complaint);
  }

  Range section_of(const std::string& heading) const {
    static const std::regex kOfSome(R"(## (strict|Java releases)(: .+)?)");
    std::smatch match;
    if (std::regex_match(heading, match, kOfSome))
      return match[1] == std::string(kStrict) ? Range{kStrict} : java();
    if (heading.find(kStrict) != std::string::npos ||
        heading.find("Java releases") != std::string::npos)
      complain(
          "a heading that limits the rules begins with \"## strict\" or \"## Java releases\"; more "
          "words follow after \": \"");
    return everything();
  }

  void requirement(const std::string& line) {
    static const std::regex kLine(R"(- \*\*([A-Z]{2}-\d+)\*\* (?:MUST|SHOULD)(?:, ([^:]+))?: .+)");
    std::smatch match;
    if (!std::regex_match(line, match, kLine))
      complain(
          "a requirement looks like \"- **ID** MUST: …\" or \"- **ID** MUST, RANGE: …\" (or "
          "SHOULD)");
    const Range range = match[2].matched ? range_of(match[2]) : section_;
    if (!ranges_.emplace(match[1], range).second) complain(match[1].str() + " is already defined");
  }

  Range scope_of(const std::string& text) const {
    static const std::regex kScope(
        R"((?:(up to|from) )?(\d+)\.(\d+)\.(\d+)(?: to (\d+)\.(\d+)\.(\d+))?)");
    if (text == "`strict`") return {kStrict};
    if (text == "Java releases") return java();
    std::smatch match;
    if (!std::regex_match(text, match, kScope) || (match[1].matched && match[5].matched))
      complain("\"" + text +
               "\" is no range; use `strict`, Java releases, up to V, from V, V to V, or V");
    const ReleaseNumber version = version_of(match, 2);
    if (match[1] == "up to") return releases_between({}, version);
    known(version, text);
    if (match[1] == "from") return releases_between(version, {999, 0, 0});
    return releases_between(version, match[5].matched ? version_of(match, 5) : version);
  }

  /// A range must begin with a rule, because each rule is the first release with its behaviour.
  void known(const ReleaseNumber& first, const std::string& text) const {
    if (releases_between(first, first).empty())
      complain("\"" + text +
               "\" begins with a release that is no rule (sidestep list rules lists them)");
  }

  std::string name_;
  Ranges& ranges_;
  Range section_ = everything();
  int number_ = 0;
};

}  // namespace

Ranges read_ranges(const std::filesystem::path& folder) {
  Ranges ranges;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
    if (entry.path().extension() != ".md") continue;
    std::ifstream page(entry.path());
    if (!page) throw RangeError(entry.path().string() + ": can't be read");
    SpecPageReader reader(entry.path().filename().string(), ranges);
    for (std::string line; std::getline(page, line);) reader.read(line);
  }
  if (ranges.empty()) throw RangeError(folder.string() + ": no page (*.md) has a requirement");
  return ranges;
}

}  // namespace sidestep::vectors
