// The properties alone must catch each rule of wrong_rules.json, without model and vectors.
// usage: sidestep_wrong_rules [--check | --verdicts] ROOT
//
// The program searches a fixed series of stories. For each wrong rule that Coq refutes, it also
// replays the saved counterexample. Where that one no longer works, it saves a new, shrunk one.
// With
// --check it fails instead. With --verdicts it prints stories for
// formal/strict/compare/verdicts.ml.
#include <algorithm>
#include <iostream>
#include <stdexcept>

#include "proptests/stories.h"
#include "proptests/wrong_rules/switches.h"
#include "proptests/wrong_rules/verdicts.h"
#include "support/delete_parts.h"
#include "support/files.h"
#include "support/json_document.h"

namespace {

using namespace sidestep;

constexpr std::size_t kMostStories = 10000;
constexpr std::size_t kComparedStories = 100;  ///< for each rule

int planted_rule = 0;  ///< from 1; 0: the right rule

const core::Rule& strict_rule() { return *core::find_rule("strict"); }

bool breaks(const std::string& property, const spec::Case& c) {
  return proptests::finding_of(property, strict_rule(), c).kind == proptests::Finding::broken;
}

/// The number of the first story that breaks the property.
std::size_t first_story_against(const std::string& name, const std::string& property) {
  for (std::size_t k = 0; k < kMostStories; ++k) {
    if (breaks(property, proptests::case_of(proptests::fixed_story(k).value(), strict_rule())))
      return k;
  }
  throw std::runtime_error("no story shows that the wrong rule " + name + " breaks " + property);
}

/// The proofs use these cases, too. So this also deletes single events.
spec::Case smallest_case(std::size_t story, const std::string& property) {
  spec::Case c =
      proptests::shrunk_case(proptests::fixed_story(story), property, strict_rule(), true);
  const auto still_break = [&](const std::vector<std::vector<core::Event>>& rests) {
    std::vector<bool> broken;
    spec::Case shorter = c;
    for (auto rest = rests.begin(); rest != rests.end() && (broken.empty() || !broken.back());
         ++rest) {
      shorter.events = *rest;
      broken.push_back(breaks(property, shorter));
    }
    return broken;
  };
  while (
      support::delete_parts(c.events, still_break, std::chrono::steady_clock::time_point::max())) {
  }
  return proptests::cut_at_break(property, strict_rule(), c);
}

/// Whether the case breaks the property with the wrong rule, and not with the right one.
bool tells_apart(const spec::Case& c, const std::string& property) {
  const int wrong = std::exchange(planted_rule, 0);
  const bool breaks_right_rule = breaks(property, c);
  planted_rule = wrong;
  return !breaks_right_rule && breaks(property, c);
}

boost::json::array read_rules(const std::string& root) {
  const std::string file = root + "/proptests/wrong_rules/wrong_rules.json";
  return support::parse_document(support::read_file(file)).as_array();
}

/// The right rule breaks no property, so most stories are played with a wrong one.
void print_all_verdicts(const std::string& root) {
  const int last_rule = static_cast<int>(read_rules(root).size());
  std::size_t story = 0;
  for (planted_rule = 0; planted_rule <= last_rule; ++planted_rule) {
    for (std::size_t i = 0; i < kComparedStories; ++i)
      wrong_rules::print_verdicts(proptests::fixed_story(story++).value(), std::cout);
  }
}

void catch_wrong_rules(const std::string& root, bool only_checks) {
  const std::string file = root + "/formal/counterexamples/properties/wrong-rules.json";
  const std::vector<spec::Case> saved = spec::load_cases(file);
  std::vector<spec::Case> cases;
  for (const boost::json::value& rule : read_rules(root)) {
    ++planted_rule;
    const std::string name(rule.at("name").as_string()), property(rule.at("property").as_string());
    const std::size_t story = first_story_against(name, property);
    std::cout << name << " breaks " << property << " in story " << story + 1 << std::endl;
    if (!rule.as_object().contains("refuted")) continue;
    const auto known = std::ranges::find(saved, name, &spec::Case::id);
    const bool is_saved = known != saved.end() && tells_apart(*known, property);
    if (!is_saved && only_checks)
      throw std::runtime_error("no saved case shows that " + name + " is wrong; run: ./dev update");
    cases.emplace_back(is_saved ? *known : smallest_case(story, property)).id = name;
    if (!tells_apart(cases.back(), property))
      throw std::runtime_error("the right rule breaks " + property +
                               ", too; run: ./dev test proptests");
  }
  if (!only_checks) spec::save_cases(file, cases);
}

}  // namespace

bool wrong_rules::is_on(int number) { return number == planted_rule; }

int main(int argc, char** argv) {
  try {
    const std::string_view option = argc == 3 ? argv[1] : "";
    if (argc != 2 && option != "--check" && option != "--verdicts")
      throw std::runtime_error("usage: sidestep_wrong_rules [--check | --verdicts] ROOT");
    if (option == "--verdicts")
      print_all_verdicts(argv[2]);
    else
      catch_wrong_rules(argv[argc - 1], option == "--check");
    return 0;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
