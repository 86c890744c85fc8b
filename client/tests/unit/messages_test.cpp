// What a request contains, which queue it names, and which messages are refused.
#include <set>

#include "client/tests/unit/helpers.h"

namespace sidestep::test {
namespace {

struct Messages : testing::Test {
  Messages() { sim.start(); }
  const protocol::SendRequest& last_request() { return sim.broker(0).stored().back(); }
  /// The part that the error names.
  std::string refused(Message message, client::SendOptions options = {}) {
    const client::SendError error = error_of(sim.send(std::move(message), std::move(options)));
    EXPECT_EQ(error.kind, SendErrorKind::invalid_message);
    EXPECT_TRUE(error.text.starts_with(error.part + ": ")) << error.text;
    return error.part;
  }

  SimCluster sim{1, 4};
};

TEST_F(Messages, AllMembersReachTheBroker) {
  const SendResult result = sim.send({.topic = "T",
                                      .body = "x",
                                      .tags = "red",
                                      .keys = {"k1", "k2"},
                                      .delay_level = 3,
                                      .wait_stored = false,
                                      .flag = 7,
                                      .properties = {{"colour", "blue"}}},
                                     {.selector = by_key("k")});
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(properties_of(last_request()), (protocol::Properties{{"KEYS", "k1 k2"},
                                                                 {"TAGS", "red"},
                                                                 {"DELAY", "3"},
                                                                 {"WAIT", "false"},
                                                                 {"UNIQ_KEY", result.message_id},
                                                                 {"__SHARDINGKEY", "k"},
                                                                 {"colour", "blue"}}));
  EXPECT_EQ(last_request().flag, 7);
  EXPECT_EQ(last_request().body, "x");
  EXPECT_EQ(result.queue, (MessageQueue{"a", last_request().queue_id}));
  EXPECT_EQ(result.offset_message_id + " " + result.region, "a-0 DefaultRegion");
}

TEST_F(Messages, ATimedMessageGetsARecallHandle) {
  const SendResult result = sim.send({.topic = "T", .body = "x", .delay = 5s});
  EXPECT_EQ(properties_of(last_request()).at("TIMER_DELAY_MS"), "5000");
  EXPECT_EQ(result.recall_handle, "recall " + result.message_id);
  sim.send({.topic = "T", .body = "x", .deliver_at = std::chrono::system_clock::time_point(7s)});
  EXPECT_EQ(properties_of(last_request()).at("TIMER_DELIVER_MS"), "7000");
}

// [PR-68]
TEST_F(Messages, EachGetsItsOwnId) {
  std::set<std::string> ids;
  for (int i = 0; i < 1000; ++i) ids.insert(sim.send().message_id);
  EXPECT_EQ(ids.size(), 1000U);
}

// [PR-22]
TEST_F(Messages, Report_Externals66_AllAttemptsSendTheSameCompressedBody) {
  sim.broker(0).react(on_sends({.kind = Reaction::Kind::half}, 1));
  const std::string body = random_body(10000) + std::string(10000, 'x');
  ASSERT_TRUE(sim.send({.topic = "T", .body = body}).ok());
  ASSERT_EQ(sim.broker(0).count(), 2U);
  for (const protocol::SendRequest& request : sim.broker(0).stored()) {
    EXPECT_LT(request.body.size(), body.size());
    EXPECT_EQ(*test_cluster::decompress(request.body, request.sys_flag, body.size()), body);
  }
}

// [PR-22]
TEST_F(Messages, SmallAndRandomBodiesAreNotCompressed) {
  for (const std::string& body : {std::string(4096, 'x'), random_body(4194304)}) {
    ASSERT_TRUE(sim.send({.topic = "T", .body = body}).ok());
    EXPECT_EQ(last_request().sys_flag, 0);
    EXPECT_TRUE(last_request().body == body);
  }
}

// [PR-22]
TEST_F(Messages, Report_ClientCpp186_ABatchIsMarkedAndNotCompressed) {
  const std::string large(5000, 'x');
  const SendResult result = send_batch(sim, {{"T", large}, {"T", "2"}});
  EXPECT_EQ(bodies_at(sim.broker(0)), (std::vector<std::string>{large, "2"}));
  const auto parts = test_cluster::read_batch(last_request().body);
  EXPECT_EQ(result.message_id, properties_of(parts->at(0)).at("UNIQ_KEY") + "," +
                                   properties_of(parts->at(1)).at("UNIQ_KEY"));
  // Brokers copy the request's properties to each message, so it must not have a message id.
  EXPECT_EQ(properties_of(last_request()), (protocol::Properties{{"WAIT", "true"}}));
}

// [PR-44] [PR-45] [PR-46]
TEST_F(Messages, AnErrorNamesTheInvalidPart) {
  for (const char* topic : {"", "a topic", "T\xff", "rmq_sys_wheel_timer"})
    EXPECT_EQ(refused({.topic = topic, .body = "x"}), "topic");
  EXPECT_EQ(refused({.topic = "T", .body = ""}), "body");
  EXPECT_EQ(refused({.topic = "T", .body = std::string(4194305, 'x')}), "body");
  for (const char* tags : {"a||b", " a", "a ", "*", "a|", "|a", "\xff"})
    EXPECT_EQ(refused({.topic = "T", .body = "x", .tags = tags}), "tags") << tags;
  EXPECT_EQ(refused({.topic = "T", .body = "x", .keys = {"a b"}}), "keys");
  EXPECT_EQ(refused({.topic = "T", .body = "x", .delay_level = -1}), "delay_level");
  EXPECT_EQ(refused({.topic = "T", .body = "x", .delay_level = 1, .delay = 1ms}), "delay");
  EXPECT_EQ(refused({.topic = "T", .body = "x", .id = std::string(31, 'A')}), "id");
  for (const std::string name : {"KEYS", "DELAY", "UNIQ_KEY", "TRAN_MSG", "REAL_TOPIC"})
    EXPECT_EQ(refused({.topic = "T", .body = "x", .properties = {{name, "1"}}}),
              "properties." + name);
  EXPECT_EQ(refused({.topic = "T", .body = "x", .properties = {{"p", std::string(32767, 'v')}}}),
            "properties");
  EXPECT_EQ(refused(kMessage, {.queue = {{"a", -1}}}), "queue");
  EXPECT_EQ(refused(kMessage, {.queue = {{"a", 0}}, .selector = by_key("k")}), "selector");
  EXPECT_EQ(sim.name_server.requests(), 0U);
  EXPECT_EQ(refused({.topic = "T", .body = "x", .properties = {{"__SHARDINGKEY", "other"}}},
                    {.selector = by_key("k")}),
            "properties.__SHARDINGKEY");
}

TEST_F(Messages, AnErrorNamesTheIllegalCharacterOfATopic) {
  EXPECT_CONTAINS(error_of(sim.send({.topic = "orders.eu", .body = "x"})).text, "'.'");
}

// [PR-44] [PR-45] [PR-46]
TEST_F(Messages, Report_6473_SimilarOnesAreAllowed) {
  sim.publish("rmq_sys_TRACE_DATA", 1);
  EXPECT_TRUE(sim.send({.topic = "rmq_sys_TRACE_DATA",
                        .body = "x",
                        .tags = "a|b",
                        .properties = {{"INNER_MULTI_DISPATCH", "%LMQ%x"},
                                       {"TRAN", std::string(32000, 'v')}}})
                  .ok());
}

// [PR-46]
TEST_F(Messages, AnErrorNamesTheInvalidPartOfABatch) {
  const auto part = [this](const Message& second) {
    return error_of(send_batch(sim, {kMessage, second})).part;
  };
  EXPECT_EQ(error_of(send_batch(sim, {})).part, "messages");
  EXPECT_EQ(error_of(send_batch(sim, {{"%RETRY%g", "x"}})).part, "messages[0].topic");
  EXPECT_EQ(part({.topic = "U", .body = "x"}), "messages[1].topic");
  EXPECT_EQ(part({.topic = "T", .body = ""}), "messages[1].body");
  EXPECT_EQ(part({.topic = "T", .body = "x", .delay = 1ms}), "messages[1].delay");
  EXPECT_EQ(part({.topic = "T", .body = "x", .wait_stored = false}), "messages[1].wait_stored");
  for (const std::string name : {"__LITE_TOPIC", "_SYS_MSG_PRIORITY_", "INNER_MULTI_DISPATCH"})
    EXPECT_EQ(part({.topic = "T", .body = "x", .properties = {{name, "1"}}}),
              "messages[1].properties." + name);
}

TEST_F(Messages, OneTooLargeForAFrameEndsOnlyItsOwnSend) {
  sim.start({.max_message_size = 16777216, .compress_above = INT64_MAX});
  const SendResult large = sim.send({.topic = "T", .body = std::string(16777216, 'x')});
  EXPECT_EQ(error_of(large).kind, SendErrorKind::invalid_message);
  EXPECT_FALSE(large.may_be_stored);
  EXPECT_TRUE(sim.send().ok());
}

// [PR-25]
TEST(Queues, ANamedQueueGetsAllAttempts) {
  SimCluster sim;
  sim.broker(1).react(on_sends(refusal(kServiceNotAvailable), 2));
  sim.start();
  const SendResult result = sim.send_sync(kMessage, {.queue = {{"b", 1}}});
  EXPECT_EQ(result.queue, (MessageQueue{"b", 1}));
  EXPECT_EQ(brokers_tried(result), "b b b");
  EXPECT_EQ(error_of(sim.send_sync(kMessage, {.queue = {{"z", 0}}})).kind,
            SendErrorKind::no_address);
}

// [PR-25]
TEST(Queues, AnAsyncSendTakesBothSpellingsOfAQueue) {
  SimCluster sim;
  sim.start();
  Results results;
  const MessageQueue queue{"b", 1};
  sim.producer->async_send(kMessage, {.queue = {{"b", 1}}}, append_to(results));
  sim.producer->async_send(kMessage, {.queue = {"b", 1}}, append_to(results));
  sim.producer->async_send(kMessage, {.queue = {{queue.broker_name, 1}}}, append_to(results));
  sim.producer->async_send(kMessage, {.queue = queue}, append_to(results));
  finish(sim);
  EXPECT_EQ(std::ranges::count(results, queue, &SendResult::queue), 4);
}

// [PR-25]
TEST(Queues, Report_1999_AKeyHasJavasQueueWhateverTheOrderOfTheRoute) {
  for (const std::vector<std::size_t>& order : {std::vector<std::size_t>{0, 1, 2}, {2, 1, 0}}) {
    SimCluster sim(3);
    sim.name_server.set_route("T", sim.route_on(order));
    sim.start();
    // In Java, "8".hashCode() % 3 is 2.
    EXPECT_EQ(sim.send(kMessage, {.selector = by_key("8")}).queue, (MessageQueue{"c", 0}));
  }
}

// [PR-25]
TEST(Queues, ASendFollowsItsKeyUnlessItsMessageMayBeStored) {
  for (const bool is_stored : {false, true}) {
    SimCluster sim(2, 1);
    sim.start();
    sim.warm_up();
    sim.broker(1).react(on_sends(is_stored ? kSilence : test_cluster::busy()));
    const auto results = sim.stream(1, 10, kMessage, {.selector = by_key("1")});
    sim.broker(1).stop();
    sim.environment.run_for(500);
    sim.name_server.set_route("T", sim.route_on({0}));
    finish(sim);
    EXPECT_EQ(results->at(0).attempts.at(0).queue.broker_name, "b");
    EXPECT_EQ(results->at(0).may_be_stored, is_stored);
    EXPECT_EQ(sim.broker(0).count(), is_stored ? 1U : 2U);
  }
}

// [PR-43]
TEST_F(Messages, Report_3559_ABadSelectorFailsOnlyItsOwnSend) {
  EXPECT_EQ(refused(kMessage, {.selector = [](auto queues) { return queues.size(); }}), "selector");
  const auto throwing = [](auto) -> std::size_t { throw std::runtime_error("no luck"); };
  EXPECT_EQ(error_of(sim.send(kMessage, {.selector = throwing})).text, "selector: threw: no luck");
  EXPECT_EQ(refused(kMessage, {.selector = [](auto) -> std::size_t { throw 7; }}), "selector");
  sim.publish("Closed", 0);
  EXPECT_EQ(error_of(sim.send({"Closed", "x"}, {.selector = throwing})).kind,
            SendErrorKind::no_route);
  EXPECT_EQ(sim.send(kMessage, {.selector = [](auto) { return 3U; }}).queue.queue_id, 3);
}

// [PR-43]
TEST_F(Messages, SelectorsRunInCallOrderWhileTheRouteArrives) {
  sim.name_server.react(always({.delay = 10}));
  std::vector<int> order;
  for (int i = 0; i < 60; ++i) {
    const auto select = [&order, i](auto) { return order.push_back(i), 0U; };
    sim.producer->async_send(kMessage, {.selector = select}, kIgnoreResult);
    if (i % 3 == 0) sim.environment.run_for(1);
  }
  finish(sim);
  EXPECT_EQ(order.size(), 60U);
  EXPECT_TRUE(std::ranges::is_sorted(order));
}

}  // namespace
}  // namespace sidestep::test
