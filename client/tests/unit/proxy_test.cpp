// The remoting port of a proxy, which plays the name server and all brokers. [PR-67]
#include "client/tests/unit/sim_proxy.h"
#include "client/tests/unit/workload.h"

namespace sidestep::test {
namespace {

/// The proxy is known by another host and port than those in its routes, as behind a service.
struct Proxy : testing::Test, Workload {
  explicit Proxy(std::size_t brokers = 1) : Workload(brokers, 4) {
    sim.environment.set_latency(0);
    start();
  }
  void start(client::Settings settings = {}) {
    settings.name_servers = "service:8080";
    sim.start(std::move(settings));
  }
  void send_batches(int count, std::size_t size, const Message& message = kMessage) {
    for (int i = 0; i < count; ++i)
      sim.producer->async_send_batch(std::vector(size, message), kIgnoreResult);
  }
  /// Lets all sends end, and expects no failure and no duplicate.
  void expect_stored_once(std::size_t messages) {
    finish(sim);
    run(5000);
    EXPECT_TRUE(sim.producer->counters().failed.empty()) << failures();
    std::size_t stored = 0;
    for (const auto& each : sim.brokers) stored += each->count();
    EXPECT_EQ(stored, messages);
    EXPECT_EQ(proxy.dropped(), 0U);
  }

  test_cluster::Broker& broker = sim.broker(0);
  SimProxy proxy{sim.environment, {"10.0.0.1", 8081}, sim.name_server.address()};
  std::unique_ptr<test_cluster::Listener> service =
      sim.environment.forward({"service", 8080}, proxy.address());
};

// [PR-142]
TEST_F(Proxy, Report_8864_ABurstBehindAServiceLosesNoResponse) {
  broker.slow_down(20);
  burst(10000);
  expect_stored_once(10000);
}

// [PR-142]
TEST_F(Proxy, Report_8159_ABurstAtItsOwnPortLosesNoResponse) {
  broker.slow_down(20);
  sim.start({.name_servers = "10.0.0.1:8081"});
  burst(10000);
  expect_stored_once(10000);
}

// [PR-142]
TEST_F(Proxy, ABurstOfBatchesLosesNoResponse) {
  broker.slow_down(20);
  send_batches(300, 100);
  expect_stored_once(30000);
}

// [PR-142]
TEST_F(Proxy, ABurstWithLingerLosesNoResponse) {
  broker.slow_down(20);
  start({.linger = 5ms});
  burst(30000);
  expect_stored_once(30000);
}

// [PR-142] Each of the eight connections takes two of the small batches, or one large one.
TEST_F(Proxy, ABatchCountsByItsMessages) {
  broker.slow_down(20);
  for (const auto& [size, at_once] : {std::pair(500U, 16U), std::pair(2000U, 8U)}) {
    send_batches(17, size);
    run(30);
    EXPECT_EQ(sim.producer->pending(), 17 - at_once);
    finish(sim);
  }
  expect_stored_once(17 * 2500);
}

TEST_F(Proxy, Report_9294_ABatchNamesItsBroker) {
  proxy.react([](const protocol::Command& request) {
    const bool is_batch = request.code == to_int(protocol::RequestCode::send_batch_message);
    const bool is_named = request.ext.contains("bname") && request.ext.at("bname") == "a";
    return is_batch && !is_named ? refusal(15) : Reaction{};
  });
  start({.linger = 5ms});
  burst(1000);
  expect_stored_once(1000);
}

// [PR-34] [PR-59] Only the service can be reached from outside of the cluster.
TEST_F(Proxy, AnUnreachableRouteIsAFailedConnectWithARemedy) {
  sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::silence}, "10.0.0.1"));
  for (const SendResult& failed : {sim.send_sync(), sim.send()}) {
    EXPECT_EQ(error_of(failed).kind, SendErrorKind::connect_failed);
    EXPECT_CONTAINS(error_of(failed).text, "set Settings::broker_addresses");
  }
  start({.broker_addresses = {{"10.0.0.1:8081", "service:8080"}}});
  EXPECT_TRUE(sim.send_sync().ok());
}

struct ProxyOfTwoBrokers : Proxy {
  ProxyOfTwoBrokers() : Proxy(2) {}
};

// [PR-142] The end of the window waits for its connection for longer than a hedge would.
TEST_F(ProxyOfTwoBrokers, ABurstToSlowBrokersIsStoredOnce) {
  sim.broker(0).slow_down(400);
  sim.broker(1).slow_down(600);
  burst(5000);
  expect_stored_once(5000);
}

// [PR-142] A send has no attempt left, so only its held request can rescue it.
TEST_F(ProxyOfTwoBrokers, AHeldRequestIsSentIfTheWrittenOneFailsOrHangs) {
  for (const Reaction& fault : {refusal(kSystemError), Reaction{.delay = 60000}}) {
    start({.async_retries = 1});
    sim.broker(0).slow_down(20);
    sim.broker(0).react({});
    sim.broker(1).slow_down(900);
    burst(1800);
    run(500);  // broker a has confirmed its half, and gets the hedges
    sim.broker(0).react(on_sends(fault));
    finish(sim);
    EXPECT_GT(sim.attempts(), 1800U);
    EXPECT_TRUE(sim.producer->counters().failed.empty()) << failures();
  }
}

/// A round trip of 80 ms.
struct DistantProxy : ProxyOfTwoBrokers {
  DistantProxy() { sim.environment.set_latency(40); }

  void send_burst_to_topics(std::size_t topics) {
    for (std::size_t i = 0; i < topics; ++i) sim.publish("T" + std::to_string(i), 1);
    for (std::size_t i = 0; i < 60000; ++i) send({}, {"T" + std::to_string(i % topics), "x"});
  }
};

// [PR-142] The last batches are hedged while they wait for their connection.
TEST_F(DistantProxy, ABurstOfBatchesIsStoredOnceAndDelaysNoOtherSend) {
  sim.publish("Bulk", 1);
  for (int i = 0; i < 8; ++i) ASSERT_TRUE(sim.send().ok());
  send_batches(300, 600, {"Bulk", "x"});
  run(200);
  EXPECT_EQ(sim.send_sync().duration, 80ms);
  expect_stored_once(8 + 300 * 600 + 1);
}

TEST_F(DistantProxy, ABurstToManyTopicsIsStoredOnce) {
  start({.linger = 5ms});
  send_burst_to_topics(16);
  expect_stored_once(60000);
}

TEST_F(DistantProxy, ABurstToManyTopicsNeedsNoLongTimeout) {
  start({.async_timeout = 3s, .linger = 5ms});
  send_burst_to_topics(64);
  expect_stored_once(60000);
}

TEST_F(DistantProxy, ABurstToOneTopicNeedsNoLongTimeout) {
  start({.async_timeout = 3s, .linger = 5ms});
  send_burst_to_topics(1);
  expect_stored_once(60000);
}

struct TwoProxies : Proxy {
  using Proxy::Proxy;

  /// Starts a producer that lists both, and returns the one that gets its first message.
  SimProxy& start_and_send() {
    sim.start({.name_servers = "service:8080;10.0.0.2:8081"});
    EXPECT_EQ(sim.send(kMessage, with_key(1)).queue.queue_id, 1);
    return proxy.connections() > other.connections() ? proxy : other;
  }

  SimProxy other{sim.environment, {"10.0.0.2", 8081}, sim.name_server.address()};
};

TEST_F(TwoProxies, ProducersUseBothAndAgreeOnTheQueueOfAKey) {
  sim.environment.set_random(
      [random = std::mt19937(1)]() mutable { return static_cast<std::int32_t>(random() / 2); });
  std::map<const SimProxy*, int> producers;
  for (int i = 0; i < 40; ++i) ++producers[&start_and_send()];
  EXPECT_GE(std::min(producers[&proxy], producers[&other]), 10);
}

// [PR-19]
TEST_F(TwoProxies, APausedBrokerGetsEachMessageOnce) {
  start_and_send();
  broker.freeze(true);
  after(6000, [this] { broker.freeze(false); });
  stream(10000, 50);
  expect_stored_once(1 + 200);
}

// [PR-19]
TEST_F(TwoProxies, ASendLeavesOneThatIsFrozen) {
  start_and_send().freeze(true);
  const SendResult moved = sim.send_sync();
  EXPECT_TRUE(moved.ok());
  EXPECT_EQ(moved.attempts.size(), 2U);
}

// [PR-19] Their routes are late in turn, so each query moves the topic to the other one.
TEST_F(TwoProxies, ASendKeepsItsLastRequestIfBothAreSlow) {
  start_and_send();
  for (SimProxy* each : {&proxy, &other}) {
    each->react([is_late = each == &other](const protocol::Command& request) mutable {
      if (test_cluster::is_send(request)) return Reaction{.delay = 10000};
      if (request.ext.contains("topic")) is_late = !is_late;
      return Reaction{.delay = is_late ? 200 : 0};
    });
  }
  const SendResult result = sim.send();
  EXPECT_TRUE(result.ok()) << brokers_tried(result);
}

struct TwoProxiesOfFiveBrokers : TwoProxies {
  TwoProxiesOfFiveBrokers() : TwoProxies(5) {}

  /// As from a proxy that stops, or from a forwarder whose proxy is down.
  const Reaction late_close{.kind = Reaction::Kind::close, .delay = 10};
};

// [PR-73]
TEST_F(TwoProxiesOfFiveBrokers, OneThatStopsCostsASendOneRetry) {
  for (const bool blocks : {false, true}) {
    const auto send_one = [&] { return blocks ? sim.send_sync() : sim.send(); };
    SimProxy& stopping = start_and_send();
    for (int i = 0; i < 20; ++i) ASSERT_TRUE(send_one().ok());  // opens each broker's connection
    stopping.react(always(late_close));
    const SendResult result = send_one();
    EXPECT_TRUE(result.ok()) << brokers_tried(result);
    const auto is_lost = [](const client::AttemptRecord& attempt) {
      return attempt.outcome == core::AttemptOutcome::closed_reused ||
             attempt.outcome == core::AttemptOutcome::closed_fresh;
    };
    EXPECT_EQ(std::ranges::count_if(result.attempts, is_lost), 1);
    stopping.react({});
  }
}

// [PR-73] Only one broker has a connection yet.
TEST_F(TwoProxiesOfFiveBrokers, NewConnectionsThatCloseCostNoRetry) {
  start_and_send();
  for (SimProxy* each : {&proxy, &other}) each->react(always(late_close));
  after(3000, [this] { other.react({}); });
  const SendResult result = sim.send();
  EXPECT_TRUE(result.ok()) << brokers_tried(result);
}

// [PR-73] The connection for the second key is still connecting when that of the first is lost.
TEST(ProxySiblings, OneThatIsConnectingBeginsWithAPing) {
  Workload load(2, 1);
  load.sim.environment.set_latency(0);
  SimProxy proxy{load.sim.environment, {"10.0.0.1", 8081}, load.sim.name_server.address()};
  load.sim.start({.name_servers = "10.0.0.1:8081"});
  ASSERT_TRUE(load.sim.send(kMessage, with_key(0)).ok());
  load.sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::late, 50}));
  proxy.react(always({.kind = Reaction::Kind::close, .delay = 10}));
  load.send(with_key(0));
  const auto second = load.send(with_key(1));
  load.run(1000);
  proxy.react({});
  finish(load.sim);
  EXPECT_TRUE(load.result(second).ok());
  EXPECT_EQ(load.result(second).attempts.front().outcome, core::AttemptOutcome::connect_refused);
}

// [PR-16]
TEST_F(Proxy, ADeletedTopicDoesNotMoveToTheTemplate) {
  sim.publish(core::kTemplateTopic, 1);
  ASSERT_TRUE(sim.send_sync().ok());
  sim.name_server.remove_route("T");
  broker.react(on_sends(refusal(kTopicNotExist)));
  EXPECT_FALSE(sim.send_sync().ok());
  std::size_t queues = 0;
  sim.producer->async_queues("T", [&queues](error_code, const client::QueuesResult& result) {
    queues = result.queues.size();
  });
  run(1000);
  EXPECT_EQ(queues, 4U);
}

const Reaction kUnknownType = refusal(kMessageIllegal,
                                      "TopicMessageType validate failed, the expected type is "
                                      "UNSPECIFIED, but actual type is NORMAL");

// [PR-74]
TEST_F(Proxy, AsyncSendsWaitThroughALongRestartOfTheBroker) {
  ASSERT_TRUE(sim.send().ok());
  Results results;
  for (const Reaction& phase : {refusal(kSystemError, "connect to 10.0.0.2:10911 failed"),
                                refusal(kTopicNotExist), kUnknownType}) {
    proxy.react(on_sends(phase));
    sim.producer->async_send(kMessage, append_to(results));
    sim.producer->async_send(kMessage, {.selector = by_key("k")}, append_to(results));
    EXPECT_FALSE(sim.send_sync().may_be_stored);
    sim.environment.run_for(7000);
  }
  proxy.react({});
  finish(sim);
  EXPECT_EQ(count_stored(results), 6);
  EXPECT_EQ(broker.count(), 7U);
}

// [PR-74]
TEST_F(Proxy, TheCodeOfAnErrorAgreesWithItsText) {
  ASSERT_TRUE(sim.send().ok());
  proxy.react(on_sends(kUnknownType));
  const client::SendError error = error_of(sim.send());
  EXPECT_EQ(error.code, kServiceNotAvailable);
  EXPECT_CONTAINS(error.text, "response code 14 (mapped from 13)");
}

// [PR-74]
TEST_F(Proxy, ATopicThatHasNeverWorkedFailsAtOnce) {
  proxy.react(on_sends(kUnknownType));
  const SendResult result = sim.send();
  EXPECT_CONTAINS(error_of(result).text, "the proxy cannot find the topic or its type");
  EXPECT_EQ(result.duration, 0ms);
}

TEST_F(Proxy, AWrongMessageTypeGetsARemedy) {
  const auto text_after = [this](const std::string& types) {
    proxy.react(on_sends(refusal(kMessageIllegal, "TopicMessageType validate failed, " + types)));
    return error_of(sim.send()).text;
  };
  EXPECT_CONTAINS(text_after("the expected type is NORMAL, but actual type is FIFO"),
                  "send without by_key()");
  EXPECT_CONTAINS(text_after("the expected type is FIFO, but actual type is NORMAL"),
                  "send with by_key()");
}

TEST_F(Proxy, ABatchNamesAKeyOnlyIfAllItsMessagesHaveIt) {
  start({.linger = 5ms});
  for (const char* second : {"0", "4"}) {  // both keys have the same queue
    for (const char* key : {"0", second}) sim.stream(1, 0, kMessage, {.selector = by_key(key)});
    finish(sim);
  }
  ASSERT_EQ(broker.stored().size(), 2U);
  EXPECT_EQ(properties_of(broker.stored()[0]).at("__SHARDINGKEY"), "0");
  EXPECT_FALSE(properties_of(broker.stored()[1]).contains("__SHARDINGKEY"));
}

}  // namespace
}  // namespace sidestep::test
