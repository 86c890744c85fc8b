// The choices of each balancer, and the send loop that they share with `strict`.
#include "simulator/balancers.h"

#include <gtest/gtest.h>

#include "runs.h"

namespace sidestep::simulator {
namespace {

/// A balancer with two brokers.
struct BalancerFixture {
  Scenario scenario{.brokers = 2};
  SimulatedCluster cluster{scenario, 1};
  support::SeededRandom random{1, 0};
  std::unique_ptr<Balancer> balancer;

  explicit BalancerFixture(const std::string& name)
      : balancer(make_balancer(name, {scenario, cluster, random})) {}

  void end_attempts(int count, Micros now, std::int32_t broker, bool stored,
                    Micros took = kMillisecond) {
    for (int i = 0; i < count; ++i) {
      balancer->attempt_began(broker);
      balancer->attempt_ended(now, broker, stored, took);
    }
  }
  /// Of 1000 choices.
  int choices_of_a(Micros now) {
    int count = 0;
    for (int i = 0; i < 1000; ++i) {
      Candidates candidates{0, 1};
      count += balancer->choose(now, candidates)->broker == 0 ? 1 : 0;
    }
    return count;
  }
};

TEST(Balancers, WithOneBrokerEachDoesWhatStrictDoes) {
  Scenario scenario = scenario_with(every_fault());
  scenario.brokers = 1;
  for (Fault& fault : scenario.faults) fault.brokers.clear();
  const auto strict = seconds_of(scenario, "strict");
  for (const char* name : {"round-robin", "kafka", "envoy", "peak-ewma"}) {
    const auto balancer = seconds_of(scenario, name);
    for (std::size_t i = 0; i < strict.size(); ++i) {
      ASSERT_EQ(balancer[i].stored, strict[i].stored) << name << " in second " << i;
      ASSERT_EQ(balancer[i].failed, strict[i].failed) << name << " in second " << i;
      ASSERT_EQ(balancer[i].attempts, strict[i].attempts) << name << " in second " << i;
    }
  }
}

TEST(Balancers, ARetryGoesToABrokerThatWasNotTried) {
  Scenario scenario = scenario_with(
      {{.kind = FaultKind::error, .brokers = {"a", "b"}, .code = core::kServiceNotAvailable}});
  scenario.load = 10;
  for (const std::string& name : balancer_names())
    EXPECT_EQ(summary_of(scenario, name).failed, 0) << name;
}

TEST(Balancers, RoundRobinFillsAllQueuesEvenly) {
  EXPECT_LT(summary_of(scenario_with({}), "round-robin").queues_differ.value(), 1.5);
}

TEST(Balancers, TheTurnStaysWhileASendWaits) {
  const Summary summary =
      summary_of(scenario_with({{.kind = FaultKind::slow, .delay = 1500}}), "round-robin");
  EXPECT_LT(summary.queues_differ.value(), 3)
      << "each send selects five more times, and makes no further attempt";
}

TEST(Balancers, AnOpenAttemptEndsWithItsSend) {
  Scenario scenario = scenario_with({{.kind = FaultKind::grey, .brokers = {"a"}, .to = 3000}});
  scenario.load = 20;
  scenario.count_from = 10000;
  const Summary summary = summary_of(scenario, "kafka");
  EXPECT_NEAR(summary.per_message(summary.by_broker[0]), 0.33, 0.04)
      << "broker a has no backlog any more";
}

TEST(Balancers, KafkaWeighsBrokersByTheirBacklog) {
  BalancerFixture kafka("kafka");
  EXPECT_NEAR(kafka.choices_of_a(0), 500, 50);
  for (int i = 0; i < 3; ++i) kafka.balancer->attempt_began(0);
  EXPECT_NEAR(kafka.choices_of_a(0), 200, 50) << "the weights are 1 and 4";
}

TEST(Balancers, EnvoyTakesTheFewerRequestsAndEjectsOneBroker) {
  BalancerFixture envoy("envoy");
  envoy.balancer->attempt_began(1);
  envoy.end_attempts(4, 0, 0, false);
  EXPECT_EQ(envoy.choices_of_a(0), 1000);
  envoy.end_attempts(1, 0, 0, false);
  envoy.end_attempts(5, 0, 1, false);
  EXPECT_EQ(envoy.choices_of_a(29 * kSecond), 0);
  EXPECT_EQ(envoy.choices_of_a(30 * kSecond), 1000);
}

TEST(Balancers, PeakEwmaAvoidsASlowBrokerUntilThePeakFades) {
  BalancerFixture ewma("peak-ewma");
  ewma.end_attempts(10, 0, 0, true, kMillisecond);
  ewma.end_attempts(10, 0, 1, true, 2 * kMillisecond);
  EXPECT_EQ(ewma.choices_of_a(0), 1000);
  ewma.end_attempts(1, 0, 0, true, 100 * kMillisecond);
  ewma.end_attempts(1, 30 * kSecond, 1, true, 2 * kMillisecond);
  EXPECT_EQ(ewma.choices_of_a(30 * kSecond), 0);
  ewma.end_attempts(1, 50 * kSecond, 1, true, 2 * kMillisecond);
  EXPECT_EQ(ewma.choices_of_a(50 * kSecond), 1000);
}

TEST(Balancers, PeakEwmaRemovesABrokerThatFailsQuickly) {
  BalancerFixture ewma("peak-ewma");
  ewma.end_attempts(5, 0, 0, false, kMillisecond);
  ewma.end_attempts(1, 0, 1, true, 2 * kMillisecond);
  EXPECT_EQ(ewma.choices_of_a(4 * kSecond), 0);
  EXPECT_EQ(ewma.choices_of_a(5 * kSecond), 1000);
}

TEST(Balancers, TheOracleAvoidsFaultAndWaitsIfAllBrokersAreSlow) {
  EXPECT_EQ(summary_of(scenario_with({{.kind = FaultKind::slow, .brokers = {"a"}, .delay = 700}}),
                       "oracle")
                .by_broker[0],
            0);
  const Summary all_slow =
      summary_of(scenario_with({{.kind = FaultKind::slow, .delay = 1100}}), "oracle");
  EXPECT_EQ(all_slow.failed, 0);
  EXPECT_EQ(all_slow.stored_twice, 0);
}

TEST(Balancers, TheOracleSparesBrokersACostlyBusyResponse) {
  Scenario overload = scenario_with({});
  overload.load = 125;
  overload.busy_cost = 30;
  EXPECT_NEAR(summary_of(overload, "oracle").per_second, 300, 5);
}

}  // namespace
}  // namespace sidestep::simulator
