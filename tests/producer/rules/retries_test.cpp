// Retries of a send.
#include <gtest/gtest.h>

#include <map>

#include "test_cluster/request_reader.h"
#include "tests/producer/fault_table_spy.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

using producer::SendStatus;

/// Brokers that all react in the same way. Counts the requests.
struct UniformBrokers {
  int requests = 0;
  std::vector<std::int32_t> queue_ids;
  SimCluster sim;

  explicit UniformBrokers(const producer::Settings& settings = {}, std::size_t brokers = 3)
      : sim(brokers, 1) {
    sim.start(settings);
    sim.environment.run_for(1);  // start() has drawn its random numbers by now
  }
  void react(Reaction reaction) {
    for (std::size_t i = 0; i < sim.brokers.size(); ++i) react(i, reaction);
  }
  void react(std::size_t broker, Reaction reaction) {
    sim.broker(broker).react([this, reaction](const protocol::Command& command) {
      const auto request = test_cluster::read_send_request(command);
      if (!request) return Reaction{};
      ++requests;
      queue_ids.push_back(request->queue_id);
      return reaction;
    });
  }
};

TEST(Retries, Report_5838_RetriesOnlyIfAnotherBrokerMayHelp) {
  // The number of attempts until another broker stores the message; 1: the send ends with the
  // error. After GO_AWAY the broker is asked twice.
  const std::map<std::int32_t, std::size_t> expected = {
      {kSystemError, 2},
      {kSystemBusy, 2},
      {kServiceNotAvailable, 2},
      {kNoPermission, 2},
      {kTopicNotExist, 2},
      {kInvalidParameter, 2},
      {kNoBuyerId, 2},
      {kNotInCurrentUnit, 2},
      {kFlowControl, 2},
      {kGoAway, 3},
      {kMessageIllegal, 1},
      {to_int(protocol::ResponseCode::request_code_not_supported), 1},
      {999, 1}};
  for (const auto& [code, attempts] : expected) {
    const bool again = attempts > 1;
    UniformBrokers fixture;
    fixture.sim.environment.set_random_numbers({0});
    fixture.react(0, refusal(code));
    const SendResult result = fixture.sim.send();
    EXPECT_EQ(result.ok(), again) << code;
    EXPECT_EQ(result.attempts.size(), attempts) << code;
    EXPECT_EQ(result.error ? result.error->code : 0, again ? 0 : code);
  }
}

TEST(Retries, Report_C35_ARefusedMessageDoesNotIsolateTheBroker) {
  UniformBrokers fixture;
  fixture.react(refusal(kMessageIllegal));
  for (int i = 0; i < 3; ++i) EXPECT_EQ(fixture.sim.send().error->code, kMessageIllegal);
  fixture.react({});
  std::map<std::string, int> shares;
  for (int i = 0; i < 6; ++i) ++shares[fixture.sim.send().queue.broker_name];
  EXPECT_EQ(shares, (std::map<std::string, int>{{"a", 2}, {"b", 2}, {"c", 2}}));
}

TEST(Retries, Report_3556_RetriesAnAsyncSendToADeadBroker) {
  for (const bool dead : {true, false}) {
    UniformBrokers fixture({}, 2);
    fixture.sim.environment.set_random_numbers({0});
    if (dead) fixture.sim.broker(0).stop();
    if (!dead)
      fixture.sim.environment.inject(fault_in(IoStep::write, {IoFault::Kind::failed}, "host-a"));
    const SendResult result = fixture.sim.send();
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(brokers_tried(result), "a b");
    EXPECT_EQ(result.time.total, 0ms);
  }
}

TEST(Retries, Report_1781_ARetryMayUseAllRemainingTime) {
  UniformBrokers fixture({.async_retries = 1}, 2);
  fixture.sim.environment.set_random_numbers({0});
  fixture.react(0, delayed(100, refusal(kServiceNotAvailable)));
  fixture.react(1, {.delay = 2899});
  const SendResult result = fixture.sim.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.time.total, 2999ms);
}

TEST(Retries, Report_1497_ARetryNamesAQueueOfTheNewBroker) {
  UniformBrokers fixture({}, 2);
  fixture.sim.name_server.set_route("T", [&] {
    RouteData route = test_cluster::make_route(
        {{"a", fixture.sim.broker(0).address()}, {"b", fixture.sim.broker(1).address()}}, 2);
    route.queue_datas->at(0).write_queue_nums = route.queue_datas->at(0).read_queue_nums = 8;
    return route;
  }());
  fixture.sim.environment.set_random_numbers({9});  // the last position of the rotation
  fixture.react(0, refusal(kServiceNotAvailable));
  fixture.react(1, {});
  const SendResult result = fixture.sim.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(fixture.queue_ids, (std::vector<std::int32_t>{7, 0}));
  EXPECT_EQ(result.queue, (MessageQueue{"b", 0}));
}

TEST(Retries, Report_Rust6455_SendsAsManyRequestsAsTheModeAllows) {
  producer::Settings settings;
  settings.retries = 1;
  settings.async_retries = 3;
  UniformBrokers fixture(settings);
  fixture.react(refusal(kSystemError));
  EXPECT_EQ(fixture.sim.send().attempts.size(), 4U);
  EXPECT_EQ(fixture.requests, 4);
  EXPECT_EQ(fixture.sim.send_sync().attempts.size(), 2U);
  EXPECT_EQ(fixture.requests, 6);
  int outcomes = 0;
  fixture.sim.producer->async_send_oneway(
      {.topic = "T", .body = "x"}, {},
      [&outcomes](error_code, const SendResult& r) { outcomes += r.ok() ? 1 : 0; });
  fixture.sim.environment.run_for(5000);
  EXPECT_EQ(outcomes, 1);
  EXPECT_EQ(fixture.requests, 7);
}

TEST(Retries, Report_4337_RetriesAnUnsafeStoreOnlyIfConfigured) {
  for (const bool again : {false, true}) {
    producer::Settings settings;
    settings.async_retries = 1;
    settings.retry_not_ok = again;
    UniformBrokers fixture(settings);
    fixture.react({.status = protocol::ResponseCode::flush_disk_timeout});
    const SendResult result = fixture.sim.send();
    EXPECT_TRUE(result.ok());
    EXPECT_EQ(result.status, SendStatus::flush_disk_timeout);
    EXPECT_EQ(fixture.requests, again ? 2 : 1);
  }
}

TEST(Retries, Report_4337_ALaterErrorDoesNotHideAStoredMessage) {
  UniformBrokers fixture({.retry_not_ok = true});
  fixture.sim.environment.set_random_numbers({0});
  fixture.react(refusal(kServiceNotAvailable));
  fixture.react(0, {.status = protocol::ResponseCode::slave_not_available});
  const SendResult result = fixture.sim.send_sync();
  EXPECT_TRUE(result.ok());
  EXPECT_EQ(result.status, SendStatus::slave_not_available);
  EXPECT_EQ(result.queue.broker_name, "a");
  EXPECT_EQ(result.attempts.size(), 3U);
}

TEST(Retries, Report_1362_ReportsTheLastError) {
  const std::vector<std::pair<Reaction, SendErrorKind>> causes = {
      {refusal(kSystemError), SendErrorKind::broker_error},
      {{.kind = Reaction::Kind::silence}, SendErrorKind::no_response},
      {{.kind = Reaction::Kind::close}, SendErrorKind::connection_lost},
      {{.kind = Reaction::Kind::garbage}, SendErrorKind::connection_lost}};
  for (const auto& [reaction, kind] : causes) {
    UniformBrokers fixture({.async_retries = 1}, 2);
    fixture.sim.environment.set_random_numbers({0});
    fixture.sim.broker(0).stop();
    fixture.react(1, reaction);
    const SendResult result = fixture.sim.send();
    EXPECT_EQ(result.error->kind, kind);
    EXPECT_EQ(fixture.requests, reaction.kind == Reaction::Kind::silence ? 1 : 2)
        << "a broker with an open attempt is no candidate";
    EXPECT_TRUE(brokers_tried(result).starts_with("a b a"))
        << "attempts that reach no broker do not count";
  }
}

TEST(Retries, Report_ClientGo_GoesOnIfABrokerHasNoAddress) {
  UniformBrokers fixture({}, 2);
  ASSERT_TRUE(fixture.sim.send().ok());
  RouteData other = test_cluster::make_route({{"a", fixture.sim.broker(0).address()}}, 1);
  other.broker_datas->at(0).broker_addrs = {{1, "host-a:10911"}};
  fixture.sim.name_server.set_route("U", other);
  // the route of U says that broker a no longer has an address
  fixture.sim.send_sync({.topic = "U", .body = "x"});
  int missed = 0;
  for (int i = 0; i < 4; ++i) {
    const SendResult result = fixture.sim.send();
    ASSERT_TRUE(result.ok());
    EXPECT_EQ(result.queue.broker_name, "b");
    missed += result.attempts.size() == 2 ? 1 : 0;
  }
  EXPECT_GE(missed, 1);
  fixture.sim.environment.run_for(2000);
  EXPECT_GE(fixture.sim.name_server.requests(), 3U) << "the route is looked up early";
}

// [PR-5]
TEST(Retries, RunningOutOfSocketsIsolatesNoBroker) {
  FaultTableSpy fault_table;
  SimCluster sim;
  fault_table.follow(sim.environment);
  sim.start();
  ASSERT_TRUE(sim.send().ok());
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).stop();
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).start();
  sim.environment.run_for(10);
  sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::failed}));
  EXPECT_EQ(sim.send().error->kind, SendErrorKind::connect_failed);
  EXPECT_TRUE(fault_table.avoided().empty());
}

// [ST-19]
TEST(Retries, BrokersWithoutAnAddressCostNoAttempts) {
  SimCluster sim(6, 1);
  RouteData route = sim.route_on({0, 1, 2, 3, 4, 5});
  for (std::size_t i = 0; i < 5; ++i) route.broker_datas->at(i).broker_addrs = {{0, "no port"}};
  sim.name_server.set_route("T", route);
  sim.start({.retries = 0, .async_retries = 0});
  for (int i = 0; i < 6; ++i) {
    const SendResult result = sim.send();
    ASSERT_TRUE(result.ok()) << result.error->text;
    EXPECT_EQ(result.queue.broker_name, "f");
    EXPECT_TRUE(sim.send_oneway().ok());
    sim.environment.run_for(100);
  }
  EXPECT_EQ(sim.broker(5).stored().size(), 12U);
}

// [ST-33]
TEST(Retries, ABrokerThatAsksForANewConnectionGetsTheMessageAgain) {
  SimCluster sim;
  sim.start({.retries = 0, .async_retries = 0});
  ASSERT_EQ(sim.burst(2), 2);
  for (const bool sync : {false, true}) {
    sim.broker(1).react(on_sends(refusal(kGoAway), 1));
    const producer::SendOptions named{.queue = MessageQueue{"b", 1}};
    const SendResult result = sync ? sim.send_sync({.topic = "T", .body = "x"}, named)
                                   : sim.send({.topic = "T", .body = "x"}, named);
    ASSERT_TRUE(result.ok()) << sync;
    EXPECT_EQ(result.queue, (MessageQueue{"b", 1}));
    EXPECT_EQ(result.attempts.size(), 2U);
  }
}

// [ST-24]
TEST(Retries, AnAsyncSendToANamedQueueIsRetriedThere) {
  SimCluster sim;
  sim.start();
  sim.broker(1).react(on_sends(refusal(kServiceNotAvailable), 2));
  const SendResult result = sim.send({.topic = "T", .body = "x"}, {.queue = MessageQueue{"b", 1}});
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(result.queue, (MessageQueue{"b", 1}));
  EXPECT_EQ(brokers_tried(result), "b b b");
}

// [ST-14]
TEST(Retries, OfTwoBusyBrokersTheThirdAttemptAsksTheFirstAgain) {
  SimCluster sim;
  sim.environment.set_random_numbers({0});
  sim.start();
  sim.broker(0).react(on_sends(refusal(kSystemBusy), 1));
  sim.broker(1).react(on_sends(refusal(kSystemBusy)));
  const SendResult result = sim.send();
  ASSERT_TRUE(result.ok());
  EXPECT_EQ(brokers_tried(result), "a b a");
}

TEST(Retries, RetriesOnAnotherBrokerWhenBusy) {
  SimCluster sim;
  sim.start();
  for (std::size_t i = 0; i < 2; ++i) sim.broker(i).react(always(refusal(kSystemBusy)));
  const SendResult result = sim.send_sync();
  ASSERT_FALSE(result.ok());
  EXPECT_EQ(result.error->kind, SendErrorKind::broker_error);
  EXPECT_EQ(result.error->code, kSystemBusy);
  EXPECT_EQ(result.error->text, "refused on purpose");
  const std::string taken = brokers_tried(result);
  EXPECT_TRUE(taken.starts_with("a b ") || taken.starts_with("b a ")) << taken;
  EXPECT_EQ(result.attempts.size(), 3U);
}

}  // namespace
}  // namespace sidestep::test
