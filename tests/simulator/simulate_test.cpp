// Whole runs.
#include "simulator/runner.h"

#include <gtest/gtest.h>

#include <sstream>

#include "core/common/codes.h"
#include "runs.h"
#include "simulator/balancers.h"
#include "simulator/report.h"

namespace sidestep::simulator {
namespace {

Scenario grey_broker() {
  return scenario_with({{.kind = FaultKind::grey, .brokers = {"a"}, .from = 5000}});
}

std::string csv_of(const Scenario& scenario, const std::string& client, std::uint64_t seed) {
  std::ostringstream out;
  write_seconds(out, run_all({{"test", scenario}}, {client_named(client)},
                             {.seed = seed, .keep_seconds = true}));
  return out.str();
}

TEST(Simulation, IsDeterministicForASeed) {
  const Scenario scenario = scenario_with(
      {{.kind = FaultKind::slow, .brokers = {"a"}, .from = 5000, .delay = 300, .one_in = 2}});
  for (const std::string client : {"strict", "modern", "classic", "peak-ewma"}) {
    EXPECT_EQ(csv_of(scenario, client, 1), csv_of(scenario, client, 1)) << client;
    EXPECT_NE(csv_of(scenario, client, 1), csv_of(scenario, client, 2)) << client;
  }
}

TEST(Simulation, DoesNotDependOnTheNumberOfThreads) {
  const std::vector<NamedScenario> scenarios{{"calm", scenario_with({})}, {"grey", grey_broker()}};
  const auto csv = [&](std::size_t jobs) {
    std::ostringstream out;
    write_summaries(
        out,
        run_all(scenarios, {client_named("strict"), client_named("modern"), client_named("kafka")},
                {.jobs = jobs}));
    return out.str();
  };
  EXPECT_EQ(csv(1), csv(4));
}

TEST(Simulation, EachMessageHasOneOutcomeWhateverHappens) {
  Scenario scenario = scenario_with(every_fault());
  std::vector<std::string> clients = balancer_names();
  clients.insert(clients.end(), {"classic", "modern", "strict"});
  const std::vector<Topic> of_each_mode{
      {}, {.brokers = {"a", "b"}}, {.brokers = {"b", "c"}, .mode = core::Mode::oneway}};
  for (const std::vector<Topic>& topics : {scenario.topics, of_each_mode}) {
    scenario.topics = topics;
    for (const std::string& client : clients)
      for (const SecondStats& second : seconds_of(scenario, client))
        ASSERT_EQ(second.begun, std::ssize(second.times())) << client;
  }
}

TEST(Simulation, EveryClientGetsTheSameLoad) {
  const auto strict = seconds_of(grey_broker(), "strict"),
             java = seconds_of(grey_broker(), "classic");
  for (std::size_t i = 0; i < strict.size(); ++i) EXPECT_EQ(strict[i].begun, java[i].begun);
}

TEST(Simulation, NothingFailsWithoutFault) {
  for (const char* client : {"strict", "round-robin", "modern", "modern-off", "classic"}) {
    const Summary summary = summary_of(scenario_with({}), client);
    EXPECT_EQ(summary.failed, 0) << client;
    EXPECT_EQ(summary.attempts, summary.messages) << client;
    EXPECT_NEAR(static_cast<double>(summary.messages), 0.6 * 3 * 100 * 27, 300) << client;
    for (const std::int64_t attempts : summary.by_broker)
      EXPECT_NEAR(static_cast<double>(attempts), static_cast<double>(summary.messages) / 3, 200)
          << client;
  }
}

TEST(Simulation, IsolationTakesTheTrafficFromASlowBroker) {
  Scenario slow =
      scenario_with({{.kind = FaultKind::slow, .brokers = {"a"}, .from = 5000, .delay = 700}});
  slow.load = 30;
  const auto share = [&](const std::string& client) {
    const Summary summary = summary_of(slow, client);
    return static_cast<double>(summary.by_broker[0]) / static_cast<double>(summary.attempts);
  };
  EXPECT_NEAR(share("modern-off"), 0.33, 0.02);
  EXPECT_LT(share("modern"), 0.15);
  EXPECT_LT(share("strict"), 0.15);
}

TEST(Simulation, StrictLooksAStaleRouteUpAtOnceAndJavaWaitsForTheNextPoll) {
  const Scenario read_only =
      scenario_with({{.kind = FaultKind::read_only, .brokers = {"a"}, .from = 5000}});
  const auto sent_to_a = [&](const std::string& client) {
    return seconds_of(read_only, client)[8].attempts[0];
  };
  EXPECT_EQ(sent_to_a("strict"), 0);
  EXPECT_EQ(sent_to_a("round-robin"), 0);
  EXPECT_GT(sent_to_a("modern-off"), 10);
}

TEST(Simulation, AThreadWaitsForEachSend) {
  const Scenario scenario{
      .brokers = 1, .round_trip_us = 98'000, .producers = 2, .threads = 3, .end = 10000};
  EXPECT_NEAR(summary_of(scenario, "strict").per_second, 6 * 10, 1)
      << "six threads, and 100 ms for a send";
}

TEST(Simulation, ASurgeChangesTheLoadWhileItLasts) {
  Scenario scenario =
      scenario_with({{.kind = FaultKind::surge, .from = 5000, .to = 6000, .load = 200}});
  scenario.producers = 300;
  scenario.load = 10;
  const auto seconds = seconds_of(scenario, "round-robin");
  EXPECT_NEAR(static_cast<double>(seconds[5].begun), 600, 80);
  EXPECT_NEAR(static_cast<double>(seconds[6].begun), 30, 20);
}

TEST(Simulation, APausedClientSendsNothingAndSeesItsResponsesLate) {
  const auto seconds = seconds_of(
      scenario_with({{.kind = FaultKind::client_pause, .from = 5000, .to = 6000}}), "strict");
  EXPECT_EQ(seconds[5].begun, 0);
  EXPECT_GT(std::ranges::max(seconds[4].times()), kSecond);
}

TEST(Simulation, RefusedMessagesAreNotCounted) {
  const Summary summary = summary_of(
      scenario_with(
          {{.kind = FaultKind::refused_messages, .one_in = 2, .code = core::kMessageIllegal}}),
      "strict");
  EXPECT_EQ(summary.failed, 0);
  EXPECT_NEAR(summary.per_second, 90, 10) << "half of 180 messages a second";
}

TEST(Simulation, ATopicGetsMessagesInProportionToItsBrokers) {
  Scenario scenario = scenario_with({});
  scenario.brokers = 4;
  scenario.load = 30;
  scenario.topics = {{.brokers = {"a"}}, {.brokers = {"a", "b", "c"}, .queues = 1}};
  for (const char* client : {"strict", "modern", "round-robin"}) {
    const Summary summary = summary_of(scenario, client);
    EXPECT_EQ(summary.attempts, summary.messages) << client;
    EXPECT_NEAR(summary.per_message(summary.by_broker[0]), 0.5, 0.03) << client;
    EXPECT_EQ(summary.by_broker[3], 0) << client;
  }
}

TEST(Simulation, AOnewayMessageFailsIfNoBrokerStoresIt) {
  Scenario scenario = scenario_with({{.kind = FaultKind::grey, .brokers = {"a"}},
                                     {.kind = FaultKind::loses_responses, .brokers = {"b"}}});
  scenario.mode = core::Mode::oneway;
  for (const char* client : {"strict", "modern", "envoy"}) {
    const Summary summary = summary_of(scenario, client);
    EXPECT_EQ(summary.failed, summary.by_broker[0]) << client;
    EXPECT_NEAR(summary.failed_percent(), 33, 3) << client;
    EXPECT_GE(summary.p50, 10 * kMillisecond)
        << client << ": the time until the broker has stored it";
  }
}

TEST(Simulation, ARetryAfterAMuteBrokerStoresADuplicate) {
  Scenario scenario = scenario_with({{.kind = FaultKind::loses_responses, .brokers = {"a"}}});
  scenario.load = 20;
  const Summary summary = summary_of(scenario, "round-robin");
  EXPECT_GT(summary.stored_twice_percent(), 30);
  EXPECT_EQ(summary.copies, summary.messages + summary.stored_twice);
}

TEST(Simulation, TheTimeoutOfAClientReplacesThatOfTheScenario) {
  Scenario scenario = scenario_with({{.kind = FaultKind::grey}});
  scenario.timeout = 500;
  scenario.retries = 0;
  ClientConfig client = client_named("strict");
  EXPECT_EQ(simulate(scenario, client, 1).summary().p99 / kMillisecond, 500);
  client.timeout = 800;
  EXPECT_EQ(simulate(scenario, client, 1).summary().p99 / kMillisecond, 800);
}

TEST(Simulation, TheRetriesOfAClientReplaceThoseOfTheScenario) {
  ClientConfig client = client_named("strict");
  client.retries = 1;
  const Summary summary =
      simulate(scenario_with({{.kind = FaultKind::error, .code = core::kSystemError}}), client, 1)
          .summary();
  EXPECT_NEAR(summary.per_message(summary.attempts), 2, 0.01);
}

TEST(Simulation, StrictTakesAResponseThatComesAfterTheLimit) {
  Scenario scenario =
      scenario_with({{.kind = FaultKind::slow, .brokers = {"a"}, .from = 5000, .delay = 1500},
                     {.kind = FaultKind::grey, .brokers = {"b"}, .from = 5000}});
  scenario.brokers = 2;
  scenario.load = 20;
  const std::vector<Micros> times = seconds_of(scenario, "strict")[5].stored;
  EXPECT_NEAR(static_cast<double>(std::ranges::min(times)), 1510 * kMillisecond, 5 * kMillisecond);
  EXPECT_EQ(summary_of(scenario, "strict").stored_twice, 0);
}

TEST(Simulation, TheToleranceDecidesWhetherADistantBrokerGetsItsShare) {
  Scenario scenario = scenario_with({{.kind = FaultKind::slow, .brokers = {"a"}, .delay = 200}});
  scenario.load = 20;
  ClientConfig client = client_named("strict");
  const auto share = [&] {
    const Summary summary = simulate(scenario, client, 1).summary();
    return summary.per_message(summary.by_broker[0]);
  };
  EXPECT_LT(share(), 0.2);
  client.settings.tolerance = 300;
  EXPECT_NEAR(share(), 0.333, 0.01);
}

// [ST-37]
TEST(Simulation, OnlyTheLoopOfStrictWaitsForBusyBrokers) {
  Scenario scenario = scenario_with({{.kind = FaultKind::busy, .from = 5000, .to = 7000}});
  scenario.timeout = 30000;
  EXPECT_GT(summary_of(scenario, "strict").failed, 0);
  scenario.retry_until_timeout = true;
  EXPECT_EQ(summary_of(scenario, "strict").failed, 0);
  EXPECT_EQ(summary_of(scenario, "round-robin").failed, 0);
  EXPECT_GT(summary_of(scenario, "modern").failed, 0);
}

// [ST-26] [ST-38]
TEST(Simulation, HedgingDoesNotFeedABacklog) {
  Scenario scenario = load_scenario(SCENARIOS "/catch-up.json");
  EXPECT_EQ(summary_of(scenario, "strict").failed, 0);
  Fault stalls{.kind = FaultKind::client_pause, .from = 16000};
  stalls.period = 10000;
  stalls.lasts = 250;
  scenario.faults.push_back(stalls);
  EXPECT_EQ(summary_of(scenario, "strict").failed, 0);
}

TEST(Simulation, AfterATimeoutJavaRetriesTheOtherSendsOfTheConnection) {
  Scenario scenario = grey_broker();
  scenario.rate = 500;
  scenario.load = 20;
  ClientConfig client = client_named("modern-off");
  const Summary closing = simulate(scenario, client, 1).summary();
  client.close_on_timeout = false;
  const Summary waiting = simulate(scenario, client, 1).summary();
  EXPECT_NEAR(waiting.per_message(waiting.attempts), 1, 0.1)
      << "a timeout leaves no time for a retry";
  EXPECT_GT(closing.per_message(closing.attempts), 1.1);
  EXPECT_LT(closing.failed, waiting.failed / 2);
}

}  // namespace
}  // namespace sidestep::simulator
