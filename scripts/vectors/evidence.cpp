// Checks that the case of a bug report fails for a client with the bug.
#include <algorithm>

#include "build.h"

namespace sidestep::vectors {

namespace {

using core::Outcome;

const std::vector<Outcome>* expected(const Draft& d, const std::string& rule) {
  for (const conform::Expectation& e : d.c.expect) {
    if (std::find(e.rules.begin(), e.rules.end(), rule) != e.rules.end()) return &e.outcomes;
  }
  return nullptr;
}

/// A wait or a route query without its timer and its refresh, which only strict has. Other outcomes
/// stay as they are.
Outcome without_timer(Outcome outcome) {
  if (auto* route_query = std::get_if<core::RouteQuery>(&outcome)) route_query->limit = 0;
  return std::holds_alternative<core::Waiting>(outcome) ? core::Waiting{} : outcome;
}

/// The part of an outcome that Java and strict have in common: the broker, and how a send ended.
/// Queue ids differ, because a counter steps before it is read and the position of strict steps
/// after. Limits differ, because strict has its own cap. States differ, too.
Outcome essence(const Outcome& outcome) {
  if (const auto* chosen = std::get_if<core::Chosen>(&outcome))
    return core::Chosen{{chosen->queue.broker, 0}};
  if (const auto* attempt = std::get_if<core::Attempt>(&outcome))
    return core::Attempt{{attempt->queue.broker, 0}, 0, attempt->attempt};
  if (std::holds_alternative<core::Snapshot>(outcome) ||
      std::holds_alternative<core::Detected>(outcome))
    return core::Done{};
  return without_timer(outcome);
}

bool parted(const std::vector<Outcome>& shows, const std::vector<Outcome>& fixed, bool by_essence) {
  if (!by_essence) return shows != fixed;
  return !std::equal(
      shows.begin(), shows.end(), fixed.begin(), fixed.end(),
      [](const Outcome& left, const Outcome& right) { return essence(left) == essence(right); });
}

void judge_pair(const Draft& d, std::vector<std::string>& found) {
  const Evidence& e = d.evidence;
  const std::vector<Outcome>* shows = expected(d, e.shows);
  const std::vector<Outcome>* fixed = expected(d, e.fixed);
  if (shows == nullptr)
    found.push_back("should show the bug in " + e.shows + ", but the case is not for this rule");
  if (fixed == nullptr)
    found.push_back("should be right in " + e.fixed + ", but the case is not for this rule");
  if (e.shows == "strict") found.emplace_back("strict can't be the rule with the bug");
  if (e.shows == "strict" || shows == nullptr || fixed == nullptr ||
      parted(*shows, *fixed, e.fixed == "strict"))
    return;
  found.push_back("does not show the bug: " + e.shows + ", which has it, and " + e.fixed +
                  ", which does not, have the same outcomes");
}

/// A port that claims to be strict and has the bug must fail, too.
void judge_strict(const Draft& d, std::vector<std::string>& found) {
  const Evidence& e = d.evidence;
  const std::vector<Outcome>* shows = expected(d, e.shows);
  const std::vector<Outcome>* strict = expected(d, "strict");
  if (e.shows == "strict" || e.fixed == "strict") return;
  if (shows == nullptr || strict == nullptr || parted(*shows, *strict, true)) return;
  for (const Slip& slip : e.slips) {
    if (std::find(slip.rules.begin(), slip.rules.end(), "strict") != slip.rules.end()) return;
  }
  found.push_back("strict and " + e.shows +
                  " differ only in what the cursor means: add a slip for strict");
}

void judge_slip(const Draft& d, const Slip& slip, const std::string& rule,
                std::vector<std::string>& found) {
  const std::vector<Outcome>* right = expected(d, rule);
  const std::string where = rule + ", event " + std::to_string(slip.event);
  if (right == nullptr || slip.event >= right->size() || slip.wrong.empty()) {
    found.push_back("has no valid slip for " + where);
  } else if (std::find(slip.wrong.begin(), slip.wrong.end(), without_timer((*right)[slip.event])) !=
             slip.wrong.end()) {
    found.push_back("expects the outcome of a client with the bug: " + where);
  }
}

/// The defect must show in the rules that the list names, and in no other rule. The case must have
/// an outcome of strict.
void judge_defect(const Draft& d, const Defect& defect, std::vector<std::string>& found) {
  if (defect.shown_by.empty()) found.emplace_back("the list names no rule with the defect");
  if (defect.shown_by.contains("strict")) found.emplace_back("strict can't have a defect");
  if (expected(d, "strict") == nullptr) found.emplace_back("has no outcome of strict");
  for (const conform::Expectation& e : d.c.expect) {
    for (const std::string& rule : e.rules) {
      const bool named = defect.shown_by.contains(rule);
      if (defect.shows(e.outcomes) == named) continue;
      found.push_back(named ? "does not show the defect in " + rule
                            : "shows the defect in " + rule + ", which the list does not name");
    }
  }
}

}  // namespace

std::vector<std::string> lacks(const Draft& d) {
  if (d.defect) {
    std::vector<std::string> found;
    judge_defect(d, *d.defect, found);
    return found;
  }
  const Evidence& e = d.evidence;
  const bool pair = !e.shows.empty() || !e.fixed.empty();
  const bool elsewhere = !e.not_in_java.empty();
  std::vector<std::string> found;
  if (d.c.issue.empty() == (pair || elsewhere)) {
    found.emplace_back(d.c.issue.empty()
                           ? "has evidence of a bug, but no issue"
                           : "names neither a rule with the bug nor a reason why there is none");
    return found;
  }
  if (pair && elsewhere)
    found.emplace_back("names a rule with the bug, and also a reason why there is none");
  if (elsewhere && e.slips.empty())
    found.emplace_back(
        "no rule has the bug: add a slip that says what a client with the bug would show");
  if (pair) judge_pair(d, found);
  if (pair) judge_strict(d, found);
  for (const Slip& slip : e.slips) {
    for (const std::string& rule : slip.rules) judge_slip(d, slip, rule, found);
  }
  return found;
}

}  // namespace sidestep::vectors
