#include "files.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <fstream>
#include <iterator>
#include <sstream>

#include "core/executor.h"
#include "support/text.h"

namespace sidestep::vectors {

namespace {

bool applies(const Draft& d, const core::Rule& rule) {
  if (d.rules == For::all) return true;
  return (d.rules == For::strict) == (rule.name == "strict");
}

std::string text(const core::Outcome& outcome) {
  return boost::json::serialize(spec::to_json(outcome));
}

/// The first difference between two lists of outcomes. Empty: none.
std::string difference(const std::vector<core::Outcome>& left,
                       const std::vector<core::Outcome>& right) {
  for (std::size_t i = 0; i < std::min(left.size(), right.size()); ++i) {
    if (left[i] != right[i])
      return "event " + std::to_string(i) + ": " + text(left[i]) + " against " + text(right[i]);
  }
  return left.size() == right.size() ? "" : "one has more outcomes than the other";
}

std::vector<core::Outcome> with_those_by_hand(std::vector<core::Outcome> outcomes, const Draft& d) {
  for (const auto& [event, outcome] : d.by_hand) outcomes.at(event) = outcome;
  return outcomes;
}

/// The requirements of the case that hold for this rule.
std::vector<std::string> holding(const Case& c, const core::Rule& rule, const Ranges& ranges) {
  std::vector<std::string> ids = c.requirements;
  std::erase_if(ids, [&](const std::string& id) {
    const auto range = ranges.find(id);
    return range == ranges.end() || !range->second.contains(rule.name);
  });
  return ids;
}

bool is_held(const Case& c, const std::string& id) {
  return std::ranges::any_of(c.expect, [&](const spec::Expectation& e) {
    return std::ranges::count(e.requirements, id) > 0;
  });
}

/// Complaints about ids that are no requirement, or that hold for none of the rules of the case.
std::vector<std::string> idle(const Case& c, const Ranges& ranges) {
  std::vector<std::string> complaints;
  for (const std::string& id : c.requirements) {
    if (!ranges.contains(id)) {
      complaints.push_back(c.id + ": " + id + " is not a requirement");
    } else if (!is_held(c, id)) {
      complaints.push_back(c.id + ": " + id + " holds for none of the rules of the case");
    }
  }
  return complaints;
}

void put(Case& c, const core::Rule& rule, const spec::Expectation& expectation) {
  auto same = std::ranges::find_if(c.expect, [&](const spec::Expectation& e) {
    return e.outcomes == expectation.outcomes && e.requirements == expectation.requirements;
  });
  if (same == c.expect.end()) same = c.expect.insert(c.expect.end(), expectation);
  same->rules.emplace_back(rule.name);
}

/// The case with the expectations of strict alone, or with those of the Java releases alone.
Case part_of(Case c, bool strict) {
  for (spec::Expectation& e : c.expect)
    std::erase_if(e.rules, [&](const std::string& name) { return (name == "strict") != strict; });
  std::erase_if(c.expect, [](const spec::Expectation& e) { return e.rules.empty(); });
  std::erase_if(c.requirements, [&](const std::string& id) { return !is_held(c, id); });
  return c;
}

/// The cases of completed drafts.
std::vector<Case> written_cases(const std::vector<Draft>& drafts) {
  std::vector<Case> cases;
  for (const Draft& d : drafts) {
    cases.push_back(d.strict_events.empty() ? d.c : part_of(d.c, false));
    if (d.strict_events.empty()) continue;
    Case& own = cases.emplace_back(part_of(d.c, true));
    own.id += "/strict";
    own.events = d.strict_events;
  }
  return cases;
}

/// One case a line, so that a diff shows the cases that changed.
std::string document(const std::vector<Case>& cases) {
  std::ostringstream out;
  out << "{\"version\":1,\"edition\":" << core::kStrictEdition << ",\"cases\":[\n";
  for (std::size_t i = 0; i < cases.size(); ++i) {
    out << boost::json::serialize(spec::to_json(cases[i], true))
        << (i + 1 < cases.size() ? ",\n" : "\n");
  }
  out << "]}\n";
  return out.str();
}

std::string content(const std::filesystem::path& file) {
  std::ifstream in(file);
  return {std::istreambuf_iterator<char>(in), {}};
}

std::vector<core::Outcome> run_model(const core::Rule& rule, const Case& c) {
  core::Executor model(rule, c.settings);
  std::vector<core::Outcome> outcomes;
  for (const Event& event : c.events) outcomes.push_back(model.step(event));
  return outcomes;
}

/// Fills in the expectations. Rules with the same outcomes and the same requirements share one.
/// Returns the complaints.
std::vector<std::string> complete(Draft& d, const Ranges& ranges) {
  std::vector<std::string> complaints;
  for (const core::Rule& rule : core::rules()) {
    if (!applies(d, rule)) continue;
    const auto complain = [&](const std::string& what) {
      complaints.push_back(support::join({d.c.id, ", ", std::string(rule.name), ": ", what}, ""));
    };
    Case played;
    played.settings = d.c.settings;
    played.events = rule.strict() && !d.strict_events.empty() ? d.strict_events : d.c.events;
    const spec::Expectation expectation{
        {}, core::run(rule, played.settings, played.events), holding(d.c, rule, ranges)};
    const std::string in_model = difference(expectation.outcomes, run_model(rule, played));
    if (!in_model.empty()) complain("core and model differ: " + in_model);
    const std::string by_hand =
        rule.strict()
            ? difference(expectation.outcomes, with_those_by_hand(expectation.outcomes, d))
            : "";
    if (!by_hand.empty()) complain("core and the outcomes derived by hand differ: " + by_hand);
    if (expectation.requirements.empty())
      complain("none of the requirements of the case holds for this rule");
    put(d.c, rule, expectation);
  }
  std::ranges::copy(idle(d.c, ranges), std::back_inserter(complaints));
  return complaints;
}

}  // namespace

std::vector<std::string> write_files(const std::filesystem::path& folder, std::vector<File> files,
                                     const Ranges& ranges, bool check_only) {
  std::vector<std::string> complaints;
  for (File& file : files)
    for (Draft& d : file.drafts)
      std::ranges::copy(complete(d, ranges), std::back_inserter(complaints));
  if (!complaints.empty()) return complaints;
  for (const File& file : files) {
    const std::filesystem::path path = folder / (file.name + ".json");
    const std::string now = document(written_cases(file.drafts));
    if (!check_only) {
      std::ofstream out(path);
      out << now;
      if (!out.flush()) complaints.push_back(path.string() + " can't be written");
    } else if (content(path) != now) {
      complaints.push_back(path.string() + " is out of date; regenerate it with: ./dev update");
    }
  }
  return complaints;
}

}  // namespace sidestep::vectors
