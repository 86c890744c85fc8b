// A report names the requirements that a client breaks, the worst for users first, and the Java
// releases that behave like the client.
#include "conform/report/failure_groups.h"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "conform/report/report.h"
#include "conform/report/similar_releases.h"
#include "fixtures.h"

namespace sidestep::conform {
namespace {

const core::Outcome kQueueA = core::Chosen{{"a", 0}}, kQueueB = core::Chosen{{"b", 0}},
                    kOtherQueueA = core::Chosen{{"a", 1}}, kQueueZ = core::Chosen{{"z", 0}};

TEST(Impact, RanksWhatUsersSee) {
  const auto impact = [](const core::Outcome& expected, const core::Outcome& got) {
    return impact_of({0, "", expected, got});
  };
  const core::Outcome attempt = core::Attempt{{"a", 0}, 1000, 2}, end = core::Finished{};
  EXPECT_EQ(impact(attempt, end), Impact::send_fails);
  EXPECT_EQ(impact(kQueueA, core::None{}), Impact::send_fails);
  EXPECT_EQ(impact(kQueueA, core::Fault{}), Impact::send_fails);
  EXPECT_EQ(impact(kQueueA, kQueueB), Impact::wrong_broker);
  EXPECT_EQ(impact(kQueueA, kOtherQueueA), Impact::wrong_queue);
  EXPECT_EQ(impact(core::Published{}, core::Fault{}), Impact::wrong_list);
  EXPECT_EQ(impact(end, attempt), Impact::wrong_end);
  EXPECT_EQ(impact(core::Snapshot{}, core::Snapshot{}), Impact::wrong_state);
}

/// A report with a failure for each entry: id, requirements, harm, number of events.
struct FailureSpec {
  const char* id;
  std::vector<std::string> requirements;
  Impact impact;
  std::size_t events;
};
struct ReportFixture {
  std::vector<Case> cases;
  Report report;
  explicit ReportFixture(const std::vector<FailureSpec>& failures) {
    for (const FailureSpec& f : failures) {
      cases.push_back(clock_case(f.id, {1}));
      cases.back().requirements = f.requirements;
    }
    for (std::size_t i = 0; i < failures.size(); ++i) {
      CaseReport entry;
      entry.original = &cases[i];
      entry.rule = "5.2.0";
      entry.status = CaseStatus::failed;
      entry.impact = failures[i].impact;
      entry.events = failures[i].events;
      entry.description = {failures[i].id};
      report.cases.push_back(entry);
    }
  }
};

TEST(FailureGroup, TheWorstRequirementComesFirstWithItsShortestCase) {
  const ReportFixture made({{"state", {"FT-1"}, Impact::wrong_state, 1},
                            {"long", {"ST-35", "FT-1"}, Impact::send_fails, 9},
                            {"short", {"ST-35"}, Impact::wrong_broker, 3},
                            {"rare", {"ST-25", "ST-35"}, Impact::send_fails, 5}});
  const std::vector<FailureGroup> groups = group_failures(made.report);
  ASSERT_EQ(groups.size(), 2U);
  EXPECT_EQ(groups[0].title(), "ST-35, 3 cases: sends fail that could succeed");
  EXPECT_EQ(groups[0].cases[0]->original->id, "short");
  EXPECT_EQ(groups[1].title(), "FT-1, 1 case: the state is wrong");
}

TEST(FailureGroup, NamesTheKnownBug) {
  ReportFixture made({{"plain", {"ST-35"}, Impact::send_fails, 1},
                      {"reported", {"ST-35"}, Impact::send_fails, 2}});
  EXPECT_EQ(group_failures(made.report)[0].known_bug(), "");
  made.report.cases[0].similar_releases = "Java 4.0.0";
  EXPECT_EQ(group_failures(made.report)[0].known_bug(), "like Java 4.0.0");
  made.cases[1].issue = "apache/rocketmq#1576";
  EXPECT_EQ(group_failures(made.report)[0].known_bug(), "public report: apache/rocketmq#1576");
  made.report.cases[1].similar_releases = "Java 4.0.0 to 4.7.1";
  EXPECT_EQ(group_failures(made.report)[0].known_bug(),
            "like Java 4.0.0 to 4.7.1: apache/rocketmq#1576");
}

/// A retry that returns to the broker that has just failed: apache/rocketmq#1576.
TEST(SimilarReleases, FindsTheReleasesWithTheSameBug) {
  Case c;
  c.events = {core::SetRoute{"T", 0, false, route_of({"a", "b"}, 2), std::nullopt, std::nullopt},
              core::SetCursor{"T", 0, 0}, core::Select{"T", 0, "a", true, {}, {}},
              core::Select{"T", 0, "a", true, {}, {}}};
  const auto similar_releases = [&](const core::Outcome& third, std::size_t events) {
    const std::vector<core::Outcome> got = {
        core::Published{{{"a", 0}, {"a", 1}, {"b", 0}, {"b", 1}}, false, true}, core::Done{}, third,
        kQueueZ};
    return find_similar_releases(c, got, events, hello_of({}));
  };
  EXPECT_EQ(similar_releases(kOtherQueueA, 3), "Java 4.0.0 to 5.1.0");
  EXPECT_EQ(similar_releases(kQueueB, 3), "Java 5.1.1 to 5.5.0");
  EXPECT_EQ(similar_releases(kQueueZ, 3), "");
  EXPECT_EQ(similar_releases(kQueueB, 4), "") << "no release takes the fourth outcome";
}

TEST(Markdown, IsShortAndShowsTextAsItIs) {
  std::vector<FailureSpec> failures;
  std::vector<std::string> names;
  for (int i = 0; i < 30; ++i) names.push_back("SL-" + std::to_string(100 + i));
  for (const std::string& name : names) failures.push_back({"case", {name}, Impact::send_fails, 1});
  ReportFixture made(failures);
  Hello hello = hello_of({});
  hello.name = "<b>|client";
  made.report.adapters = {hello};
  for (CaseReport& entry : made.report.cases) entry.description = {"```", std::string(50000, 'x')};
  const std::string file = testing::TempDir() + "summary.md";
  write_markdown(made.report, file);
  std::ifstream in(file);
  const std::string text{std::istreambuf_iterator<char>(in), {}};
  EXPECT_LT(text.size(), 60000U);
  EXPECT_NE(text.find("### \\<b\\>\\|client"), std::string::npos) << text.substr(0, 200);
  EXPECT_NE(text.find("\n````text\n```\nxxx"), std::string::npos);
  EXPECT_NE(text.find("20 more requirements failed"), std::string::npos);
  EXPECT_THROW(write_markdown(made.report, "/no/such/folder/x.md"), std::runtime_error);
}

}  // namespace
}  // namespace sidestep::conform
