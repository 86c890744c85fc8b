// The runner counts passed, failed and skipped cases, and checks the list of known failures.
#include "conform/runner.h"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "conform/report/failure.h"
#include "conform/report/report.h"
#include "fixtures.h"

namespace sidestep::conform {
namespace {

VectorOptions options_for(const std::string& way) {
  VectorOptions options;
  options.adapter = misbehaving(way);
  return options;
}

std::string contents(const std::string& file) {
  std::ifstream in(file);
  return {std::istreambuf_iterator<char>(in), {}};
}

/// The example that reports show first.
const CaseReport& first_example(const Report& report) {
  return *group_failures(report).at(0).cases.at(0);
}

TEST(Runner, GoodAdapterPasses) {
  const std::vector<spec::Case> cases = cases_with_trigger();
  const Report report = run_vectors(cases, options_for("good"));
  EXPECT_EQ(report.count(CaseStatus::passed), 4U);
  EXPECT_TRUE(group_failures(report).empty());
}

TEST(Runner, WrongOutcomeFailsAndIsReported) {
  std::vector<spec::Case> cases = cases_with_trigger();
  cases[2].why = "the clock is only a clock";
  cases[2].issue = "example/client #1";
  cases.push_back(clock_case("longer", {1, 2, 3, 666}));
  const Report report = run_vectors(cases, options_for("wrong_outcome"));
  EXPECT_EQ(report.count(CaseStatus::failed), 2U);
  EXPECT_EQ(first_example(report).original->id, "trigger");
  const std::string text = report_text(report);
  for (const char* words : {"trigger", "the clock is only a clock", "example/client #1",
                            "at event 2", "{\"none\":true}", "the clock shows 666 ms"})
    EXPECT_NE(text.find(words), std::string::npos) << words << "\n" << text;
}

TEST(Runner, FailureNamesTheRequirementsOfItsRule) {
  std::vector<spec::Case> cases = cases_with_trigger();
  cases[2].requirements = {"SE-17", "ST-14"};
  EXPECT_NE(report_text(run_vectors(cases, options_for("wrong_outcome")))
                .find("requirements: SE-17, ST-14\n"),
            std::string::npos);
  cases[2].expect[0].requirements = {"SE-17"};
  EXPECT_NE(
      report_text(run_vectors(cases, options_for("wrong_outcome"))).find("requirements: SE-17\n"),
      std::string::npos);
}

TEST(Runner, CasesOfPublicReportsComeFirstAmongEquallyShortFailures) {
  std::vector<spec::Case> cases = cases_with_trigger();
  cases.push_back(clock_case("reported", {1, 2, 666}));
  const auto shortest = [&] {
    return first_example(run_vectors(cases, options_for("wrong_outcome"))).original->id;
  };
  EXPECT_EQ(shortest(), "trigger");
  cases.back().issue = "example/client #1";
  EXPECT_EQ(shortest(), "reported");
  cases.push_back(clock_case("shorter", {666}));
  EXPECT_EQ(shortest(), "shorter");
}

TEST(Runner, TheRequirementWithMostFailuresComesFirstWithItsShortestCase) {
  std::vector<spec::Case> cases{clock_case("alone", {666}), clock_case("long", {1, 2, 666}),
                                clock_case("short", {1, 666}), clock_case("rare", {1, 2, 3, 666})};
  cases[0].requirements = {"FT-1"};
  cases[1].requirements = {"ST-35", "FT-1"};
  cases[2].requirements = {"ST-35"};
  cases[3].requirements = {"ST-25", "ST-35"};
  const std::string text = report_text(run_vectors(cases, options_for("wrong_outcome")));
  EXPECT_NE(text.find("Also: long; rare\n\n== FT-1, 1 failure\nalone "), std::string::npos) << text;
  EXPECT_NE(text.find("== ST-35, 3 failures\nshort "), std::string::npos) << text;
}

TEST(Runner, CrashFailsItsCase) {
  const std::vector<spec::Case> cases = cases_with_trigger();
  const Report report = run_vectors(cases, options_for("crash"));
  EXPECT_EQ(report.count(CaseStatus::failed), 1U);
  EXPECT_EQ(report.count(CaseStatus::passed), 3U);
  EXPECT_NE(report_text(report).find("signal 11"), std::string::npos);
}

TEST(Runner, CasesThatWereNotRunAreCountedSeparately) {
  std::vector<spec::Case> cases;
  for (int i = 0; i < 7; ++i)
    cases.push_back(clock_case("crash-" + std::to_string(i), {1, 2, 666}));
  cases.push_back(clock_case("short", {1}));
  VectorOptions options = options_for("exit");
  for (const spec::Case& c : cases) options.known_failures.insert(c.id);
  const Report report = run_vectors(cases, options);
  EXPECT_EQ(report.count(CaseStatus::failed), 5U);
  EXPECT_EQ(report.count(CaseStatus::not_run), 3U);
  EXPECT_EQ(report.unexpected(), 0U);
  EXPECT_FALSE(report.clean()) << "known failures do not cover cases that were not run";
  EXPECT_EQ(failures_of_adapter(report).at(0)->original->id, "crash-0");
  EXPECT_NE(
      report_text(report).find(
          "the adapter crashed 5 times: exited with 3, first in crash-0; stderr: giving up\n"),
      std::string::npos);
  write_junit(report, testing::TempDir() + "crash.xml");
  const std::string junit = contents(testing::TempDir() + "crash.xml");
  EXPECT_NE(junit.find(R"(name="5.2.0.fault_table" tests="8" failures="0" skipped="8")"),
            std::string::npos)
      << junit;
  EXPECT_NE(junit.find(R"(name="not run" tests="1" failures="1")"), std::string::npos) << junit;
}

TEST(Runner, ReportsKeepOnlyTheBeginningOfALongOutcome) {
  const std::vector<spec::Case> cases = cases_with_trigger();
  const Report report = run_vectors(cases, options_for("long_queue"));
  std::size_t kept = 0;
  for (const std::string& line : first_example(report).description) kept += line.size();
  EXPECT_GT(kept, 1000U);
  EXPECT_LT(kept, 10000U);
}

TEST(Runner, CountsSkippedCasesByReason) {
  std::vector<spec::Case> cases = cases_with_trigger();
  cases[1].events[0] = core::Pick{};
  cases[1].expect[0].outcomes[0] = core::None{};
  const Report report = run_vectors(cases, options_for("good"));
  EXPECT_EQ(report.count(CaseStatus::skipped), 1U);
  EXPECT_EQ(report.missing(), 1U);
  EXPECT_NE(report_text(report).find("skipped, does not execute pick: 1 case\n"),
            std::string::npos);
}

TEST(Runner, RunsOnlyTheRequestedGroupsAndIds) {
  std::vector<spec::Case> cases = cases_with_trigger();
  cases[0].group = "index";
  VectorOptions options = options_for("good");
  options.only = {"index", "four"};
  EXPECT_EQ(run_vectors(cases, options).cases.size(), 2U);
}

TEST(Runner, KnownFailureIsAcceptedAndStaleEntryIsReported) {
  const std::vector<spec::Case> cases = cases_with_trigger();
  VectorOptions options = options_for("wrong_outcome");
  options.known_failures = {"trigger"};
  Report report = run_vectors(cases, options);
  EXPECT_EQ(report.count(CaseStatus::failed), 1U);
  EXPECT_EQ(report.unexpected(), 0U);
  EXPECT_TRUE(report.stale.empty());
  options.known_failures = {"trigger", "one", "gone"};
  report = run_vectors(cases, options);
  EXPECT_EQ(report.stale, (std::vector<std::string>{"gone: no vector has this id", "one: passes"}));
}

TEST(Runner, UnknownRuleIsAnError) {
  EXPECT_THROW(run_vectors(cases_with_trigger(), options_for("unknown_rule")), AdapterError);
}

TEST(Report, JUnitCountsAStaleKnownFailureAsAFailure) {
  const std::vector<spec::Case> cases = cases_with_trigger();
  VectorOptions options = options_for("wrong_outcome");
  options.known_failures = {"one"};
  const Report report = run_vectors(cases, options);
  const std::string junit = testing::TempDir() + "report.xml";
  write_junit(report, junit);
  EXPECT_NE(contents(junit).find(
                R"(<testsuite name="5.2.0.fault_table" tests="4" failures="1" skipped="0">)"),
            std::string::npos)
      << contents(junit);
  EXPECT_NE(contents(junit).find(
                R"(<testsuites name="sidestep conform" tests="5" failures="2" skipped="0">)"),
            std::string::npos);
  EXPECT_THROW(write_junit(report, "/no/such/folder/x.xml"), std::runtime_error);
}

}  // namespace
}  // namespace sidestep::conform
