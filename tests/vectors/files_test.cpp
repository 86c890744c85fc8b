// The generator writes its files only if core and model agree on every case, and each rule of a
// case has a requirement.
#include "scripts/vectors/files.h"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "core/executor.h"

namespace sidestep::vectors {
namespace {

namespace fs = std::filesystem;

std::vector<core::Outcome> run(const core::Rule& rule, const Case& c) {
  return core::run(rule, c.settings, c.events);
}

/// The core, with one outcome of 4.8.0 changed.
std::vector<core::Outcome> run_with_changed_outcome(const core::Rule& rule, const Case& c) {
  std::vector<core::Outcome> outcomes = run(rule, c);
  if (rule.name == "4.8.0") outcomes.back() = core::None{};
  return outcomes;
}

Ranges ranges() {
  Ranges all;
  for (const core::Rule& rule : core::rules()) {
    all["SE-1"].insert(rule.name);
    all[rule.name == "strict" ? "SE-3" : "SE-2"].insert(rule.name);
  }
  return all;
}

Draft one_selection(std::vector<std::string> requirements) {
  return draft("one", "selection", "a selection", std::move(requirements),
               {route(std::vector<RouteBroker>{{"a", 1}}), cursor(0), select()});
}

std::vector<std::string> errors_of(Draft d, const CaseRunner& model = run) {
  return complete(d, ranges(), {run, model});
}

/// A folder with an outdated file sound.json.
class Files : public testing::Test {
 protected:
  void SetUp() override {
    fs::remove_all(folder);
    fs::create_directories(folder);
    std::ofstream(folder / "sound.json") << "old";
  }
  void TearDown() override { fs::remove_all(folder); }

  std::vector<std::string> write_both(const vectors::CaseRunner& model,
                                      bool check_only = false) const {
    Draft other = one_selection({"SE-1"});
    other.c.events = {clock(1)};
    return write_files(folder, {{"sound", {other}}, {"other", {one_selection({"SE-1"})}}}, ranges(),
                       {run, model}, check_only);
  }
  std::string read_sound_json() const {
    std::ifstream in(folder / "sound.json");
    return {std::istreambuf_iterator<char>(in), {}};
  }

  const fs::path folder =
      fs::path(testing::TempDir()) /
      ("sidestep_files_" +
       std::string(testing::UnitTest::GetInstance()->current_test_info()->name()));
};

TEST(Complete, GroupsRulesWithEqualOutcomesAndRequirements) {
  Draft d = one_selection({"SE-1", "SE-2", "SE-3"});
  EXPECT_TRUE(complete(d, ranges(), {run, run}).empty());
  std::size_t rules = 0;
  for (const conform::Expectation& e : d.c.expect) {
    const bool strict = e.rules.front() == "strict";
    EXPECT_EQ(e.requirements, (std::vector<std::string>{"SE-1", strict ? "SE-3" : "SE-2"}));
    rules += e.rules.size();
  }
  EXPECT_EQ(rules, core::rules().size());
  EXPECT_EQ(d.c.expect.back().rules, std::vector<std::string>{"strict"});
}

TEST(Complete, ReportsADifferenceBetweenCoreAndModel) {
  const std::vector<std::string> all = errors_of(one_selection({"SE-1"}), run_with_changed_outcome);
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(all[0],
            "selection/one, 4.8.0: core and model differ: event 2: {\"queue\":[\"a\",0]} against "
            "{\"none\":true}");
}

TEST(Complete, ReportsADifferenceFromOutcomesDerivedByHand) {
  Draft d = one_selection({"SE-1"});
  d.by_hand[2] = core::Chosen{{"a", 0}};
  EXPECT_TRUE(errors_of(d).empty());
  d.by_hand[2] = core::None{};
  ASSERT_EQ(errors_of(d).size(), 1U);
  EXPECT_EQ(errors_of(d)[0].rfind(
                "selection/one, strict: core and the outcomes derived by hand differ: event 2", 0),
            0U);
}

TEST(Complete, ReportsARuleWithoutARequirement) {
  EXPECT_EQ(errors_of(one_selection({"SE-2"})),
            std::vector<std::string>{
                "selection/one, strict: none of the requirements of the case holds for this rule"});
}

TEST(Complete, ReportsAnUnknownOrUnusedRequirement) {
  EXPECT_EQ(errors_of(one_selection({"SE-1", "XX-99"})),
            std::vector<std::string>{"selection/one: XX-99 is not a requirement"});
  Draft d = one_selection({"SE-1", "SE-3"});
  d.rules = For::java;
  EXPECT_EQ(errors_of(d), std::vector<std::string>{
                              "selection/one: SE-3 holds for none of the rules of the case"});
}

TEST_F(Files, AreNotWrittenIfCoreAndModelDisagree) {
  EXPECT_EQ(write_both(run_with_changed_outcome).size(), 2U);
  EXPECT_EQ(read_sound_json(), "old");
  EXPECT_FALSE(fs::exists(folder / "other.json"));
}

TEST_F(Files, AreUpToDateAfterWriting) {
  EXPECT_EQ(write_both(run, true).size(), 2U);
  EXPECT_EQ(read_sound_json(), "old");
  EXPECT_TRUE(write_both(run).empty());
  EXPECT_TRUE(write_both(run, true).empty());
  EXPECT_EQ(conform::load_cases((folder / "sound.json").string()).size(), 1U);
}

TEST_F(Files, GiveStrictACaseOfItsOwnForItsOwnEvents) {
  Draft d = one_selection({"SE-2", "SE-3"});
  d.strict_events = {select()};
  ASSERT_TRUE(write_files(folder, {{"sound", {d}}}, ranges(), {run, run}, false).empty());
  const std::vector<Case> cases = conform::load_cases((folder / "sound.json").string());
  ASSERT_EQ(cases.size(), 2U);
  EXPECT_EQ(cases[0].events, d.c.events);
  EXPECT_EQ(cases[0].requirements, std::vector<std::string>{"SE-2"});
  EXPECT_EQ(cases[1].id, "selection/one/strict");
  EXPECT_EQ(cases[1].events, d.strict_events);
  ASSERT_EQ(cases[1].expect.size(), 1U);
  EXPECT_EQ(cases[1].expect[0].rules, std::vector<std::string>{"strict"});
  EXPECT_EQ(cases[1].expect[0].outcomes, std::vector<core::Outcome>{core::None{}});
}

}  // namespace
}  // namespace sidestep::vectors
