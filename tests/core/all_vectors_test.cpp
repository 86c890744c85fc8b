// Tests of all vectors together.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "conform/json/vectors.h"
#include "core/rule.h"
#include "scripts/vectors/ranges.h"

namespace sidestep::vectors {
namespace {

using Pair = std::pair<std::string_view, std::string_view>;

const std::vector<conform::Case>& all_cases() {
  static const std::vector<conform::Case> all = conform::load_vectors({SPEC_VECTORS});
  return all;
}

/// All pairs of rules that differ in a row of the rule.
std::set<Pair> different_pairs() {
  std::set<Pair> pairs;
  for (const core::Rule& a : core::rules())
    for (const core::Rule& b : core::rules())
      if (a.name < b.name &&
          (a.selection != b.selection || a.send != b.send || a.validation != b.validation))
        pairs.emplace(a.name, b.name);
  return pairs;
}

/// Removes the pairs for which the case expects different outcomes.
void remove_distinguished(const conform::Case& c, std::set<Pair>& pairs) {
  std::map<std::string_view, const std::vector<core::Outcome>*> expected;
  for (const conform::Expectation& e : c.expect)
    for (const std::string& name : e.rules) expected[name] = &e.outcomes;
  std::erase_if(pairs, [&](const Pair& pair) {
    const auto a = expected.find(pair.first), b = expected.find(pair.second);
    return a != expected.end() && b != expected.end() && a->second != b->second &&
           *a->second != *b->second;
  });
}

std::string names(const std::set<Pair>& pairs) {
  std::string text;
  for (const auto& [a, b] : pairs) text += std::string(a) + " and " + std::string(b) + "; ";
  return text;
}

TEST(AllVectors, DistinguishAllDifferentRules) {
  std::set<Pair> pairs = different_pairs();
  EXPECT_GT(pairs.size(), 400U);
  for (const conform::Case& c : all_cases()) remove_distinguished(c, pairs);
  EXPECT_TRUE(pairs.empty()) << names(pairs);
}

TEST(AllVectors, CiteEachRequirementOfStrict) {
  Ranges uncited = read_ranges(SPEC_PAGES);
  for (const conform::Case& c : all_cases())
    for (const std::string& id : c.requirements) uncited.erase(id);
  for (const auto& [id, range] : uncited) EXPECT_FALSE(id.starts_with("ST-")) << id;
}

TEST(AllVectors, CiteOnlyRequirementsOfTheirRules) {
  const Ranges ranges = read_ranges(SPEC_PAGES);
  for (const conform::Case& c : all_cases()) {
    std::set<std::string> together;
    for (const conform::Expectation& e : c.expect) {
      EXPECT_FALSE(e.requirements.empty()) << c.id << ", " << e.rules.front();
      together.insert(e.requirements.begin(), e.requirements.end());
      for (const std::string& id : e.requirements)
        for (const std::string& name : e.rules)
          EXPECT_TRUE(ranges.at(id).contains(name)) << c.id << ", " << name << ": " << id;
    }
    EXPECT_EQ(together, std::set<std::string>(c.requirements.begin(), c.requirements.end()))
        << c.id;
  }
}

}  // namespace
}  // namespace sidestep::vectors
