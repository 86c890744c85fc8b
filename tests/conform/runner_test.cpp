// The runner counts passed, failed and skipped cases, and checks the list of known failures.
#include "conform/runner.h"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "conform/report/failure_groups.h"
#include "conform/report/report.h"
#include "fixtures.h"

namespace sidestep::conform {
namespace {

CheckOptions options_for(const std::string& way) {
  CheckOptions options;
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
  const std::vector<Case> cases = cases_with_trigger();
  const Report report = check_adapter(cases, options_for("good"));
  EXPECT_EQ(report.count(CaseStatus::passed), 4U);
  EXPECT_TRUE(group_failures(report).empty());
}

TEST(Runner, WrongOutcomeFailsAndIsReported) {
  std::vector<Case> cases = cases_with_trigger();
  cases[2].why = "the clock is only a clock";
  cases[2].issue = "example/client #1";
  cases.push_back(clock_case("longer", {1, 2, 3, 666}));
  const Report report = check_adapter(cases, options_for("wrong_outcome"));
  EXPECT_EQ(report.count(CaseStatus::failed), 2U);
  EXPECT_EQ(first_example(report).original->id, "trigger");
  const std::string text = report_text(report);
  for (const char* words : {"trigger", "the clock is only a clock", "example/client #1",
                            "at event 2", "{\"none\":true}", "the clock shows 666 ms"})
    EXPECT_NE(text.find(words), std::string::npos) << words << "\n" << text;
}

TEST(Runner, FailureNamesTheRequirementsOfItsRule) {
  std::vector<Case> cases = cases_with_trigger();
  cases[2].requirements = {"SE-17", "ST-14"};
  EXPECT_NE(report_text(check_adapter(cases, options_for("wrong_outcome")))
                .find("requirements: SE-17, ST-14\n"),
            std::string::npos);
  cases[2].expect[0].requirements = {"SE-17"};
  EXPECT_NE(
      report_text(check_adapter(cases, options_for("wrong_outcome"))).find("requirements: SE-17\n"),
      std::string::npos);
}

TEST(Runner, CasesOfPublicReportsComeFirstAmongEquallyShortFailures) {
  std::vector<Case> cases = cases_with_trigger();
  cases.push_back(clock_case("reported", {1, 2, 666}));
  const auto shortest = [&] {
    return first_example(check_adapter(cases, options_for("wrong_outcome"))).original->id;
  };
  EXPECT_EQ(shortest(), "trigger");
  cases.back().issue = "example/client #1";
  EXPECT_EQ(shortest(), "reported");
  cases.push_back(clock_case("shorter", {666}));
  EXPECT_EQ(shortest(), "shorter");
}

TEST(Runner, CrashFailsItsCase) {
  const std::vector<Case> cases = cases_with_trigger();
  const Report report = check_adapter(cases, options_for("crash"));
  EXPECT_EQ(report.count(CaseStatus::failed), 1U);
  EXPECT_EQ(report.count(CaseStatus::passed), 3U);
  EXPECT_NE(report_text(report).find("signal 11"), std::string::npos);
}

TEST(Runner, CasesThatWereNotRunAreCountedSeparately) {
  std::vector<Case> cases;
  for (int i = 0; i < 7; ++i)
    cases.push_back(clock_case("crash-" + std::to_string(i), {1, 2, 666}));
  cases.push_back(clock_case("short", {1}));
  CheckOptions options = options_for("exit");
  for (const Case& c : cases) options.known_failures.insert(c.id);
  const Report report = check_adapter(cases, options);
  EXPECT_EQ(report.count(CaseStatus::failed), 5U);
  EXPECT_EQ(report.count(CaseStatus::not_run), 3U);
  EXPECT_EQ(report.unexpected(), 0U);
  EXPECT_FALSE(report.clean()) << "known failures do not cover cases that were not run";
  EXPECT_EQ(failures_of_adapter(report).at(0)->original->id, "crash-0");
  EXPECT_EQ(count_groups(report).front().executed, 5U);
  EXPECT_EQ(adapter_errors(report),
            std::vector<std::string>{
                "the adapter crashed 5 times: exited with 3, first in crash-0; stderr: giving up"});
  EXPECT_NE(report_text(report).find("crashed 5 times"), std::string::npos);
  write_junit(report, testing::TempDir() + "crash.xml");
  const std::string junit = contents(testing::TempDir() + "crash.xml");
  EXPECT_NE(junit.find(R"(name="5.2.0.fault_table" tests="8" failures="0" skipped="8")"),
            std::string::npos)
      << junit;
  EXPECT_NE(junit.find(R"(name="not run" tests="1" failures="1")"), std::string::npos) << junit;
}

TEST(Runner, ReportsKeepOnlyTheBeginningOfALongOutcome) {
  const std::vector<Case> cases = cases_with_trigger();
  const Report report = check_adapter(cases, options_for("long_queue"));
  std::size_t kept = 0;
  for (const std::string& line : first_example(report).description) kept += line.size();
  EXPECT_GT(kept, 1000U);
  EXPECT_LT(kept, 10000U);
}

TEST(Runner, RepeatedRuleRunsOnce) {
  CheckOptions options = options_for("good");
  options.rules = {"5.2.0", "5.2.0"};
  const std::vector<Case> cases = cases_with_trigger();
  EXPECT_EQ(check_adapter(cases, options).cases.size(), 4U);
}

TEST(Runner, CountsSkippedCasesByReason) {
  std::vector<Case> cases = cases_with_trigger();
  cases[1].events[0] = core::Pick{};
  cases[1].expect[0].outcomes[0] = core::None{};
  const Report report = check_adapter(cases, options_for("good"));
  EXPECT_EQ(report.count(CaseStatus::skipped), 1U);
  EXPECT_EQ(report.missing(), 1U);
  EXPECT_EQ(count_skips(report).front(),
            std::pair(std::string("does not execute pick"), std::size_t{1}));
}

TEST(Runner, RunsOnlyTheRequestedGroup) {
  std::vector<Case> cases = cases_with_trigger();
  cases[0].group = "index";
  CheckOptions options = options_for("good");
  options.group = "index";
  EXPECT_EQ(check_adapter(cases, options).cases.size(), 1U);
}

TEST(Runner, KnownFailureIsAcceptedAndStaleEntryIsReported) {
  const std::vector<Case> cases = cases_with_trigger();
  CheckOptions options = options_for("wrong_outcome");
  options.known_failures = {"trigger"};
  Report report = check_adapter(cases, options);
  EXPECT_EQ(report.count(CaseStatus::failed), 1U);
  EXPECT_EQ(report.unexpected(), 0U);
  EXPECT_TRUE(report.stale.empty());
  options.known_failures = {"trigger", "one", "gone"};
  report = check_adapter(cases, options);
  EXPECT_EQ(report.stale, (std::vector<std::string>{"gone: no vector has this id", "one: passes"}));
}

TEST(Runner, UnknownRuleIsAnError) {
  EXPECT_THROW(check_adapter(cases_with_trigger(), options_for("unknown_rule")), AdapterError);
}

TEST(Report, JUnitAndHtmlHaveTheSameResults) {
  const std::vector<Case> cases = cases_with_trigger();
  CheckOptions options = options_for("wrong_outcome");
  options.known_failures = {"one"};
  const Report report = check_adapter(cases, options);
  const std::string junit = testing::TempDir() + "report.xml",
                    html = testing::TempDir() + "report.html";
  write_junit(report, junit);
  write_html(report, html);
  EXPECT_NE(contents(junit).find(
                R"(<testsuite name="5.2.0.fault_table" tests="4" failures="1" skipped="0">)"),
            std::string::npos)
      << contents(junit);
  EXPECT_NE(contents(junit).find(
                R"(<testsuites name="sidestep check" tests="5" failures="2" skipped="0">)"),
            std::string::npos);
  EXPECT_NE(contents(html).find("<!DOCTYPE html>"), std::string::npos);
  for (const char* words : {"trigger", "one: passes", "the clock shows 666 ms"})
    EXPECT_NE(contents(html).find(words), std::string::npos) << words;
  EXPECT_THROW(write_junit(report, "/no/such/folder/x.xml"), std::runtime_error);
  EXPECT_THROW(write_html(report, "/no/such/folder/x.html"), std::runtime_error);
}

}  // namespace
}  // namespace sidestep::conform
