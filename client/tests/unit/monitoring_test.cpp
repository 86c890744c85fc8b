// The log and the counters.
#include "client/tests/unit/helpers.h"

namespace sidestep::test {
namespace {

using client::AttemptStatus;

struct Monitoring : testing::Test {
  Monitoring() {
    sim.start({.log = [this](const client::LogRecord& record) {
      log += (std::ostringstream() << record << "\n").str();
    }});
  }
  std::ptrdiff_t lines() const { return std::ranges::count(log, '\n'); }

  std::string log;
  SimCluster sim{2, 1};
};

// [PR-110] [PR-111]
TEST_F(Monitoring, AnOutageShowsWithItsCauseAndItsEnd) {
  sim.stream(1000, 100);
  EXPECT_EQ(log, "info: topic T has 2 writable queues; masters: a=host-a:10911 b=host-b:10911\n");
  sim.broker(0).stop();
  sim.stream(600, 100);
  EXPECT_CONTAINS(log, "warning: broker a is isolated");
  EXPECT_CONTAINS(log, "broker a at host-a:10911: Connection refused");
  EXPECT_EQ(sim.isolated(), "a");
  EXPECT_FALSE(contains(log, "recovered"));
  sim.broker(0).start();
  sim.stream(200, 100);
  EXPECT_CONTAINS(log, "info: broker a has recovered");
  EXPECT_EQ(sim.isolated(), "");
  EXPECT_LE(lines(), 12) << log;
}

// [PR-52]
TEST_F(Monitoring, ABrokerThatLeavesAllRoutesIsForgotten) {
  sim.warm_up();
  sim.broker(0).react(on_sends(refusal(kSystemBusy)));
  sim.stream(20, 100);
  EXPECT_EQ(sim.isolated(), "a");
  sim.name_server.set_route("T", sim.route_on({1}));
  sim.environment.run_for(31000);
  EXPECT_EQ(sim.isolated(), "");
}

// [PR-110]
TEST_F(Monitoring, ManyFailuresTakeFewLines) {
  for (int i = 0; i < 2000; ++i) sim.stream(1, 10, {"Typo" + std::to_string(i % 500), "x"});
  EXPECT_CONTAINS(log, "a send to topic Typo0 failed with no_route");
  sim.environment.run_for(12000);
  EXPECT_CONTAINS(log, "more records)");
  EXPECT_LE(lines(), 50);
}

// [PR-110]
TEST_F(Monitoring, TheLogIsCompleteWhenAShutdownEnds) {
  sim.stream(5, 1, {"Typo", "x"});
  sim.name_server.react(always({.delay = 10}));
  sim.stream(1, 0, {"Pending", "x"});
  std::string at_the_end;
  sim.producer->async_shutdown([&] { at_the_end = log; });
  sim.environment.run_for(1000);
  EXPECT_CONTAINS(at_the_end, "(the latest of 4 more records)");
}

// [PR-29]
TEST_F(Monitoring, TheLogNamesABadEntryOfAnOrderConfiguration) {
  RouteData route = sim.route_on({0, 1});
  route.order_topic_conf = "a:1;b";
  sim.name_server.set_route("T", route);
  EXPECT_EQ(sim.burst(4), 4);
  EXPECT_CONTAINS(log, "warning: topic T has 1 writable queues");
  EXPECT_CONTAINS(log, "orderTopicConf[1]");
}

// [PR-54]
TEST_F(Monitoring, TextFromServersCannotForgeOrFloodALine) {
  const Reaction forged = refusal(kNoPermission, "no\ninfo: \x1b[2J" + std::string(100000, '!'));
  for (const auto& broker : sim.brokers) broker->react(on_sends(forged));
  std::string errors = error_of(sim.send_sync()).text;
  sim.name_server.react(always(forged));
  errors += error_of(sim.send_sync({"U", "x"})).text;
  sim.environment.run_for(1);
  for (const std::string& text : {errors, log}) {
    EXPECT_CONTAINS(text, "no\\x0ainfo: \\x1b[2J!");
    EXPECT_FALSE(contains(text, "no\ninfo") || contains(text, std::string(1000, '!')));
  }
}

// [PR-111]
TEST_F(Monitoring, TheCountersAddUp) {
  sim.broker(0).react(on_sends(test_cluster::busy(), 1));
  const client::SendOptions at_a{.queue = {{"a", 0}}}, at_b{.queue = {{"b", 0}}};
  sim.send(kMessage, at_a);
  sim.send(kMessage, at_b);
  sim.broker(1).react(on_sends(refusal(kMessageIllegal)));
  sim.send(kMessage, at_b);
  sim.producer->async_send(kMessage, kIgnoreResult);

  client::Counters counters = sim.producer->counters();
  EXPECT_EQ(counters.sent, 2U);
  EXPECT_EQ(counters.failed, (decltype(counters.failed){{SendErrorKind::broker_error, 1}}));
  EXPECT_EQ(counters.pending, 1U);
  EXPECT_EQ(counters.brokers["a"].attempts.at(AttemptStatus::busy), 1U);
  EXPECT_EQ(counters.brokers["a"].attempts.at(AttemptStatus::stored), 1U);
  EXPECT_EQ(counters.brokers["b"].attempts.at(AttemptStatus::rejected), 1U);
  EXPECT_EQ(counters.brokers["b"].attempts.at(AttemptStatus::timed_out), 0U);
}

// [PR-111]
TEST_F(Monitoring, TheHistogramCountsTheSuccessfulSendsByDuration) {
  for (const Millis delay : {0, 5, 6, 2500}) {
    sim.broker(0).slow_down(delay);
    sim.send(kMessage, {.queue = {{"a", 0}}});
  }
  EXPECT_FALSE(sim.send({"Typo", "x"}).ok());
  const client::Counters counters = sim.producer->counters();
  EXPECT_EQ(counters.latency_buckets,
            (std::array<std::uint64_t, 14>{1, 1, 2, 3, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4}));
  EXPECT_EQ(counters.total_time, 2511ms);
}

// [PR-110]
TEST_F(Monitoring, RecordsBelowTheLogLevelAreDropped) {
  sim.start({.log = [this](const client::LogRecord& record) { log += record.text; },
             .log_level = client::LogLevel::warning});
  sim.warm_up();
  EXPECT_EQ(log, "");
  sim.send({"Typo", "x"});
  EXPECT_CONTAINS(log, "no_route");
}

}  // namespace
}  // namespace sidestep::test
