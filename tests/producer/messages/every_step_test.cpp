// Runs a conversation between producer and servers again and again. Each time, another step fails,
// in each way that it can fail. After every run, find_violations() checks:
// - each send had exactly one outcome, within its time limit, and nothing stays pending;
// - only a broker that failed is avoided, and only for a failure that says something about the
//   broker;
// - later, every broker is used again.
#include <gtest/gtest.h>

#include <map>
#include <random>
#include <vector>

#include "tests/producer/failing_steps.h"

namespace sidestep::test {
namespace {

RunResult run_with_faults(const Script& script, const FaultsByStep& faults, bool timers = true) {
  FaultyRun scenario;
  scenario.fail_at(faults, timers);
  return scenario.run(script);
}

/// All ways in which a step of this kind can fail.
std::vector<IoFault> faults_of(IoStep step) {
  using Kind = IoFault::Kind;
  std::vector<IoFault> all;
  for (const Millis delay : {1, 60, 600, 1500, 4000}) all.push_back({Kind::late, delay});
  if (step == IoStep::timer) return all;
  all.push_back({Kind::silence, 0});
  if (step == IoStep::resolve) {
    all.push_back({Kind::not_resolved, 0});
    return all;
  }
  if (step == IoStep::connect) {
    all.insert(all.end(), {{Kind::refused, 0}, {Kind::failed, 0}});
    return all;
  }
  all.insert(all.end(), {{Kind::closed, 0}, {Kind::failed, 0}, {Kind::half, 0}});
  if (step == IoStep::read) all.push_back({Kind::garbage, 0});
  return all;
}

const char* kind_text(IoFault::Kind kind) {
  switch (kind) {
    case IoFault::Kind::none: return "no fault";
    case IoFault::Kind::refused: return "refused";
    case IoFault::Kind::not_resolved: return "not resolved";
    case IoFault::Kind::closed: return "closed";
    case IoFault::Kind::failed: return "failed";
    case IoFault::Kind::half: return "half of the bytes";
    case IoFault::Kind::garbage: return "garbage";
    case IoFault::Kind::silence: return "silence";
    case IoFault::Kind::late: return "late";
  }
  return "unknown";
}

/// Describes a fault for a failed test: "step 12: late by 60 ms".
std::string fault_text(std::size_t at, const IoFault& fault) {
  const std::string delay = fault.delay == 0 ? "" : " by " + std::to_string(fault.delay) + " ms";
  return "step " + std::to_string(at) + ": " + kind_text(fault.kind) + delay;
}

class EveryStep : public testing::TestWithParam<const Script*> {};

INSTANTIATE_TEST_SUITE_P(Of, EveryStep, testing::Values(&plain(), &varied(), &eventful()),
                         [](const auto& script) {
                           return std::string(script.param == &plain()    ? "plain"
                                              : script.param == &varied() ? "varied"
                                                                          : "eventful");
                         });

TEST_P(EveryStep, SucceedsWithoutFaults) {
  const RunResult report = run_with_faults(*GetParam(), {});
  EXPECT_EQ(find_violations(report), Violations());
  std::size_t stored = 0;
  for (const SendResult& result : report.results) stored += result.ok() ? 1 : 0;
  EXPECT_EQ(stored, report.expected_to_end);
  EXPECT_EQ(report.avoided, GetParam()->failing_brokers);
}

TEST_P(EveryStep, MayFailAlone) {
  const std::size_t steps = run_with_faults(*GetParam(), {}).steps;
  ASSERT_GT(steps, 50U);
  std::map<IoStep, int> seen;
  std::size_t ended = 0, stored = 0;
  for (std::size_t at = 0; at < steps; ++at) {
    const IoStep step = run_with_faults(*GetParam(), {{at, {}}}).step;
    ++seen[step];
    for (const IoFault& fault : faults_of(step)) {
      const RunResult report = run_with_faults(*GetParam(), {{at, fault}});
      ASSERT_EQ(find_violations(report), Violations()) << fault_text(at, fault);
      ended += report.expected_to_end;
      for (const SendResult& result : report.results) stored += result.ok() ? 1 : 0;
    }
  }
  for (const IoStep step :
       {IoStep::resolve, IoStep::connect, IoStep::read, IoStep::write, IoStep::timer})
    EXPECT_GT(seen[step], 0);
  EXPECT_GT(stored * 100, ended * 90) << "a single fault rarely costs a message";
}

TEST_P(EveryStep, MayFailTogetherWithOthers) {
  const std::size_t steps = run_with_faults(*GetParam(), {}).steps;
  std::mt19937 random(20);
  for (int i = 0; i < 1000; ++i) {
    FaultsByStep faults;
    std::string description;
    for (std::size_t n = 2 + random() % 6; n > 0; --n) {
      // a step ignores faults that it cannot have
      const std::vector<IoFault> ways = faults_of(IoStep::read);
      const std::size_t at = random() % steps;
      faults[at] = ways[random() % ways.size()];
      description += fault_text(at, faults[at]) + "; ";
    }
    ASSERT_EQ(find_violations(run_with_faults(*GetParam(), faults)), Violations()) << description;
  }
}

TEST(EveryStepsChecks, FindASendThatNeverEnds) {
  // Without timers, a send whose request gets no response does not end.
  FaultsByStep silent;
  for (std::size_t at = 0; at < run_with_faults(plain(), {}).steps; ++at)
    silent[at] = {IoFault::Kind::silence, 0};
  const Violations found = find_violations(run_with_faults(plain(), silent, false));
  ASSERT_GE(found.size(), 2U);
  EXPECT_EQ(found.at(0), "a send did not end by itself");
  EXPECT_EQ(found.at(1), "requests stay pending after all sends");
}

TEST(EveryStepsChecks, FindABrokerThatIsAvoidedWithoutAFault) {
  FaultyRun scenario;
  scenario.fail_at({}, true);
  scenario.sim().broker(0).freeze(true);  // the checks do not know that this broker fails
  EXPECT_EQ(find_violations(scenario.run(plain())),
            (Violations{"broker a is avoided without a reason",
                        "the later sends do not use both brokers"}));
}

}  // namespace
}  // namespace sidestep::test
