// Whole runs.
#include "simulate/simulate.h"

#include <gtest/gtest.h>

#include <sstream>

#include "core/rule/codes.h"
#include "simulate/report.h"

namespace sidestep::simulate {
namespace {

/// Three brokers of 100 messages a second for 30 s.
Scenario scenario_with(std::vector<Trouble> troubles) {
  return {.rate = 100, .producers = 5, .end = 30000, .troubles = std::move(troubles)};
}

Summary summary_of(const Scenario& scenario, const std::string& client) {
  return summarize(scenario, simulate(scenario, client_named(client), 1));
}

std::string csv_of(const Scenario& scenario, const std::string& client, std::uint64_t seed) {
  const ClientConfig named = client_named(client);
  std::ostringstream out;
  write_seconds(out, {{"test", scenario, named, simulate(scenario, named, seed)}});
  return out.str();
}

TEST(Simulation, IsDeterministicForASeed) {
  const Scenario scenario = scenario_with({{.kind = TroubleKind::slow, .brokers = {"a"}, .from = 5000, .delay = 300, .one_in = 2}});
  for (const std::string client : {"strict", "5.5.0", "4.9.3"}) {
    EXPECT_EQ(csv_of(scenario, client, 1), csv_of(scenario, client, 1)) << client;
    EXPECT_NE(csv_of(scenario, client, 1), csv_of(scenario, client, 2)) << client;
  }
}

TEST(Simulation, EachMessageHasOneOutcomeWhateverHappens) {
  for (const core::Revision& revision : core::revisions()) {
    const Scenario scenario = scenario_with({{.kind = TroubleKind::grey, .brokers = {"a"}, .from = 2000, .to = 9000},
                                             {.kind = TroubleKind::down, .brokers = {"a"}, .from = 5000, .to = 8000},
                                             {.kind = TroubleKind::pause, .from = 10000, .to = 14000},
                                             {.kind = TroubleKind::new_master, .brokers = {"b"}, .from = 15000, .to = 17000},
                                             {.kind = TroubleKind::down, .from = 20000, .to = 22000},
                                             {.kind = TroubleKind::read_only, .from = 25000},
                                             {.kind = TroubleKind::refused_messages, .every = 700, .code = core::kSystemError}});
    for (const SecondStats& second : simulate(scenario, client_named(std::string(revision.name)), 1))
      ASSERT_EQ(second.begun, std::ssize(second.times())) << revision.name;
  }
}

TEST(Simulation, EveryClientGetsTheSameLoad) {
  const Scenario scenario = scenario_with({{.kind = TroubleKind::grey, .brokers = {"a"}, .from = 5000}});
  const auto strict = simulate(scenario, client_named("strict"), 1), java = simulate(scenario, client_named("4.0.0"), 1);
  for (std::size_t i = 0; i < strict.size(); ++i) EXPECT_EQ(strict[i].begun, java[i].begun);
}

TEST(Simulation, NothingFailsWithoutTrouble) {
  for (const char* client : {"strict", "strict-off", "5.5.0", "5.5.0-off", "4.0.0"}) {
    const Summary summary = summary_of(scenario_with({}), client);
    EXPECT_EQ(summary.failed, 0) << client;
    EXPECT_EQ(summary.attempts, summary.messages) << client;
    EXPECT_NEAR(static_cast<double>(summary.messages), 0.6 * 3 * 100 * 27, 300) << client;
    for (const std::int64_t attempts : summary.by_broker)
      EXPECT_NEAR(static_cast<double>(attempts), static_cast<double>(summary.messages) / 3, 200) << client;
  }
}

TEST(Simulation, IsolationTakesTheTrafficFromASlowBroker) {
  Scenario slow = scenario_with({{.kind = TroubleKind::slow, .brokers = {"a"}, .from = 5000, .delay = 700}});
  slow.load = 30;
  const auto share = [&](const std::string& client) {
    const Summary summary = summary_of(slow, client);
    return static_cast<double>(summary.by_broker[0]) / static_cast<double>(summary.attempts);
  };
  EXPECT_NEAR(share("5.5.0-off"), 0.33, 0.02);
  EXPECT_LT(share("5.5.0"), 0.15);
  EXPECT_LT(share("strict"), 0.15);
}

TEST(Simulation, StrictLooksAStaleRouteUpAtOnceAndJavaWaitsForTheNextPoll) {
  const Scenario read_only = scenario_with({{.kind = TroubleKind::read_only, .brokers = {"a"}, .from = 5000}});
  const auto sent_to_a = [&](const std::string& client) { return simulate(read_only, client_named(client), 1)[8].attempts[0]; };
  EXPECT_EQ(sent_to_a("strict-off"), 0);
  EXPECT_GT(sent_to_a("5.5.0-off"), 10);
}

}  // namespace
}  // namespace sidestep::simulate
