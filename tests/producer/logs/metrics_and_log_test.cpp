// What a producer reports about its work: counters and log lines.
#include <gtest/gtest.h>

#include <algorithm>

#include "examples/prometheus.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

using producer::Counters;
using producer::LogLevel;

TEST(MetricsAndLog, CountersAddUp) {
  SimCluster sim;
  sim.environment.set_latency(10);
  sim.start();
  milliseconds total{};
  for (int i = 0; i < 3; ++i) total += sim.send().time.total;
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).react(always(refusal(kServiceNotAvailable)));
  EXPECT_FALSE(sim.send_sync().ok());
  EXPECT_FALSE(sim.send({.topic = "", .body = "x"}).ok());
  sim.producer->async_send({.topic = "T", .body = "x"}, {}, kIgnoreResult);
  const Counters counters = sim.producer->counters();
  EXPECT_EQ(counters.sent, 3U);
  EXPECT_EQ(counters.failed,
            (std::map<SendErrorKind, std::uint64_t>{{SendErrorKind::broker_error, 1},
                                                    {SendErrorKind::invalid_message, 1}}));
  EXPECT_EQ(sim.attempts(), 3U + 3U);
  EXPECT_EQ(counters.pending, 1U);
  EXPECT_EQ(counters.latency_buckets.front(), 0U) << "no send took 1 ms or less";
  EXPECT_EQ(counters.latency_buckets.back(), 3U);
  EXPECT_EQ(counters.total_time, total);
}

TEST(MetricsAndLog, TheLogHasConnectionsRouteQueriesAndIsolations) {
  SimCluster sim;
  std::vector<std::string> lines;
  producer::Settings settings{.log_level = LogLevel::debug};
  settings.log = [&lines](const auto& record) { lines.push_back(record.text); };
  sim.start(settings);
  EXPECT_TRUE(sim.send().ok());
  EXPECT_TRUE(sim.send().ok());
  sim.broker(0).stop();
  for (int i = 0; i < 4; ++i) EXPECT_TRUE(sim.send().ok());
  sim.environment.run_for(1500);
  EXPECT_EQ(sim.isolated(), "a");
  sim.broker(0).start();
  sim.environment.run_for(60000);
  EXPECT_EQ(sim.isolated(), "");
  sim.warm_up();
  sim.environment.run_for(1000);
  for (const char* expected :
       {"connected: names:9876", "looked up topic T: found", "connected: host-a:10911",
        "disconnected: host-a:10911", "connection refused: host-a:10911",
        "broker a at host-a:10911 is unreachable and isolated: connection refused",
        "broker a at host-a:10911 has recovered"})
    EXPECT_EQ(std::ranges::count(lines, expected) > 0, true) << expected;
  sim.producer.reset();
  sim.environment.run_for(1000);
}

TEST(MetricsAndLog, TheLogSaysWhyAnUnresponsiveConnectionWasClosed) {
  std::vector<std::string> lines;
  SimCluster sim(1, 1);
  sim.start({.log = [&lines](const auto& record) { lines.push_back(record.text); },
             .log_level = LogLevel::debug});
  EXPECT_TRUE(sim.send().ok());
  sim.environment.inject([first = true](IoStep step, std::size_t, const Address&) mutable {
    return step == IoStep::write && std::exchange(first, false) ? IoFault{IoFault::Kind::silence}
                                                                : IoFault{};
  });
  EXPECT_TRUE(sim.send().ok());
  sim.environment.run_for(100);
  EXPECT_GT(std::ranges::count(lines, "disconnected: host-a:10911: no response came in time"), 0);
}

TEST(MetricsAndLog, TextsOfServersAreShortened) {
  std::size_t longest = 0;
  SimCluster sim;
  sim.start(
      {.log = [&longest](const auto& record) { longest = std::max(longest, record.text.size()); },
       .log_level = LogLevel::debug});
  for (test_cluster::Server* server : std::initializer_list<test_cluster::Server*>{
           &sim.name_server, &sim.broker(0), &sim.broker(1)}) {
    const bool names = server == &sim.name_server;
    server->react(always(refusal(kSystemError, std::string(100000, 'x'))));
    const SendResult result = sim.send({.topic = names ? "U" : "T", .body = "x"});
    ASSERT_EQ(result.ok(), server == &sim.broker(0)) << "the other broker takes the message";
    EXPECT_LE(result.error ? result.error->text.size() : 0, 4003U);
    if (names) server->react({});
  }
  EXPECT_GT(longest, 500U);
  EXPECT_LE(longest, 1003U);
}

// [PR-54]
TEST(MetricsAndLog, TextsOfServersCannotForgeALine) {
  std::string logged;
  SimCluster sim;
  sim.start({.log = [&logged](const auto& record) { logged += record.text; },
             .log_level = LogLevel::debug});
  EXPECT_TRUE(sim.send().ok());
  const auto forge = [](const protocol::Command&) {
    return refusal(kSystemError, "a\n\x1b\u202E\u202Cz");
  };
  sim.name_server.react(forge);
  for (const auto& broker : sim.brokers) broker->react(forge);
  const std::string error = sim.send().error.value().text;
  sim.environment.run_for(30000);
  for (const std::string& text : {error, logged})
    EXPECT_NE(text.find("a\\x0a\\x1b\\u202e\\u202cz"), std::string::npos) << text;
}

TEST(MetricsAndLog, ErrorsAboutOurLimitsNameTheLimit) {
  SimCluster sim(1, 70000);
  sim.start({.max_message_size = 10, .max_pending = 1});
  const auto error = [&sim](const std::string& body) {
    return sim.send({.topic = "T", .body = body}).error.value();
  };
  EXPECT_EQ(error("x").part, "queueDatas[0].writeQueueNums");
  EXPECT_EQ(error("x").text,
            "the topic has more message queues than this producer takes: the limit is 65536");
  EXPECT_EQ(error(std::string(11, 'x')).text, "body: is larger than max_message_size, 10 bytes");
  sim.producer->async_send({.topic = "T", .body = "x"}, {}, kIgnoreResult);
  EXPECT_NE(error("x").text.find("max_pending (1)"), std::string::npos);
}

TEST(MetricsAndLog, EachWayToEndAnAttemptHasAText) {
  std::set<std::string> texts;
  for (int i = 0; i <= static_cast<int>(core::AttemptOutcome::written); ++i)
    texts.insert(producer::text(static_cast<core::AttemptOutcome>(i)));
  EXPECT_EQ(texts.size(), 14U) << "two pairs share a text";
  EXPECT_FALSE(texts.contains(""));
}

TEST(MetricsAndLog, TheNameOfABrokerCannotAddAMetric) {
  producer::Counters counters;
  counters.brokers["a\"} 1\nforged\\"].isolated = true;
  EXPECT_NE(prometheus(counters).find(R"(_isolated{broker="a\"} 1 forged\\"} 1)"),
            std::string::npos)
      << prometheus(counters);
}

}  // namespace
}  // namespace sidestep::test
