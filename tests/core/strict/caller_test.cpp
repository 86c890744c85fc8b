// The options `key`, `follows_route` and `jitter`, with the examples of spec/strict/caller.md.
#include "fixture.h"
#include "tests/core/refused_part.h"

namespace sidestep::strict::caller_test {
namespace {

constexpr Time kStart{};
const SendParameters kAsync{.timeout = 30s,
                            .blocking = false,
                            .attempt_timeout = 1s,
                            .queries_routes = true,
                            .retry_until_timeout = true,
                            .follows_route = true};

struct StrictCaller : testing::Test {
  Send make_send(SendParameters options, std::optional<std::string> key = {}) {
    options.key = std::move(key);
    return strategy.make_send("T", options);
  }

  std::int32_t random = 0;
  Strategy strategy{{.random = [this] { return random; }}};
};

// [ST-54]
TEST_F(StrictCaller, JitterLengthensABackOffByAtMostHalf) {
  strategy.set_route("T", {{"a", 1}});
  SendParameters options = kAsync;
  options.jitter = true;
  for (const auto& [number, back_off] : {std::pair(0, 100ms), {50, 150ms}, {51, 100ms}}) {
    random = number;
    Send send = make_send(options);
    EXPECT_EQ(send.start(kStart).deadline, kStart + 1s);
    EXPECT_EQ(send.report(1, broker_error, 215, kStart).deadline, kStart + back_off);
  }
}

// [ST-54]
TEST_F(StrictCaller, RefusesJitterThatWouldHaveNoEffect) {
  EXPECT_REFUSED(make_send({.queries_routes = true, .jitter = true}), "jitter");
}

// [ST-55]
TEST_F(StrictCaller, WaitsWhileTheNameServersGiveNoQueue) {
  Send send = make_send(kAsync);
  EXPECT_EQ(send.start(kStart).query, Query::topic);
  const Step again = send.on_route(kStart + 3s, RouteQueryFailure::timed_out);
  EXPECT_EQ(again.query, Query::topic);
  EXPECT_EQ(again.deadline, kStart + 29991ms);
  strategy.set_route("T", {{"a", 1}});
  EXPECT_EQ(send.on_route(kStart + 20s).queue, (MessageQueue{"a", 0}));
}

// [ST-55]
TEST_F(StrictCaller, DoesNotWaitForAnUnknownTopic) {
  Send send = make_send(kAsync);
  send.start(kStart);
  EXPECT_EQ(send.on_route(kStart, RouteQueryFailure::unknown_topic).query, Query::template_topic);
  EXPECT_EQ(send.on_route(kStart, RouteQueryFailure::timed_out).query, Query::template_topic);
  EXPECT_EQ(send.on_route(kStart, RouteQueryFailure::unknown_topic).end.value().code, 10005);
}

// [ST-55]
TEST_F(StrictCaller, WaitsIfTheTopicLosesItsQueues) {
  strategy.set_route("T", {{"a", 1}});
  Send send = make_send(kAsync);
  send.start(kStart);
  strategy.set_route("T", {});
  EXPECT_EQ(send.report(1, connect_refused, 0, kStart).deadline, kStart + 100ms);
  EXPECT_EQ(send.timer(kStart + 100ms).query, Query::topic);
  EXPECT_EQ(send.on_route(kStart + 29990ms).query, Query::topic);
  EXPECT_EQ(send.timer(kStart + 29991ms).end.value().code, 10001);
}

// [ST-56]
TEST_F(StrictCaller, WatchesTheRouteWhileAnAttemptIsOverdue) {
  strategy.set_route("T", {{"a", 1}});
  Send send = make_send(kAsync, "key");
  EXPECT_FALSE(send.start(kStart).refresh_route);
  for (const auto time : {1000ms, 1500ms, 2000ms}) {
    const Step step = send.timer(kStart + time);
    EXPECT_TRUE(step.refresh_route);
    EXPECT_EQ(step.deadline, kStart + time + 500ms);
  }
}

// [ST-57] The key "a" has the hash 97.
TEST_F(StrictCaller, AKeyMovesOnlyUntilItsMessageMayBeStored) {
  for (const auto& [what, code, moves] : {std::tuple(connect_refused, 0, true),
                                          {broker_error, 215, true},
                                          {broker_error, 1, false},
                                          {closed_fresh, 0, false}}) {
    strategy.set_route("T", {{"a", 1}, {"b", 1}});
    SendParameters options = kAsync;
    options.queries_routes = false;
    Send send = make_send(options, "a");
    EXPECT_EQ(send.start(kStart).queue, (MessageQueue{"b", 0}));
    strategy.set_route("T", {{"a", 1}});
    send.report(1, written, 0, kStart);
    send.report(1, what, code, kStart);
    EXPECT_EQ(send.timer(kStart + 100ms).queue, (MessageQueue{moves ? "a" : "b", 0})) << what;
  }
}

TEST_F(StrictCaller, RefusesAKeyTogetherWithAQueue) {
  EXPECT_REFUSED(make_send({.queue = {{"a", 0}}, .queries_routes = true}, "key"), "key");
}

// "polygenelubricants".hashCode() is Integer.MIN_VALUE. "€" has the hash 8364, and "😀" 1772899.
TEST(PositionOfKey, IsThatOfJava) {
  EXPECT_EQ(position_of_key("polygenelubricants", 7), 2U);
  EXPECT_EQ(position_of_key("€", 1000), 364U);
  EXPECT_EQ(position_of_key("😀", 1000), 899U);
}

}  // namespace
}  // namespace sidestep::strict::caller_test
