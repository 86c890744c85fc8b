// Timed messages, and brokers that would deliver them at once. [PR-155]
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "client/tests/unit/sim_proxy.h"
#include "client/tests/unit/workload.h"

namespace sidestep::test {
namespace {

constexpr std::int32_t kOld = 407;  // 4.9.7
constexpr std::int32_t kNew = 413;  // 5.0.0

Message timed() { return {.topic = "T", .body = "x", .delay = 1h}; }

std::ptrdiff_t timed_at(const test_cluster::Broker& broker) {
  return std::ranges::count_if(broker.stored(), [](const protocol::SendRequest& request) {
    return request.properties.find("TIMER_DEL") != std::string::npos;
  });
}

/// Has a broker for each letter of `releases`: `o` is old, and `n` is new.
struct Cluster : Workload {
  explicit Cluster(const std::string& releases, const client::Settings& settings = {})
      : Workload(releases.size()) {
    for (std::size_t i = 0; i < releases.size(); ++i)
      sim.broker(i).set_version(releases[i] == 'o' ? kOld : kNew);
    sim.start(settings);
  }
  void restart(std::size_t broker, std::int32_t version) {
    sim.broker(broker).stop();
    run(1000);
    sim.broker(broker).set_version(version);
    sim.broker(broker).start();
  }
  SendResult send_timed_oneway() {
    return sim.run({.message = timed(), .mode = core::strict::Mode::oneway}, false);
  }
};

void expect_refused(const SendResult& result, const std::string& part = "delay") {
  const client::SendError error = result.error.value_or(client::SendError{});
  EXPECT_EQ(error.kind, SendErrorKind::invalid_message);
  EXPECT_EQ(error.part, part);
  EXPECT_NE(error.text.find("broker a"), std::string::npos) << error.text;
  EXPECT_NE(error.text.find("use delay_level"), std::string::npos) << error.text;
  EXPECT_FALSE(result.may_be_stored);
  EXPECT_LT(result.duration, 50ms);
}

TEST(OldBrokers, TheFirstSendAndEachLaterOneFailAtOnce) {
  Cluster cluster("o");
  expect_refused(cluster.sim.send(timed()));
  expect_refused(cluster.sim.send_sync(timed()));
  const std::chrono::system_clock::time_point later(1h);
  expect_refused(cluster.sim.send({.topic = "T", .body = "x", .deliver_at = later}), "deliver_at");
  EXPECT_EQ(cluster.sim.broker(0).count(), 0U);
  EXPECT_TRUE(cluster.sim.send({.topic = "T", .body = "x", .delay_level = 1}).ok());
}

TEST(OldBrokers, AOnewaySendWaitsForTheRelease) {
  expect_refused(Cluster("o").send_timed_oneway());
  Cluster mixed("oon");
  for (int i = 0; i < 3; ++i) EXPECT_TRUE(mixed.send_timed_oneway().ok());
  mixed.run(100);
  EXPECT_EQ(timed_at(mixed.sim.broker(2)), 3);
}

TEST(OldBrokers, CostNoRetry) {
  Cluster cluster("oooono", {.retries = 0});
  cluster.sim.broker(4).slow_down(500);  // which the rule would avoid if it had the choice
  for (int i = 0; i < 10; ++i) EXPECT_EQ(cluster.sim.send_sync(timed()).queue.broker_name, "e");
}

TEST(OldBrokers, GetNoPartOfABurstAndKeepTheirShareOfOtherMessages) {
  for (const milliseconds linger : {0ms, 5ms}) {
    Cluster cluster("onn", {.linger = linger});
    const auto burst = cluster.sim.stream(300, 0, timed());
    cluster.run(100);
    EXPECT_EQ(cluster.sim.isolated(), "");
    for (int i = 0; i < 30; ++i) ASSERT_TRUE(cluster.sim.send().ok());
    EXPECT_EQ(count_stored(*burst), 300);
    EXPECT_EQ(timed_at(cluster.sim.broker(1)) + timed_at(cluster.sim.broker(2)), 300);
    EXPECT_EQ(cluster.sim.broker(0).count(), 10U);
  }
}

TEST(OldBrokers, AChosenQueueIsNotLeft) {
  for (const SendOptions& options : {with_key(0), SendOptions{.queue = MessageQueue{"a", 0}}}) {
    Cluster cluster("on");
    expect_refused(cluster.sim.send(timed(), options));
    const SendResult second = cluster.sim.send(timed(), options);
    expect_refused(second);
    EXPECT_EQ(brokers_tried(second), "");
    EXPECT_TRUE(cluster.sim.send(timed(), with_key(1)).ok());
  }
}

TEST(OldBrokers, AHedgeGoesToANewBroker) {
  Cluster cluster("non");
  for (int i = 0; i < 3; ++i) ASSERT_TRUE(cluster.sim.send(timed()).ok());
  cluster.sim.broker(0).react(on_sends({.kind = Reaction::Kind::silence}));
  for (int i = 0; i < 3; ++i) EXPECT_EQ(cluster.sim.send(timed()).queue.broker_name, "c");
}

TEST(OldBrokers, TheLimitOnCopiesHolds) {
  Cluster cluster("oooon");
  cluster.sim.broker(4).react(on_sends({.kind = Reaction::Kind::serve_and_refuse}));
  const SendResult result = cluster.sim.send(timed());
  EXPECT_EQ(result.error.value_or(client::SendError{}).kind, SendErrorKind::broker_error);
  EXPECT_EQ(timed_at(cluster.sim.broker(4)), 3) << brokers_tried(result);
}

TEST(OldBrokers, ASendWaitsForTheOnlyNewBroker) {
  Cluster cluster("on");
  cluster.sim.broker(1).stop();
  EXPECT_EQ(cluster.sim.send_sync(timed()).error.value_or(client::SendError{}).kind,
            SendErrorKind::connect_failed);
  cluster.after(2000, [&] { cluster.sim.broker(1).start(); });
  EXPECT_EQ(cluster.sim.send(timed()).queue.broker_name, "b");
}

TEST(OldBrokers, AnUpgradeAndADowngradeCountAtOnce) {
  Cluster cluster("o");
  expect_refused(cluster.sim.send(timed()));
  cluster.restart(0, kNew);
  EXPECT_TRUE(cluster.sim.send(timed()).ok());
  cluster.restart(0, kOld);
  expect_refused(cluster.sim.send(timed()));
  EXPECT_EQ(timed_at(cluster.sim.broker(0)), 1);
}

// [PR-4] The old broker keeps running.
TEST(OldBrokers, ANewBrokerAtANewAddressOfTheHostCounts) {
  Cluster cluster("o");
  const auto has_moved = std::make_shared<bool>(false);
  cluster.sim.environment.set_withdrawal([has_moved] { return *has_moved; });
  expect_refused(cluster.sim.send(timed()));
  test_cluster::Broker moved(cluster.sim.environment, "a", {"moved", 10911});
  moved.set_version(kNew);
  cluster.sim.environment.set_host("host-a", {"moved"});
  cluster.sim.environment.set_withdrawal({});
  *has_moved = true;
  EXPECT_TRUE(cluster.sim.send(timed()).ok());
  EXPECT_EQ(timed_at(moved), 1);
}

TEST(OldBrokers, ASendFollowsTheRoute) {
  Cluster cluster("onn");
  cluster.route({0, 1});
  cluster.sim.broker(1).stop();
  cluster.after(1000, [&] { cluster.route({0, 2}); });
  EXPECT_EQ(cluster.sim.send(timed()).queue.broker_name, "c");

  cluster.sim.broker(2).stop();
  cluster.after(1000, [&] { cluster.route({0}); });
  const SendResult result = cluster.sim.send(timed());
  EXPECT_EQ(result.error.value_or(client::SendError{}).part, "delay");
  EXPECT_LT(result.duration, 5s);
}

// The new broker leaves the route while it restarts. The program sends ten messages a second.
TEST(OldBrokers, SendsResumeWithinSecondsOnceANewBrokerIsBack) {
  for (const int downtime : {2, 10, 45}) {
    Cluster cluster("on");
    ASSERT_TRUE(cluster.sim.send(timed()).ok());
    cluster.sim.broker(1).stop();
    cluster.route({0});
    cluster.sim.stream(downtime * 10, 100, timed());
    cluster.sim.broker(1).start();
    cluster.route({0, 1});
    cluster.sim.stream(15, 100, timed());
    EXPECT_EQ(cluster.sim.send(timed()).queue.broker_name, "b") << downtime << " s";
    EXPECT_EQ(timed_at(cluster.sim.broker(0)), 0);
  }
}

// [PR-17] A broker creates the topic with its first message, and then joins the topic's route.
TEST(OldBrokers, RefusedSendsDoNotKeepANewTopicFromSpreading) {
  Cluster cluster("oooo");
  cluster.sim.name_server.remove_route("T");
  cluster.route({0, 1, 2, 3}, core::kTemplateTopic);
  std::vector<std::size_t> holders;
  for (int second = 0; second < 20; ++second) {
    EXPECT_FALSE(cluster.sim.send(timed()).ok());
    EXPECT_TRUE(cluster.sim.send().ok());
    holders.clear();
    for (std::size_t i = 0; i < 4; ++i) {
      if (cluster.sim.broker(i).count() > 0) holders.push_back(i);
    }
    cluster.route(holders);
    cluster.run(1000);
  }
  EXPECT_EQ(holders.size(), 4U);
}

TEST(OldBrokers, OtherMessagesDoNotWaitForTheRelease) {
  Cluster cluster("n");
  cluster.sim.broker(0).react([](const protocol::Command& request) {
    return Reaction{.delay = test_cluster::is_send(request) ? 0 : 500};
  });
  const auto waiting = cluster.sim.stream(1, 50, timed());
  EXPECT_LT(cluster.sim.send().duration, 50ms);
  cluster.run(1000);
  EXPECT_EQ(count_stored(*waiting), 1);
}

TEST(OldBrokers, BehindAProxyOnlyTheFirstMessageArrivesAndItsSendFails) {
  Cluster cluster("on");
  const SimProxy proxy(cluster.sim.environment, {"proxy", 8081}, cluster.sim.name_server.address());
  cluster.sim.start({.name_servers = "proxy:8081"});
  const SendResult first = cluster.sim.send(timed(), with_key(0));
  EXPECT_EQ(first.error.value_or(client::SendError{}).part, "delay");
  EXPECT_TRUE(first.may_be_stored);

  cluster.run(60000);  // the proxy has answered further heartbeats
  expect_refused(cluster.sim.send(timed(), with_key(0)));
  for (int i = 0; i < 4; ++i) EXPECT_EQ(cluster.sim.send(timed()).queue.broker_name, "b");
  EXPECT_EQ(timed_at(cluster.sim.broker(0)), 1);
}

}  // namespace
}  // namespace sidestep::test
