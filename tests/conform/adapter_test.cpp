// Whatever an adapter does, the run goes on: the faulty case gets the failure, and the other cases
// are judged.
#include "conform/adapter/adapter.h"

#include <gtest/gtest.h>

#include "fixtures.h"

namespace sidestep::conform {
namespace {

using ResultKind = CaseResult::Kind;

struct Misbehaviour {
  const char* name;
  ResultKind kind;    ///< result of the faulty case
  const char* words;  ///< in the detail of the result
};

std::ostream& operator<<(std::ostream& out, const Misbehaviour& misbehaviour) {
  return out << misbehaviour.name;
}

std::vector<CaseResult> run_all(Adapter& adapter, const std::vector<spec::Case>& cases) {
  std::vector<CaseResult> results;
  for (const spec::Case& c : cases) results.push_back(adapter.run(c));
  return results;
}

class FaultInOneCase : public testing::TestWithParam<Misbehaviour> {};

TEST_P(FaultInOneCase, FailsThatCaseOnly) {
  AdapterOptions options = misbehaving(GetParam().name);
  options.limits.memory = std::size_t{200} << 20U;
  const bool waits = GetParam().kind == ResultKind::hung;
  if (waits) options.timeout = std::chrono::milliseconds(3000);
  Adapter adapter(options, "");
  const std::vector<CaseResult> results = run_all(adapter, cases_with_trigger());
  ASSERT_EQ(results.size(), 4U);
  for (const std::size_t neighbour : {0U, 1U, 3U})
    EXPECT_EQ(results[neighbour].kind, ResultKind::outcomes) << results[neighbour].detail;
  EXPECT_EQ(results[2].kind, GetParam().kind);
  EXPECT_NE(results[2].detail.find(GetParam().words), std::string::npos) << results[2].detail;
  adapter.finish();
  EXPECT_TRUE(adapter.incidents().empty());
}

INSTANTIATE_TEST_SUITE_P(
    Misbehaviours, FaultInOneCase,
    testing::Values(Misbehaviour{"crash", ResultKind::crashed, "signal 11"},
                    Misbehaviour{"exit", ResultKind::crashed, "exited with 3"},
                    Misbehaviour{"exit", ResultKind::crashed, "giving up"},
                    Misbehaviour{"hang", ResultKind::hung, "no answer in 3000 ms"},
                    Misbehaviour{"hang_with_child", ResultKind::hung, "no answer"},
                    Misbehaviour{"garbage", ResultKind::garbage, "not JSON"},
                    Misbehaviour{"wrong_shape", ResultKind::garbage, "must be an object"},
                    Misbehaviour{"wrong_count", ResultKind::garbage, "results for"},
                    Misbehaviour{"huge_line", ResultKind::garbage, "more than 1048576 bytes"},
                    Misbehaviour{"flood", ResultKind::garbage, "more than"},
                    Misbehaviour{"partial_line", ResultKind::hung, "no answer"},
                    Misbehaviour{"closes_stdout", ResultKind::crashed, "closed its stdout"},
                    Misbehaviour{"grows", ResultKind::crashed, "used more than 200 MiB of memory"},
                    Misbehaviour{"children_grow", ResultKind::crashed, "used more than 200 MiB"},
                    Misbehaviour{"says_error", ResultKind::refused, "can't do that"},
                    Misbehaviour{"too_few_outcomes", ResultKind::garbage,
                                 "2 outcomes for 3 events"},
                    Misbehaviour{"unknown_outcome", ResultKind::garbage, "outcomes[1]"},
                    Misbehaviour{"name_twice", ResultKind::garbage,
                                 "batch[0].outcomes, byte 34: duplicate key"}),
    [](const auto& given) {
      return std::string(given.param.name) + "_" + std::to_string(given.index);
    });

TEST(Adapter, AnswersAllCases) {
  Adapter adapter(misbehaving("good"), "");
  EXPECT_EQ(adapter.hello().rule, "5.2.0");
  for (const CaseResult& result : run_all(adapter, cases_with_trigger()))
    EXPECT_EQ(result.kind, ResultKind::outcomes);
  adapter.finish();
  EXPECT_TRUE(adapter.incidents().empty());
}

TEST(Adapter, MayCloseStdinWithoutEndingTheProgram) {
  AdapterOptions options = misbehaving("closes_stdin");
  options.timeout = std::chrono::milliseconds(3000);
  Adapter adapter(options, "");
  const std::vector<CaseResult> results = run_all(adapter, cases_with_trigger());
  EXPECT_NE(results[2].kind, ResultKind::outcomes);
  EXPECT_EQ(results[3].kind, ResultKind::outcomes);
}

TEST(Adapter, ManyFailuresDoNotEndTheRun) {
  AdapterOptions options = misbehaving("exit");
  options.max_initial_failures = 2;
  Adapter adapter(options, "");
  std::vector<spec::Case> cases = {clock_case("good", {1})};
  cases.insert(cases.end(), 8, clock_case("trigger", {666}));
  cases.push_back(clock_case("last", {1}));
  const std::vector<CaseResult> results = run_all(adapter, cases);
  EXPECT_EQ(results[8].kind, ResultKind::crashed);
  EXPECT_EQ(results[9].kind, ResultKind::outcomes) << results[9].detail;
}

TEST(Adapter, IsGivenUpIfItNeverAnswers) {
  AdapterOptions options = misbehaving("exit");
  options.max_initial_failures = 2;
  Adapter adapter(options, "");
  const std::vector<CaseResult> results = run_all(adapter, {4, clock_case("trigger", {666})});
  EXPECT_EQ(results[1].kind, ResultKind::crashed);
  EXPECT_EQ(results[2].kind, ResultKind::not_run);
  EXPECT_EQ(results[3].detail, "not run: the adapter failed in each of the first 2 cases");
}

/// An adapter can answer anything, and reports keep what it said.
TEST(Adapter, LongTextsAreCut) {
  for (const char* misbehaviour : {"long_error", "long_member", "long_word"}) {
    AdapterOptions options = misbehaving(misbehaviour);
    Adapter adapter(options, "");
    const CaseResult result = adapter.run(clock_case("trigger", {666}));
    EXPECT_NE(result.kind, ResultKind::outcomes) << misbehaviour;
    EXPECT_LT(result.detail.size(), 2000U) << misbehaviour;
  }
}

TEST(Adapter, BadExitIsAnIncident) {
  for (const auto& [misbehaviour, words] :
       {std::pair("no_exit", "did not exit"), std::pair("bad_exit", "exited with 7"),
        std::pair("answers_twice", "unexpected output to stdout: {\"batch\""),
        std::pair("last_words", "unexpected output to stdout: bye")}) {
    Adapter adapter(misbehaving(misbehaviour), "");
    // one case: in a second one, the extra answer of the first could count as a failed case
    adapter.run(clock_case("only", {1}));
    adapter.finish();
    ASSERT_EQ(adapter.incidents().size(), 1U) << misbehaviour;
    EXPECT_NE(adapter.incidents()[0].find(words), std::string::npos) << adapter.incidents()[0];
  }
}

TEST(Adapter, UnexpectedOutputIsNotAnAnswer) {
  AdapterOptions options = misbehaving("talks_on");
  Adapter adapter(options, "");
  std::vector<spec::Case> cases = {clock_case("one", {1})};
  const std::vector<CaseResult> results = run_all(adapter, cases);
  EXPECT_NE(results[0].kind, ResultKind::outcomes)
      << "the answer to one request must not count for another";
}

struct BadHello {
  const char* misbehaviour;
  const char* words;
};
class UnusableAdapter : public testing::TestWithParam<BadHello> {};

TEST_P(UnusableAdapter, ErrorNamesTheReason) {
  AdapterOptions options = misbehaving(GetParam().misbehaviour);
  if (std::string(GetParam().misbehaviour) == "silent_hello")
    options.start_timeout = std::chrono::milliseconds(1000);
  try {
    Adapter adapter(options, "5.2.0");
    FAIL() << "the adapter was accepted";
  } catch (const AdapterError& error) {
    EXPECT_NE(std::string(error.what()).find(GetParam().words), std::string::npos) << error.what();
  }
}

INSTANTIATE_TEST_SUITE_P(
    Misbehaviours, UnusableAdapter,
    testing::Values(BadHello{"banner", "not JSON"},
                    BadHello{"silent_hello", "1000 ms; it must flush"},
                    BadHello{"exit_before_hello", "libfoo"}, BadHello{"refuses", "rule not served"},
                    BadHello{"other_rule", "answers with rule 4.0.0"},
                    BadHello{"wrong_protocol", "hello.protocol"},
                    BadHello{"unknown_event", "hello.events"},
                    BadHello{"unknown_member", "hello.colour"},
                    BadHello{"long_name", "hello.name: is longer than 200 bytes"},
                    BadHello{"long_version", "hello.version: is longer than 200 bytes"},
                    BadHello{"many_last_words", "stderr:\n80.\n81."}),
    [](const auto& given) { return std::string(given.param.misbehaviour); });

TEST(Adapter, MissingCommandIsAnError) {
  AdapterOptions options;
  options.command = {"no-such-command-here"};
  EXPECT_THROW(Adapter(options, ""), AdapterError);
  options.command = {"/no/such/file"};
  EXPECT_THROW(Adapter(options, ""), AdapterError);
}

}  // namespace
}  // namespace sidestep::conform
