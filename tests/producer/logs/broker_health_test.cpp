// What the log and the metrics show during an outage. [PR-110] [PR-111] [PR-112]
#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test::broker_health {
namespace {

using producer::AttemptStatus;
using producer::BrokerHealth;
using producer::LogLevel;
using producer::LogRecord;

/// A producer with its default settings, which has sent to the brokers a, b and c.
struct Observed {
  explicit Observed(const producer::RuleChoice& rule = producer::StrictRule{}) {
    sim.start({.rule = rule, .log = [this](const LogRecord& record) { log.push_back(record); }});
    traffic(1100);
  }
  /// 40 sends a second.
  void traffic(int duration) { sim.stream(duration / 25, 25); }

  void set(char name, BrokerHealth health) {
    test_cluster::Broker& broker = sim.broker(static_cast<std::size_t>(name - 'a'));
    if (health == BrokerHealth::unreachable) broker.stop();
    broker.react([health](const protocol::Command& request) -> Reaction {
      if (!test_cluster::is_send(request)) return {};
      switch (health) {
        case BrokerHealth::slow: return {.delay = 600};
        case BrokerHealth::busy: return test_cluster::busy();
        case BrokerHealth::failing: return refusal(kSystemError);
        case BrokerHealth::unresponsive: return {.kind = Reaction::Kind::silence};
        default: return {};
      }
    });
  }
  producer::BrokerCounters metrics(char name) const {
    return sim.producer->counters().brokers.at({name});
  }
  std::string last_line(char name) const {
    std::string line;
    for (const LogRecord& record : log)
      if (record.broker == std::string{name}) line = record.text;
    return line;
  }

  std::vector<LogRecord> log;
  SimCluster sim{3, 4};
};

TEST(BrokerHealth, TheLogAndTheMetricsShowEachOutageWithinThreeSeconds) {
  using enum BrokerHealth;
  const std::pair<BrokerHealth, std::string> outages[] = {
      {busy, "b"},         {slow, "b"},   {unreachable, "b"},    {failing, "b"},
      {unresponsive, "b"}, {busy, "abc"}, {unresponsive, "abc"}, {unreachable, "abc"}};
  for (const auto& [problem, names] : outages) {
    SCOPED_TRACE(names + " " + name_of(problem));
    Observed run;
    for (const char name : names) run.set(name, problem);
    run.traffic(3000);
    for (const char name : {'a', 'b', 'c'}) {
      const bool is_affected = names.find(name) != names.npos;
      EXPECT_EQ(run.metrics(name).health, is_affected ? problem : healthy);
      const std::string line = run.last_line(name);
      const std::string expected =
          std::string("broker ") + name + " at host-" + name + ":10911 is " + name_of(problem);
      EXPECT_TRUE(is_affected ? line.starts_with(expected) : line.empty()) << line;
    }
    run.traffic(8000);
    EXPECT_LE(run.log.size(), 12U);
  }
}

// [PR-131]
TEST(FailedSends, ARejectionIsTheProblemOfItsTopic) {
  for (const std::int32_t code : {kMessageIllegal, kNoPermission}) {
    Observed run;
    run.traffic(31000);
    for (const auto& broker : run.sim.brokers) broker->react(always(refusal(code)));
    const char name = run.sim.send().attempts.at(0).queue.broker_name.at(0);
    run.sim.environment.run_for(2000);
    ASSERT_EQ(run.log.size(), 1U);
    EXPECT_EQ(run.log[0].text, "1 send to topic T failed with broker_error: response code " +
                                   std::to_string(code) + ": refused on purpose");
    EXPECT_EQ(run.metrics(name).attempts.at(AttemptStatus::rejected), 1U);
    EXPECT_EQ(run.metrics(name).health, BrokerHealth::healthy);
  }
}

TEST(FailedSends, AreSummarizedUpToTheShutdown) {
  Observed run;
  run.sim.stream(400, 100, {.topic = "Typo", .body = "x"});
  EXPECT_EQ(run.sim.producer->counters().failed_by_topic.at({"Typo", SendErrorKind::no_route}),
            400U);
  run.sim.producer.reset();
  run.sim.environment.run_for(1000);
  ASSERT_EQ(run.log.size(), 3U);
  EXPECT_TRUE(run.log[1].text.starts_with("300 sends to topic Typo failed with no_route"));
  EXPECT_EQ(std::stoi(run.log[0].text) + std::stoi(run.log[2].text), 100);
}

TEST(FailedSends, ManyTopicsTakeBoundedLinesAndMemory) {
  Observed run;
  for (int i = 0; i < 1000; ++i) run.sim.send({.topic = std::to_string(i), .body = ""});
  EXPECT_EQ(run.sim.producer->counters().failed_by_topic.size(), 257U);
  run.sim.environment.run_for(602000);
  EXPECT_EQ(run.log.size(), 11U);
  int logged = 0;
  for (const LogRecord& record : run.log) logged += std::stoi(record.text);
  EXPECT_EQ(logged, 1000);
  EXPECT_TRUE(run.sim.producer->counters().failed_by_topic.empty());
}

TEST(FailedSends, AFullWindowIsNamedAsTheCause) {
  Observed run;
  for (const auto& broker : run.sim.brokers) broker->freeze(true);
  const auto results = run.sim.stream(1025, 0);
  run.sim.environment.run_for(22000);
  EXPECT_EQ(results->at(0).error.value().part, "window");
  EXPECT_NE(run.log.back().text.find("window of 1024 sends in flight was full"), std::string::npos);
}

TEST(BrokerHealth, ABrokerThatEndsAUsedConnectionStaysHealthy) {
  for (Reaction next : {refusal(kGoAway), Reaction{.kind = Reaction::Kind::close}}) {
    Observed run;
    run.sim.broker(0).react([&next](auto&) { return std::exchange(next, {}); });
    const auto result = run.sim.send({.topic = "T", .body = "x"}, {.queue = {{"a", 0}}});
    EXPECT_EQ(brokers_tried(result), "a a");
    run.traffic(2000);
    EXPECT_EQ(run.metrics('a').health, BrokerHealth::healthy);
  }
}

TEST(BrokerHealth, ABrokerStaysUnreachableWhileItsConnectsTimeOut) {
  SimCluster sim(1);
  sim.environment.inject([](IoStep step, std::size_t, const Address& to) {
    const bool is_dropped = step == IoStep::connect && to.host == "host-a";
    return is_dropped ? IoFault{IoFault::Kind::silence} : IoFault{};
  });
  sim.start();
  sim.stream(40, 100);
  for (int second = 0; second < 6; ++second) {
    sim.stream(10, 100);
    EXPECT_EQ(sim.producer->counters().brokers.at("a").health, BrokerHealth::unreachable);
  }
}

TEST(BrokerHealth, ALastingProblemIsSummarizedUntilTheBrokerRecovers) {
  Observed run(producer::ModernRule{});
  run.set('b', BrokerHealth::busy);
  run.traffic(65000);
  ASSERT_EQ(run.log.size(), 3U);
  EXPECT_EQ(run.log.back().level, LogLevel::warning);
  EXPECT_EQ(run.log.back().address, "host-b:10911");
  EXPECT_NE(run.last_line('b').find(
                "is busy (150 of 150 attempts failed in the last 30 s): response code 2"),
            std::string::npos)
      << run.last_line('b');
  run.set('b', BrokerHealth::healthy);
  run.traffic(4000);
  EXPECT_EQ(run.metrics('b').health, BrokerHealth::busy) << "a recovery takes 5 s";
  run.traffic(3000);
  EXPECT_EQ(run.last_line('b'), "broker b at host-b:10911 has recovered");
  EXPECT_EQ(run.log.back().level, LogLevel::info);
  EXPECT_EQ(run.metrics('b').health, BrokerHealth::healthy);
}

TEST(BrokerHealth, AttemptsCountBeforeTheirSendEnds) {
  Observed run;
  run.set('a', BrokerHealth::busy);
  const auto results = run.sim.stream(1, 50, {.topic = "T", .body = "x"}, {.queue = {{"a", 0}}});
  EXPECT_TRUE(results->empty());
  EXPECT_EQ(run.metrics('a').attempts.at(AttemptStatus::busy), 1U);
}

TEST(BrokerHealth, CountsHedgesAndRequestsInFlight) {
  Observed run;
  run.set('a', BrokerHealth::unresponsive);
  run.sim.stream(6, 0);
  EXPECT_EQ(run.metrics('a').in_flight, 2U);
  run.sim.environment.run_for(5000);
  EXPECT_EQ(run.metrics('a').in_flight, 0U);
  EXPECT_EQ(run.metrics('a').attempts.at(AttemptStatus::timed_out), 2U);
  EXPECT_EQ(run.metrics('b').hedges + run.metrics('c').hedges, 2U);
}

TEST(BrokerHealth, ACrashedBrokerIsAbsentForTenMinutes) {
  Observed run;
  run.sim.broker(1).stop();
  run.sim.name_server.set_route("T", run.sim.route_on({0}));
  run.traffic(1000);
  EXPECT_EQ(run.log.at(0).text,
            "the route of topic T has changed: 1 queue on broker a at host-a:10911");
  EXPECT_EQ(run.last_line('b'),
            "broker b at host-b:10911 is absent: no route has an address for the master");
  EXPECT_EQ(run.log.back().level, LogLevel::warning);
  run.sim.name_server.set_route("T", run.sim.route_on({0, 2}));
  for (int second = 0; second < 595; ++second) {
    ASSERT_EQ(run.metrics('b').health, BrokerHealth::absent);
    run.sim.stream(1, 1000);
  }
  EXPECT_EQ(run.last_line('c'), "broker c at host-c:10911 is back in a route");
  run.sim.environment.run_for(10000);
  EXPECT_FALSE(run.sim.producer->counters().brokers.contains("b"));
  EXPECT_EQ(run.log.size(), 5U);
}

TEST(BrokerHealth, RouteChangesOfManyTopicsAreSummarized) {
  Observed run;
  for (int i = 0; i < 100; ++i) {
    const std::string topic = "U" + std::to_string(i);
    run.sim.publish(topic, 1);
    run.sim.send({.topic = topic, .body = "x"});
    run.sim.publish(topic, 2);
  }
  run.sim.environment.run_for(65000);
  ASSERT_EQ(run.log.size(), 11U);
  EXPECT_EQ(run.log.back().text, "route changes that were not logged: 90");
}

TEST(BrokerHealth, FailedRouteQueriesAreSummarized) {
  Observed run;
  run.sim.name_server.stop();
  run.sim.stream(100, 100, {.topic = "U", .body = "x"});
  ASSERT_EQ(run.log.size(), 1U);
  EXPECT_NE(run.log[0].text.find("names:9876: connection refused"), std::string::npos);
  EXPECT_TRUE(run.sim.producer->counters().name_servers_unreachable);
  run.sim.name_server.start();
  run.sim.publish("U", 1);
  run.sim.environment.run_for(2000);
  EXPECT_FALSE(run.sim.producer->counters().name_servers_unreachable);
  EXPECT_EQ(run.log.back().text, "the route query for topic U succeeds again");
}

}  // namespace
}  // namespace sidestep::test::broker_health
