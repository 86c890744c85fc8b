// Automatic batches. [PR-63]
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <map>
#include <random>

#include "protocol/batch.h"
#include "test_cluster/request_reader.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

/// One broker with one queue, and a producer that knows the route.
struct Lingering {
  std::map<std::string, SendResult> results;  ///< by body
  SimCluster sim{1, 1};

  explicit Lingering(producer::Settings settings = {.linger = 20ms}) {
    sim.start(std::move(settings));
    EXPECT_TRUE(sim.send_sync().ok());
  }
  auto keep(const std::string& body) {
    return [this, body](error_code, SendResult result) {
      EXPECT_TRUE(results.emplace(body, std::move(result)).second) << "a second result";
    };
  }
  void send(const producer::Message& message, const producer::SendOptions& options = {}) {
    sim.producer->async_send(message, options, keep(message.body));
  }
  void send(const char* body, const producer::SendOptions& options = {}) {
    send({.topic = "T", .body = body}, options);
  }
  /// The bodies that the broker has stored after the first one, with batches in brackets: "[1 2]
  /// 3".
  std::string requests() {
    std::string text;
    for (const protocol::SendRequest& request : std::span(sim.broker(0).stored()).subspan(1)) {
      std::string bodies = request.sys_flag != 0 ? "compressed" : request.body;
      if (request.batch) {
        bodies.clear();
        const std::vector<protocol::BatchMessage> parts = *test_cluster::read_batch(request.body);
        for (const protocol::BatchMessage& part : parts)
          bodies += (bodies.empty() ? "[" : " ") + part.body;
        bodies += "]";
      }
      text += (text.empty() ? "" : " ") + bodies;
    }
    return text;
  }
};

TEST(Linger, EachMessageOfABatchKeepsItsContentAndGetsItsOwnResult) {
  Lingering fixture;
  fixture.send({.topic = "T",
                .body = "1",
                .tags = "red",
                .keys = {"k"},
                .flag = 7,
                .properties = {{"colour", "blue"}}});
  fixture.sim.environment.run_for(15);
  fixture.send("2");
  fixture.sim.environment.run_for(4);
  EXPECT_EQ(fixture.requests(), "");
  fixture.sim.environment.run_for(1);
  ASSERT_EQ(fixture.requests(), "[1 2]");
  const std::vector<protocol::BatchMessage> parts =
      *test_cluster::read_batch(fixture.sim.broker(0).stored().back().body);
  const SendResult &first = fixture.results.at("1"), &second = fixture.results.at("2");
  EXPECT_EQ(parts[0].flag, 7);
  EXPECT_EQ(*test_cluster::read_properties(parts[0].properties),
            (protocol::Properties{{"TAGS", "red"},
                                  {"KEYS", "k"},
                                  {"colour", "blue"},
                                  {"UNIQ_KEY", first.message_id},
                                  {"WAIT", "true"}}));
  EXPECT_EQ(test_cluster::read_properties(parts[1].properties)->at("UNIQ_KEY"), second.message_id);
  EXPECT_NE(first.message_id, second.message_id);
  EXPECT_EQ(std::tuple(first.offset_message_id, first.queue_offset, first.time.total.count(),
                       first.attempts.at(0).started.count()),
            std::tuple("a-1", 1, 20, 20));
  EXPECT_EQ(std::tuple(second.offset_message_id, second.queue_offset, second.time.total.count(),
                       second.attempts.at(0).started.count()),
            std::tuple("a-2", 2, 5, 5));
  EXPECT_EQ(fixture.sim.producer->counters().sent, 3U);
}

TEST(Linger, AFullBatchDoesNotWait) {
  Lingering fixture({.linger = 20ms, .batch_size = 160});
  for (const char* body : {"1", "2", "3", "4", "5"}) fixture.send(body);
  fixture.sim.environment.run_for(0);
  EXPECT_EQ(fixture.requests(), "[1 2] [3 4]");
  fixture.sim.environment.run_for(20);
  EXPECT_EQ(fixture.requests(), "[1 2] [3 4] 5");
}

TEST(Linger, WhatABatchCannotHoldGoesAloneAndAtOnce) {
  Lingering fixture({.linger = 20ms, .batch_size = 200});
  fixture.sim.publish("%RETRY%g", 1);
  const std::string large(200, 'l');
  fixture.send("1");
  fixture.send({.topic = "T", .body = "level", .delay_level = 1});
  fixture.send({.topic = "T", .body = "delay", .delay = 1ms});
  fixture.send(
      {.topic = "T", .body = "at", .deliver_at = std::chrono::system_clock::time_point(1ms)});
  fixture.send(large.c_str());
  fixture.send(std::string(5000, 'z').c_str());
  fixture.send("");
  fixture.send({.topic = "T", .body = "bad", .tags = "*"});
  fixture.sim.producer->async_send_oneway({.topic = "T", .body = "oneway"}, {},
                                          fixture.keep("oneway"));
  fixture.send("2");
  fixture.send({.topic = "T", .body = "unsafe", .wait_stored = false});
  for (const char* body : {"r1", "r2"}) fixture.send({.topic = "%RETRY%g", .body = body});
  fixture.sim.environment.run_for(20);
  EXPECT_EQ(fixture.requests(),
            "level delay at " + large + " compressed oneway [1 2] r1 r2 unsafe");
  for (const auto& [body, result] : fixture.results)
    EXPECT_EQ(result.ok(), !body.empty() && body != "bad") << body;
}

// [PR-46]
TEST(Linger, APropertyThatBrokersIgnoreInABatchIsNeverBatched) {
  for (const std::string name : {"__LITE_TOPIC", "_SYS_MSG_PRIORITY_", "INNER_MULTI_DISPATCH"}) {
    Lingering fixture;
    for (const char* body : {"1", "2"})
      fixture.send({.topic = "T", .body = body, .properties = {{name, "1"}}});
    for (const char* body : {"3", "4"})
      fixture.send({.topic = "T", .body = body, .properties = {{"_own", "1"}}});
    fixture.sim.producer->async_send_batch(
        {{.topic = "T", .body = "5"}, {.topic = "T", .body = "6", .properties = {{name, "1"}}}}, {},
        fixture.keep("batch"));
    fixture.sim.environment.run_for(20);
    EXPECT_EQ(fixture.requests(), "1 2 [3 4]");
    EXPECT_EQ(fixture.results.at("batch").error.value().text,
              "messages[1].properties." + name +
                  ": brokers ignore it in a batch; send this message alone");
  }
}

TEST(Linger, AKeyKeepsItsOrderAcrossLoneMessagesAndRetries) {
  Lingering fixture({.linger = 20ms, .batch_size = 200});
  fixture.sim.environment.set_latency(1);
  fixture.sim.broker(0).react([count = 0](const protocol::Command&) mutable {
    return ++count == 1 ? test_cluster::busy() : Reaction{};
  });
  const producer::SendOptions keyed{.selector = producer::by_key("k")};
  for (const char* body : {"1", "2", "3"}) fixture.send(body, keyed);
  fixture.send({.topic = "T", .body = "4", .delay = 1ms}, keyed);
  fixture.send("5", keyed);
  fixture.send("6", {.selector = producer::by_key("o")});
  EXPECT_TRUE(fixture.sim.send_sync({.topic = "T", .body = "7"}, keyed).ok());
  EXPECT_EQ(fixture.requests(), "6 [1 2] 3 4 5 7") << "only the other key does not wait";
  EXPECT_EQ(fixture.results.at("1").attempts.size(), 2U);
}

TEST(Linger, ALostRequestHoldsUpOnlyItsOwnKeys) {
  Lingering fixture({.async_timeout = 30s, .linger = 20ms});
  fixture.sim.broker(0).react([count = 0](const protocol::Command&) mutable {
    using Kind = Reaction::Kind;
    return ++count == 1 ? Reaction{.kind = Kind::silence} : Reaction{};
  });
  const auto send = [&fixture](const char* body) {
    fixture.send(body, {.selector = producer::by_key(std::string(1, body[0]))});
  };
  for (const char* body : {"a1", "b1"}) send(body);
  fixture.sim.environment.run_for(100);
  for (const char* body : {"b2", "c1", "a2", "c2"}) send(body);
  fixture.sim.environment.run_for(1000);
  EXPECT_EQ(fixture.requests(), "[c1 c2]");
  send("c3");
  fixture.sim.environment.run_for(20);
  EXPECT_EQ(fixture.requests(), "[c1 c2] c3");
}

// [PR-71]
TEST(Linger, EachKeyKeepsItsOrderWhileTheBrokerRefusesAtRandom) {
  std::mt19937 random(1);  // the broker still reacts while the producer shuts down
  SimCluster sim{1, 1};
  sim.start({.linger = 5ms, .batch_size = 500});
  sim.environment.set_latency(1);
  sim.broker(0).react([&random](const protocol::Command&) {
    return random() % 2 == 0 ? test_cluster::busy() : Reaction{};
  });
  std::map<std::size_t, std::map<int, std::int64_t>> offsets;  // by key and number of the call
  int stored = 0;
  for (int i = 0; i < 600; ++i) {
    const std::size_t key = random() % 100;
    sim.producer->async_send({.topic = "T", .body = "x", .delay = random() % 4 == 0 ? 1ms : 0ms},
                             {.timeout = 600s, .selector = producer::by_key(std::to_string(key))},
                             [&, key, i](error_code, const SendResult& result) {
                               stored += result.ok() ? 1 : 0;
                               offsets[key][i] = result.queue_offset;
                             });
    sim.environment.run_for(1);
  }
  sim.environment.run_for(600000);
  EXPECT_EQ(stored, 600);
  for (const auto& [key, of_key] : offsets) {
    EXPECT_TRUE(std::ranges::is_sorted(of_key, {}, [](const auto& call) { return call.second; }))
        << key;
  }
}

// [PR-67]
TEST(Linger, ARequestNamesAKeyOnlyIfAllItsMessagesHaveIt) {
  Lingering fixture;
  const auto key_of_request = [&fixture] {
    fixture.sim.environment.run_for(20);
    return (*test_cluster::read_properties(
        fixture.sim.broker(0).stored().back().properties))["__SHARDINGKEY"];
  };
  for (const char* body : {"1", "2"}) fixture.send(body, {.selector = producer::by_key("k")});
  EXPECT_EQ(key_of_request(), "k");
  for (const char* body : {"3", "4"}) fixture.send(body, {.selector = producer::by_key(body)});
  EXPECT_EQ(key_of_request(), "");
  fixture.sim.producer->async_send_batch({{.topic = "T", .body = "5"}},
                                         {.selector = producer::by_key("m")}, fixture.keep("5"));
  EXPECT_EQ(key_of_request(), "m");
  EXPECT_EQ(fixture.requests(), "[1 2] [3 4] [5]");
}

TEST(Linger, FlushAndShutdownSendWhatIsWaiting) {
  Lingering fixture({.linger = 500ms});
  std::string ends;
  for (const char* body : {"1", "2"}) fixture.send(body);
  fixture.sim.environment.run_for(1);
  fixture.sim.producer->async_flush([&ends] { ends += "flush "; });
  fixture.sim.environment.run_for(1);
  for (const char* body : {"3", "4"}) fixture.send(body);
  fixture.sim.environment.run_for(1);
  EXPECT_EQ(fixture.requests(), "[1 2]") << "later messages linger again";
  fixture.sim.producer->async_shutdown([&ends] { ends += "shutdown"; });
  fixture.sim.environment.run_for(1);
  EXPECT_EQ(fixture.requests(), "[1 2] [3 4]");
  EXPECT_EQ(ends, "flush shutdown");
}

TEST(Linger, EachMessageKeepsItsOwnTimeout) {
  Lingering fixture({.linger = 200ms});
  fixture.sim.broker(0).slow_down(1000);
  fixture.send("long", {.timeout = 5s});
  fixture.send("short", {.timeout = 300ms});
  fixture.sim.environment.run_for(2000);
  EXPECT_EQ(fixture.requests(), "[long short]");
  const SendResult& early = fixture.results.at("short");
  EXPECT_EQ(early.error.value().kind, SendErrorKind::no_response);
  EXPECT_TRUE(early.may_be_stored);
  EXPECT_EQ(early.time.total, 300ms);
  EXPECT_EQ(early.attempts.at(0).started, 100ms)
      << "a message lingers for at most a third of its timeout";
  EXPECT_TRUE(fixture.results.at("long").ok());
  EXPECT_EQ(fixture.results.at("long").time.total, 1100ms);
}

TEST(Linger, OneShortTimeoutMakesNoCopyOfTheBatch) {
  SimCluster sim{2, 1};
  sim.start({.linger = 20ms});
  for (int i = 0; i < 2; ++i) ASSERT_TRUE(sim.send_sync().ok());
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).slow_down(100);
  for (const producer::Millis timeout : {3000, 60})
    sim.producer->async_send({.topic = "T", .body = "x"}, {.timeout = milliseconds(timeout)},
                             kIgnoreResult);
  sim.environment.run_for(3000);
  EXPECT_EQ(sim.broker(0).stored().size() + sim.broker(1).stored().size(), 2U + 1U);
}

TEST(Linger, TheErrorOfABatchIsThatOfEachMessage) {
  Lingering fixture;
  fixture.sim.broker(0).react(always(refusal(kMessageIllegal)));
  for (const char* body : {"1", "2"}) fixture.send(body);
  fixture.sim.environment.run_for(3000);
  for (const char* body : {"1", "2"}) {
    EXPECT_EQ(fixture.results.at(body).error.value().code, kMessageIllegal);
    EXPECT_FALSE(fixture.results.at(body).may_be_stored);
  }
}

TEST(Linger, ABatchThatIsTooLargeIsSplitUntilOnlyOversizedMessagesFail) {
  const std::pair<std::int32_t, std::string> refusals[] = {
      {1, "java.lang.RuntimeException: message body size exceeded"}, {kMessageIllegal, ""}};
  for (const auto& response : refusals) {
    Lingering fixture({.async_timeout = 30s, .async_retries = 30, .linger = 5ms});
    fixture.sim.broker(0).react([&response](const protocol::Command& request) {
      if (request.body.size() <= 2000) return Reaction{};
      const bool is_batch = test_cluster::read_send_request(request)->batch;
      return refusal(is_batch ? response.first : kMessageIllegal, response.second);
    });
    std::string expected;
    for (int i = 0; i < 100; ++i) {
      const bool is_oversized = i % 20 == 7;
      const std::string body = std::to_string(i) + std::string(is_oversized ? 3000 : 0, 'x');
      fixture.send(body.c_str(), {.selector = producer::by_key("k")});
      if (!is_oversized) expected += (expected.empty() ? "" : " ") + body;
    }
    fixture.sim.environment.run_for(30000);
    ASSERT_EQ(fixture.results.size(), 100U);
    for (const auto& [body, result] : fixture.results) EXPECT_EQ(result.ok(), body.size() < 3000);
    std::string stored = fixture.requests();
    std::erase_if(stored, [](char c) { return c == '[' || c == ']'; });
    EXPECT_EQ(stored, expected) << "each message once, and in order";
  }
}

// [PR-71] The code 1 may follow a stored message.
TEST(Linger, SplitBatchesStoreAtMostThreeCopies) {
  for (const std::int32_t every_second : {kSystemError, kMessageIllegal}) {
    int requests = 0, copies = 0;  // of the first message
    Lingering fixture({.async_timeout = 30s, .linger = 5ms});
    fixture.sim.broker(0).react([&](const protocol::Command& request) {
      if (request.body.find("first") == std::string::npos) return Reaction{};
      const std::int32_t code = ++requests % 2 == 0 ? every_second : kSystemError;
      copies += code == kSystemError ? 1 : 0;
      return refusal(code);
    });
    fixture.send("first");
    for (int i = 0; i < 63; ++i) fixture.send(std::to_string(i).c_str());
    fixture.sim.environment.run_for(30000);
    EXPECT_EQ(copies, 3) << every_second;
    EXPECT_TRUE(fixture.results.at("first").may_be_stored);
  }
}

// [PR-68]
TEST(Linger, AResendKeepsTheMessageId) {
  Lingering fixture({.async_timeout = 3s, .linger = 20ms});
  fixture.sim.broker(0).slow_down(4000);
  for (const char* body : {"1", "2"}) fixture.send(body);
  fixture.send({.topic = "T", .body = "3", .delay_level = 1});
  fixture.sim.producer->async_send_batch({{.topic = "T", .body = "4"}, {.topic = "T", .body = "5"}},
                                         {}, fixture.keep("4"));
  fixture.sim.environment.run_for(20000);
  fixture.sim.broker(0).slow_down(0);
  const auto failed = std::exchange(fixture.results, {});
  for (const char* body : {"1", "2", "3"}) fixture.send(failed.at(body).messages.at(0));
  fixture.sim.producer->async_send_batch(failed.at("4").messages, {}, fixture.keep("4"));
  fixture.sim.environment.run_for(20);
  ASSERT_EQ(fixture.requests(), "3 [4 5] [1 2] 3 [4 5] [1 2]");
  const auto& stored = fixture.sim.broker(0).stored();
  for (std::size_t i = 1; i <= 3; ++i)
    EXPECT_EQ(stored[i].properties + stored[i].body, stored[i + 3].properties + stored[i + 3].body);
  for (const auto& [body, result] : failed)
    EXPECT_EQ(fixture.results.at(body).message_id, result.message_id);
}

// [PR-48] [PR-23]
TEST(Linger, ACancelledMessageLeavesTheOthersAlone) {
  boost::asio::cancellation_signal before, during;
  Lingering fixture;
  fixture.sim.broker(0).slow_down(100);
  fixture.sim.producer->async_send(
      {.topic = "T", .body = "1"}, {},
      boost::asio::bind_cancellation_slot(before.slot(), fixture.keep("1")));
  fixture.sim.producer->async_send(
      {.topic = "T", .body = "2"}, {},
      boost::asio::bind_cancellation_slot(during.slot(), fixture.keep("2")));
  fixture.send("3");
  fixture.sim.environment.run_for(10);
  before.emit(boost::asio::cancellation_type::terminal);
  fixture.sim.environment.run_for(50);
  during.emit(boost::asio::cancellation_type::terminal);
  fixture.sim.environment.run_for(100);
  EXPECT_EQ(fixture.requests(), "[2 3]");
  EXPECT_FALSE(fixture.results.at("1").may_be_stored);
  EXPECT_TRUE(fixture.results.at("2").may_be_stored);
  EXPECT_EQ(fixture.results.at("3").offset_message_id, "a-2");
  for (const char* body : {"4", "5"}) fixture.send(body);
  fixture.sim.producer->async_shutdown(10ms, [] {});
  fixture.sim.environment.run_for(10);
  for (const char* body : {"1", "2", "4", "5"})
    EXPECT_EQ(fixture.results.at(body).error.value().kind, SendErrorKind::cancelled) << body;
}

TEST(Linger, AnInvalidMessageDoesNotLinger) {
  Lingering fixture({.window = 1, .linger = 20ms});
  fixture.send({.topic = "a b", .body = "1"});
  fixture.send({.topic = "a b", .body = "2", .wait_stored = false});  // so it needs its own request
  fixture.sim.environment.run_for(100);
  for (const char* body : {"1", "2"}) {
    EXPECT_EQ(fixture.results.at(body).error.value().part, "topic");
    EXPECT_EQ(fixture.results.at(body).time.total, 0ms);
  }
}

}  // namespace
}  // namespace sidestep::test
