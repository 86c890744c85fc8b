// Batches, compression, selectors, and the contents of a message.
#include <gtest/gtest.h>

#include <random>
#include <set>

#include "protocol/batch.h"
#include "protocol/compression.h"
#include "test_cluster/request_reader.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

/// Records all send requests, in order.
struct RecordingBrokers {
  std::vector<protocol::SendRequest> requests;
  std::vector<Reaction> reactions;  ///< to the first requests; later ones are served
  SimCluster sim;

  explicit RecordingBrokers(std::size_t brokers = 2, std::int32_t queues = 2,
                            const producer::Settings& settings = {})
      : sim(brokers, queues) {
    for (const auto& broker : sim.brokers) {
      broker->react([this](const protocol::Command& command) {
        const auto request = test_cluster::read_send_request(command);
        if (!request) return Reaction{};
        requests.push_back(*request);
        return requests.size() <= reactions.size() ? reactions[requests.size() - 1] : Reaction{};
      });
    }
    sim.start(settings);
  }
};

protocol::Properties properties_of(const protocol::SendRequest& request) {
  return *test_cluster::read_properties(request.properties);
}

std::string random_body(std::size_t size) {
  std::mt19937 random(5);
  std::string body(size, ' ');
  for (char& c : body) c = static_cast<char>(random());
  return body;
}

SendResult send_batch(SimCluster& sim, std::vector<producer::Message> messages) {
  std::optional<SendResult> outcome;
  sim.producer->async_send_batch(std::move(messages), {},
                                 [&outcome](error_code, SendResult r) { outcome = std::move(r); });
  sim.environment.run_for(5000);
  return *outcome;
}

TEST(SendKinds, Report_ClientCpp186_MarksABatchAndDoesNotCompressIt) {
  RecordingBrokers fixture(2, 2, {.compress_above = 10});
  const std::string large(1000, 'x');
  const SendResult result = send_batch(fixture.sim, {{.topic = "T", .body = large, .tags = "one"},
                                                     {.topic = "T", .body = large},
                                                     {.topic = "T", .body = "3", .keys = {"k"}}});
  ASSERT_TRUE(result.ok());
  ASSERT_EQ(fixture.requests.size(), 1U);
  EXPECT_TRUE(fixture.requests[0].batch);
  EXPECT_EQ(fixture.requests[0].sys_flag, 0);
  const auto messages = test_cluster::read_batch(fixture.requests[0].body);
  ASSERT_TRUE(messages);
  ASSERT_EQ(messages->size(), 3U);
  EXPECT_EQ(messages->at(0).body, large);
  EXPECT_EQ(messages->at(2).body, "3");
  std::string ids;
  for (const auto& message : *messages)
    ids += (ids.empty() ? "" : ",") +
           test_cluster::read_properties(message.properties)->at("UNIQ_KEY");
  EXPECT_EQ(result.message_id, ids);
  // Brokers copy the request's properties to each message, so it must not have a message id.
  EXPECT_EQ(properties_of(fixture.requests[0]), (protocol::Properties{{"WAIT", "true"}}));
}

TEST(SendKinds, ErrorsNameTheInvalidPartOfABatch) {
  RecordingBrokers fixture;
  EXPECT_EQ(send_batch(fixture.sim, {}).error->part, "messages");
  EXPECT_EQ(send_batch(fixture.sim, {{.topic = "T", .body = "1"}, {.topic = "T", .body = ""}})
                .error->part,
            "messages[1].body");
  EXPECT_EQ(send_batch(fixture.sim, {{.topic = "T", .body = "1"}, {.topic = "U", .body = "2"}})
                .error->part,
            "messages[1].topic");
  EXPECT_EQ(send_batch(fixture.sim, {{.topic = "T", .body = "1", .delay_level = 3}}).error->part,
            "messages[0].delay_level");
  EXPECT_EQ(send_batch(fixture.sim, {{.topic = "T", .body = "1"},
                                     {.topic = "T", .body = "2", .wait_stored = false}})
                .error->part,
            "messages[1].wait_stored");
  EXPECT_TRUE(fixture.requests.empty());
}

// [PR-22]
TEST(SendKinds, Report_Externals66_CompressesABodyOnceForAllAttempts) {
  RecordingBrokers fixture;
  fixture.reactions = {refusal(kServiceNotAvailable), {.kind = Reaction::Kind::close}};
  // larger than the threshold even when compressed
  const std::string body = random_body(1 << 20) + std::string(1 << 10, 'x');
  const producer::Message message{.topic = "T", .body = body};
  const SendResult result = fixture.sim.send(message);
  ASSERT_TRUE(result.ok());
  ASSERT_EQ(fixture.requests.size(), 3U);
  for (const protocol::SendRequest& request : fixture.requests) {
    EXPECT_EQ(request.sys_flag, protocol::kZlibBody);
    EXPECT_EQ(request.body, fixture.requests[0].body);
    EXPECT_EQ(properties_of(request).at("UNIQ_KEY"), result.message_id);
  }
  EXPECT_EQ(*test_cluster::decompress(fixture.requests[0].body, fixture.requests[0].sys_flag,
                                      body.size()),
            body);
  EXPECT_EQ(message.body, body) << "the user's message is unchanged";
}

// [PR-22]
TEST(SendKinds, SendsABodyUnchangedIfCompressingDoesNotHelp) {
  RecordingBrokers fixture;
  const std::string largest =
      random_body(static_cast<std::size_t>(producer::Settings().max_message_size));
  ASSERT_TRUE(fixture.sim.send({.topic = "T", .body = largest}).ok());
  EXPECT_EQ(fixture.requests[0].sys_flag, 0);
  EXPECT_EQ(fixture.requests[0].body, largest) << "brokers accept no larger body";
}

TEST(SendKinds, CompressesOnlyBodiesAboveTheThreshold) {
  RecordingBrokers fixture;
  ASSERT_TRUE(fixture.sim.send({.topic = "T", .body = std::string(4096, 'x')}).ok());
  ASSERT_TRUE(fixture.sim.send({.topic = "T", .body = std::string(4097, 'x')}).ok());
  EXPECT_EQ(fixture.requests[0].sys_flag, 0);
  EXPECT_EQ(fixture.requests[1].sys_flag, protocol::kZlibBody);
}

TEST(SendKinds, SendsAllMembersAndPropertiesOfAMessage) {
  RecordingBrokers fixture;
  producer::Message message{.topic = "T",
                            .body = "x",
                            .tags = "red",
                            .keys = {"k1", "k2"},
                            .delay_level = 3,
                            .wait_stored = false,
                            .flag = 7};
  message.properties = {{"colour", "blue"}};
  const SendResult result = fixture.sim.send(message);
  ASSERT_TRUE(result.ok());
  const protocol::Properties expected = {{"KEYS", "k1 k2"},
                                         {"TAGS", "red"},
                                         {"DELAY", "3"},
                                         {"WAIT", "false"},
                                         {"UNIQ_KEY", result.message_id},
                                         {"colour", "blue"}};
  EXPECT_EQ(properties_of(fixture.requests[0]), expected);
  EXPECT_EQ(fixture.requests[0].flag, 7);
  EXPECT_EQ(result.status, producer::SendStatus::ok);
  EXPECT_EQ(result.attempts.size(), 1U);
  const auto& stored = fixture.sim.broker(result.queue.broker_name == "a" ? 0 : 1).stored();
  ASSERT_EQ(stored.size(), 1U);
  EXPECT_EQ(stored[0].body, "x");
  EXPECT_EQ(stored[0].queue_id, result.queue.queue_id);
}

TEST(SendKinds, ErrorsNameTheInvalidPartOfAMessage) {
  RecordingBrokers fixture;
  const auto part = [&fixture](producer::Message message) {
    return fixture.sim.send(std::move(message)).error.value_or(producer::SendError{}).part;
  };
  EXPECT_EQ(part({.topic = "", .body = "x"}), "topic");
  EXPECT_EQ(part({.topic = std::string(128, 'x'), .body = "x"}), "topic");
  EXPECT_EQ(part({.topic = "T", .body = ""}), "body");
  EXPECT_EQ(part({.topic = "T", .body = std::string(4194305, 'x')}), "body");
  EXPECT_EQ(part({.topic = "T", .body = "x", .keys = {"a b"}}), "keys");
  EXPECT_EQ(part({.topic = "T", .body = "x", .delay_level = -1}), "delay_level");
  EXPECT_EQ(part({.topic = "T", .body = "x", .properties = {{"KEYS", "k"}}}), "properties.KEYS");
  EXPECT_NE(part({.topic = "T", .body = "x", .properties = {{"a\x01", "b"}}}), "");
  EXPECT_EQ(part({.topic = "T\xff", .body = "x"}), "topic");
  EXPECT_EQ(part({.topic = "T", .body = "x", .tags = "\xff"}), "tags");
  EXPECT_EQ(part({.topic = "T", .body = "x", .keys = {"\xff"}}), "keys");
  EXPECT_EQ(part({.topic = "T", .body = "x", .properties = {{"a", "\xff"}}}), "properties.a");
  EXPECT_TRUE(fixture.requests.empty());
  EXPECT_EQ(fixture.sim.name_server.requests(), 0U);
}

TEST(SendKinds, AMessageTooLargeForAFrameEndsOnlyItsOwnSend) {
  producer::Settings settings;
  settings.max_message_size = 16777216;
  settings.compress_above = INT64_MAX;
  RecordingBrokers fixture(2, 2, settings);
  const SendResult large = fixture.sim.send({.topic = "T", .body = std::string(16777216, 'x')});
  EXPECT_EQ(large.error->kind, SendErrorKind::invalid_message);
  EXPECT_NE(large.error->text.find("above the limit"), std::string::npos) << large.error->text;
  EXPECT_EQ(large.attempts.size(), 1U);
  EXPECT_TRUE(fixture.requests.empty());
  EXPECT_TRUE(fixture.sim.send().ok());
}

TEST(SendKinds, GivesEachMessageItsOwnId) {
  RecordingBrokers fixture;
  std::set<std::string> ids;
  for (int i = 0; i < 1000; ++i) ids.insert(fixture.sim.send().message_id);
  EXPECT_EQ(ids.size(), 1000U);
}

TEST(SendKinds, SendsOnlyToTheNamedQueue) {
  RecordingBrokers fixture;
  EXPECT_EQ(fixture.sim.send({.topic = "T", .body = "x"}, {.queue = MessageQueue{"b", 1}}).queue,
            (MessageQueue{"b", 1}));
  const Reaction unavailable = refusal(kServiceNotAvailable);
  fixture.reactions = {{}, unavailable, unavailable, unavailable};
  const SendResult refused =
      fixture.sim.send_sync({.topic = "T", .body = "x"}, {.queue = MessageQueue{"b", 1}});
  ASSERT_TRUE(refused.error);
  EXPECT_EQ(refused.error->code, kServiceNotAvailable);
  EXPECT_EQ(brokers_tried(refused), "b b b");
  const SendResult lost =
      fixture.sim.send({.topic = "T", .body = "x"}, {.queue = MessageQueue{"z", 0}});
  EXPECT_EQ(lost.error->kind, SendErrorKind::no_address);
  EXPECT_EQ(lost.error->text, "no route has an address for the master: broker z");
  EXPECT_EQ(fixture.requests.size(), 4U);
}

TEST(SendKinds, Report_1999_AKeySelectsTheSameQueueWhateverTheRoutesOrder) {
  std::vector<std::set<MessageQueue>> chosen;
  for (const bool reversed : {false, true}) {
    RecordingBrokers fixture(3, 2);
    std::vector<std::pair<std::string, Address>> addresses;
    for (const auto& broker : fixture.sim.brokers)
      addresses.emplace_back(broker->name(), broker->address());
    if (reversed) std::reverse(addresses.begin(), addresses.end());
    fixture.sim.name_server.set_route("T", test_cluster::make_route(addresses, 2));
    std::set<MessageQueue>& queues = chosen.emplace_back();
    for (int i = 0; i < 5; ++i)
      queues.insert(
          fixture.sim.send({.topic = "T", .body = "x"}, {.selector = producer::by_key("7")}).queue);
    EXPECT_EQ(queues.size(), 1U);
  }
  EXPECT_EQ(chosen[0], chosen[1]);
}

TEST(SendKinds, Report_3559_ReportsASelectorThatThrowsOrChoosesNoQueue) {
  RecordingBrokers fixture;
  const auto error = [&fixture](producer::Selector selector, const std::string& topic = "T") {
    return fixture.sim.send({.topic = topic, .body = "x"}, {.selector = std::move(selector)})
        .error.value_or(producer::SendError{});
  };
  const auto none = error([](std::span<const MessageQueue> queues) { return queues.size(); });
  EXPECT_EQ(none.kind, SendErrorKind::invalid_message);
  EXPECT_EQ(none.part, "selector");
  const auto thrown = error(
      [](std::span<const MessageQueue>) -> std::size_t { throw std::runtime_error("no luck"); });
  EXPECT_EQ(thrown.kind, SendErrorKind::invalid_message);
  EXPECT_EQ(thrown.text, "selector: threw: no luck");
  const auto both = fixture.sim
                        .send({.topic = "T", .body = "x"},
                              {.queue = MessageQueue{"a", 0}, .selector = producer::by_key("k")})
                        .error;
  ASSERT_TRUE(both);
  EXPECT_EQ(both->part, "selector");
  int asked = 0;
  fixture.sim.publish("U", 0);
  const auto empty = error(
      [&asked](std::span<const MessageQueue>) -> std::size_t {
        return static_cast<std::size_t>(asked++);
      },
      "U");
  EXPECT_EQ(empty.kind, SendErrorKind::no_route);
  EXPECT_EQ(asked, 0) << "a selector never gets an empty list";
  EXPECT_TRUE(fixture.requests.empty());
}

// [PR-25]
TEST(SendKinds, ReportsTheSameErrorsWithAndWithoutASelector) {
  for (const bool selects : {false, true}) {
    RecordingBrokers fixture;
    producer::SendOptions options;
    options.timeout = 700ms;
    if (selects) options.selector = producer::by_key("k");
    const auto error = [&](const std::string& topic) {
      return fixture.sim.send({.topic = topic, .body = "x"}, options)
          .error.value_or(producer::SendError{});
    };
    RouteData bad = test_cluster::make_route({{"a", fixture.sim.broker(0).address()}}, 1);
    bad.queue_datas->front().broker_name.reset();
    fixture.sim.name_server.set_route("bad", bad);
    EXPECT_EQ(error("bad").kind, SendErrorKind::bad_route) << selects;
    EXPECT_EQ(error("bad").part, "queueDatas[0].brokerName") << selects;
    fixture.sim.publish("closed", 0);
    EXPECT_EQ(error("closed").kind, SendErrorKind::no_route) << selects;
    EXPECT_EQ(error("closed").text, "the topic has no writable message queue") << selects;
    fixture.sim.name_server.freeze(true);
    EXPECT_EQ(error("U").kind, SendErrorKind::expired_unsent) << selects;
    fixture.sim.name_server.freeze(false);
    fixture.sim.environment.set_latency(5);
    const SendResult good = fixture.sim.send({.topic = "T", .body = "x"}, options);
    EXPECT_TRUE(good.ok());
    EXPECT_GE(good.time.route_query, 10ms) << selects;
  }
}

TEST(SendKinds, ANamedQueueNeedNotBeInTheRoute) {
  RecordingBrokers fixture;
  fixture.sim.publish("closed", 0);
  producer::SendOptions options;
  options.queue = MessageQueue{"a", 0};
  for (int i = 0; i < 2; ++i)
    EXPECT_TRUE(fixture.sim.send({.topic = "closed", .body = "x"}, options).ok()) << i;
}

TEST(SendKinds, ASendThatEndsDuringTheRouteQueryReportsItsIdAndTimes) {
  for (const bool shuts_down : {false, true}) {
    RecordingBrokers fixture;
    fixture.sim.name_server.freeze(true);
    std::optional<SendResult> outcome;
    fixture.sim.producer->async_send(
        {.topic = "U", .body = "x"}, {.timeout = 700ms, .selector = producer::by_key("k")},
        [&outcome](error_code, SendResult result) { outcome = std::move(result); });
    fixture.sim.environment.run_for(400);
    if (shuts_down) fixture.sim.producer->async_shutdown(0ms, [] {});
    fixture.sim.environment.run_for(1000);
    ASSERT_TRUE(outcome.has_value());
    EXPECT_FALSE(outcome->message_id.empty());
    EXPECT_EQ(outcome->time.total, shuts_down ? 400ms : 700ms);
    EXPECT_EQ(outcome->time.route_query, outcome->time.total);
  }
}

TEST(SendKinds, TimesOfAttemptsCountFromTheCall) {
  RecordingBrokers fixture;
  fixture.sim.name_server.react(always({.delay = 300}));
  const SendResult result =
      fixture.sim.send({.topic = "T", .body = "x"}, {.selector = producer::by_key("k")});
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.route_query, 300ms);
  EXPECT_EQ(result.attempts.at(0).started, 300ms);
  EXPECT_EQ(result.attempts.at(0).ended, result.time.total);
}

// [PR-21]
TEST(SendKinds, AnInvalidMessageCausesNoRouteQuery) {
  RecordingBrokers fixture;
  producer::SendOptions chosen, named;
  chosen.selector = [](std::span<const MessageQueue>) -> std::size_t {
    throw std::logic_error("asked");
  };
  named.queue = MessageQueue{"not-known-yet", 0};
  for (const producer::SendOptions& options : {chosen, named}) {
    const SendResult result = fixture.sim.send({.topic = "no topic", .body = "x"}, options);
    EXPECT_EQ(result.error->kind, SendErrorKind::invalid_message);
    EXPECT_EQ(result.error->part, "topic");
    EXPECT_EQ(fixture.sim.name_server.requests(), 0U);
  }
}

TEST(SendKinds, RejectsAnInvalidNamedQueue) {
  RecordingBrokers fixture;
  for (const MessageQueue& queue : {MessageQueue{"a", -1}, MessageQueue{"", 0}}) {
    producer::SendOptions options;
    options.queue = queue;
    const SendResult result = fixture.sim.send({.topic = "T", .body = "x"}, options);
    EXPECT_EQ(result.error->kind, SendErrorKind::invalid_message);
    EXPECT_EQ(result.error->part, "queue");
  }
  EXPECT_TRUE(fixture.requests.empty());
}

TEST(SendKinds, TheUsersValidationComesFirstAndMayThrow) {
  producer::Settings settings;
  settings.validate = [](const producer::Message& message) -> std::optional<std::string> {
    if (message.body == "throw") throw std::runtime_error("out of order");
    if (message.body == "odd") throw 1;
    return message.body == "bad" ? std::optional<std::string>("no bad ones") : std::nullopt;
  };
  RecordingBrokers fixture(2, 2, settings);
  EXPECT_TRUE(fixture.sim.send().ok());
  const SendResult bad = fixture.sim.send({.topic = "T", .body = "bad"});
  EXPECT_EQ(bad.error->kind, SendErrorKind::refused_by_hook);
  EXPECT_EQ(bad.error->text, "no bad ones");
  EXPECT_EQ(fixture.sim.send({.topic = "T", .body = "odd"}).error->kind,
            SendErrorKind::refused_by_hook);
  const SendResult thrown = fixture.sim.send({.topic = "T", .body = "throw"});
  EXPECT_EQ(thrown.error->kind, SendErrorKind::refused_by_hook);
  EXPECT_EQ(thrown.error->text, "Settings::validate threw: out of order");
  EXPECT_EQ(send_batch(fixture.sim, {{.topic = "T", .body = "1"}, {.topic = "T", .body = "bad"}})
                .error->kind,
            SendErrorKind::refused_by_hook);
  EXPECT_EQ(fixture.requests.size(), 1U);
}

TEST(Oneway, CountsNoTimeTwice) {
  SimCluster sim(1, 1);
  sim.environment.set_latency(50);
  sim.start();
  SendResult result;
  sim.producer->async_send_oneway({.topic = "T", .body = "x"}, {.selector = producer::by_key("k")},
                                  [&](error_code, SendResult r) { result = std::move(r); });
  sim.environment.run_for(1000);
  ASSERT_TRUE(result.ok());
  EXPECT_GT(result.time.route_query, 0ms);
  EXPECT_EQ(result.time.in_flight, 0ms);
  EXPECT_EQ(result.time.route_query + result.time.connecting, result.time.total);
}

// [PR-68]
TEST(SendKinds, AFailedSendGivesItsMessagesBack) {
  SimCluster sim;
  sim.start({.async_timeout = 3s, .max_pending = 6, .linger = 5ms});
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).freeze(true);
  int results = 0;
  const auto expect_back = [&results](std::string body, std::size_t count) {
    return [&results, body, count](error_code, const SendResult& result) {
      ++results;
      ASSERT_EQ(result.messages.size(), count);
      for (const producer::Message& back : result.messages)
        EXPECT_EQ(back.topic + back.tags + back.body, "Tred" + body);
    };
  };
  const auto send = [&](const std::string& body, Millis timeout) {
    sim.producer->async_send({.topic = "T", .body = body, .tags = "red"},
                             {.timeout = milliseconds(timeout)}, expect_back(body, 1));
  };
  send("in a batch", 3000);
  send("ends before its batch", 100);
  send("also in the batch", 3000);
  send(std::string(5000, 'c'), 3000);  // is compressed
  send("too late for a batch", 0);
  const producer::Message own{.topic = "T", .body = "own batch", .tags = "red"};
  sim.producer->async_send_batch({own, own}, {}, expect_back(own.body, 2));
  send("refused", 3000);
  sim.environment.run_for(3000);
  EXPECT_EQ(results, 7);
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).freeze(false);
  EXPECT_TRUE(sim.send().messages.empty()) << "a stored message is not given back";
}

// [PR-31]
TEST(SendKinds, AFailedSendSaysWhetherTheMessageMayBeStored) {
  SimCluster sim(2, 1);
  sim.environment.set_random_numbers({0});
  sim.start({.retries = 1, .async_retries = 1});
  for (const auto& broker : sim.brokers) broker->react(on_sends(refusal(kSystemBusy)));
  EXPECT_FALSE(sim.send().may_be_stored);
  sim.broker(0).react(always({.kind = Reaction::Kind::silence}));
  const SendResult silent = sim.send();
  ASSERT_FALSE(silent.ok());
  EXPECT_TRUE(silent.may_be_stored);
  for (const auto& broker : sim.brokers) broker->stop();
  sim.environment.run_for(60000);
  const SendResult refused = sim.send();
  ASSERT_FALSE(refused.ok());
  EXPECT_FALSE(refused.may_be_stored);
}

// [PR-44]
TEST(SendKinds, Report_6473_AMessageMayNameLightQueues) {
  SimCluster sim(1);
  sim.start();
  ASSERT_TRUE(
      sim.send({.topic = "T", .body = "x", .properties = {{"INNER_MULTI_DISPATCH", "%LMQ%x"}}})
          .ok());
  EXPECT_NE(sim.broker(0).stored().at(0).properties.find("INNER_MULTI_DISPATCH\1%LMQ%x"),
            std::string::npos);
}

}  // namespace
}  // namespace sidestep::test
