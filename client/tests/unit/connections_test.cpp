// Connections in virtual time. sockets_test.cpp has what only a real kernel can show.
#include <boost/json/parse.hpp>

#include "client/tests/unit/helpers.h"
#include "client/tests/unit/workload.h"

namespace sidestep::test {
namespace {

struct Connections : testing::Test {
  Connections() { sim.start(); }

  SimCluster sim{1, 1};
  test_cluster::Broker& broker = sim.broker(0);
};

bool is_heartbeat(const protocol::Command& request) {
  return request.code == to_int(protocol::RequestCode::heart_beat);
}

// [PR-3]
TEST_F(Connections, Report_1108_TheFirstSendsShareOneConnect) {
  const auto connects = count_connects(sim, "host-a");
  sim.environment.set_latency(5);
  sim.environment.run_for(60000);
  EXPECT_EQ(sim.name_server.connections(), 0U);
  EXPECT_EQ(sim.burst(50), 50);
  EXPECT_EQ(*connects, 1);
}

// [PR-3]
TEST_F(Connections, Report_85_ResponsesInAnyOrderFindTheirRequests) {
  broker.react([](const protocol::Command& request) {
    return Reaction{.delay = test_cluster::is_send(request) ? std::stoi(request.body) : 0};
  });
  EXPECT_FALSE(sim.send({"T", "150"}, {.timeout = 100ms}).ok());
  const auto slow = sim.stream(1, 0, {"T", "200"});
  EXPECT_EQ(sim.send({"T", "100"}).queue_offset, 1);
  finish(sim);
  EXPECT_EQ(slow->at(0).queue_offset, 2);
}

// [PR-3]
TEST_F(Connections, Report_3929_RetriesAtOnceIfTheConnectionCloses) {
  sim.warm_up();
  broker.react(on_sends({.kind = Reaction::Kind::close}, 1));
  const SendResult result = sim.send_sync();
  EXPECT_EQ(brokers_tried(result), "a a");
  EXPECT_EQ(result.duration, 0ms);
}

// [PR-3]
TEST_F(Connections, Report_10289_AnIdleCloseCostsNoAttempt) {
  sim.warm_up();
  broker.close_idle(0);
  sim.environment.run_for(1);
  EXPECT_EQ(brokers_tried(sim.send_sync()), "a");
}

// [PR-59]
TEST_F(Connections, Report_6784_ErrorNamesTheOtherProtocol) {
  broker.react(always({.damage = [](std::string& frame) { frame = "HTTP/1.1 400 Bad Request"; }}));
  EXPECT_CONTAINS(error_of(sim.send_sync()).text, "HTTP");
}

// [PR-4]
TEST_F(Connections, EachConnectResolvesTheHostAgain) {
  sim.warm_up();
  const test_cluster::Broker moved(sim.environment, "a", {"moved", 10911});
  sim.environment.set_host("host-a", {"down", "moved"});
  broker.stop();
  EXPECT_TRUE(sim.send_sync().ok());
  EXPECT_EQ(moved.count(), 1U);
}

// [PR-4]
TEST_F(Connections, AConnectionToAWithdrawnAddressGetsNoFurtherMessage) {
  const auto is_withdrawn = std::make_shared<bool>(false);
  sim.environment.set_withdrawal([is_withdrawn] { return *is_withdrawn; });
  EXPECT_TRUE(sim.send_sync().ok());
  const test_cluster::Broker moved(sim.environment, "a", {"moved", 10911});
  sim.environment.set_host("host-a", {"moved"});
  EXPECT_TRUE(sim.send_sync().ok());
  *is_withdrawn = true;
  sim.environment.set_withdrawal({});
  EXPECT_TRUE(sim.send_sync().ok());
  EXPECT_EQ(broker.count(), 2U);
  EXPECT_EQ(moved.count(), 1U);
}

// [PR-4]
TEST_F(Connections, ASilentAddressIsFollowedByTheNext) {
  sim.environment.set_host("host-a", {"silent", "host-a"});
  sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::silence}, "silent"));
  EXPECT_EQ(sim.send_sync().duration, 250ms);
  EXPECT_EQ(sim.environment.open_streams(), 2U) << "to the name server and the broker";
  EXPECT_EQ(broker.count(), 1U);
}

// [PR-4]
TEST_F(Connections, ASlowAddressGetsTheWholeConnectTimeout) {
  sim.environment.set_host("host-a", {"host-a", "unused"});
  sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::late, 2900}, "host-a"));
  EXPECT_TRUE(sim.send_sync().ok());
}

// [PR-59]
TEST_F(Connections, ATimeoutWithoutAConnectionIsAFailedConnect) {
  sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::silence}, "host-a"));
  EXPECT_EQ(error_of(sim.send(kMessage, {.timeout = 1s})).kind, SendErrorKind::connect_failed);
}

// [PR-114]
TEST_F(Connections, Report_Librdkafka671_AFailedConnectIsNotRepeatedAtOnce) {
  for (const IoStep failing : {IoStep::resolve, IoStep::connect}) {
    int tries = 0;
    sim.environment.inject([&tries, failing](IoStep step, std::size_t, const Address& peer) {
      if (step != failing || peer.host != "host-a") return IoFault{};
      ++tries;
      return IoFault{IoFault::Kind::failed};
    });
    sim.stream(1000, 1);
    EXPECT_GE(tries, 5);
    EXPECT_LE(tries, 11);
    sim.environment.inject({});
    finish(sim);
    broker.close_idle(0);
  }
  EXPECT_EQ(broker.count(), 2000U);
}

// [PR-7]
TEST_F(Connections, APausedBrokerGetsEachMessageOnce) {
  sim.warm_up();
  broker.freeze(true);
  const auto results = sim.stream(200, 100);
  broker.freeze(false);
  finish(sim);
  EXPECT_EQ(count_stored(*results), 200);
  EXPECT_EQ(broker.count(), 201U);
  sim.environment.run_for(5000);
  EXPECT_EQ(broker.connections(), 1U);
}

// [PR-7]
TEST_F(Connections, ASilentOneIsClosedSoonOnlyIfItsBytesAreIgnored) {
  const auto duration_after = [this](IoStep silent_step) {
    sim.environment.inject(
        [silent_step, is_first = true](IoStep step, std::size_t, const Address& peer) mutable {
          const bool fails =
              step == silent_step && peer.host == "host-a" && std::exchange(is_first, false);
          return fails ? IoFault{IoFault::Kind::silence} : IoFault{};
        });
    if (silent_step == IoStep::read) sim.warm_up();  // the read in progress has no fault yet
    const auto results = sim.stream(1, 1000);
    EXPECT_EQ(sim.send().duration, 0ms) << "later requests use a new connection";
    finish(sim);
    EXPECT_TRUE(results->at(0).ok());
    return results->at(0).duration.count();
  };
  sim.warm_up();
  EXPECT_LE(duration_after(IoStep::write), 1000);
  EXPECT_NEAR(static_cast<double>(duration_after(IoStep::read)), 10100, 100);
}

// [PR-7]
TEST_F(Connections, ADeadOneIsFoundSoonAfterAOnewaySend) {
  sim.warm_up();
  sim.environment.inject(fault_in(IoStep::write, {IoFault::Kind::silence}, "host-a"));
  EXPECT_TRUE(sim.send_oneway().ok());
  sim.environment.inject({});
  sim.environment.run_for(2000);
  EXPECT_TRUE(sim.send_oneway().ok());
  sim.environment.run_for(1);
  EXPECT_EQ(broker.count(), 2U);
}

// [PR-8]
TEST_F(Connections, GoAwayLetsTheOpenRequestsFinish) {
  const auto connects = count_connects(sim, "host-a");
  broker.react(on_sends({.delay = 300}));
  const auto open = sim.stream(1, 10);
  broker.react(on_sends(refusal(kGoAway), 1));
  EXPECT_EQ(brokers_tried(sim.send_sync()), "a a");
  EXPECT_EQ(*connects, 2);
  sim.environment.run_for(300);
  EXPECT_EQ(brokers_tried(open->at(0)), "a");
  EXPECT_EQ(broker.count(), 2U);
  EXPECT_EQ(broker.connections(), 1U);
}

// [PR-8]
TEST_F(Connections, GoAwayInAHeartbeatClosesTheConnection) {
  sim.warm_up();
  broker.react([](const protocol::Command& request) {
    EXPECT_GE(request.version, protocol::kVersion) << "older clients are never told to go away";
    return refusal(kGoAway);
  });
  sim.environment.run_for(30001);
  EXPECT_EQ(broker.connections(), 0U);
  broker.react({});
  EXPECT_EQ(brokers_tried(sim.send_sync()), "a");
}

// [PR-73]
TEST_F(Connections, AForwarderWithoutItsBrokerUsesUpNoRetries) {
  sim.warm_up();
  broker.react(always({.kind = Reaction::Kind::close}));
  const auto results = sim.stream(1, 10000);
  broker.react({});
  finish(sim);
  EXPECT_TRUE(results->at(0).ok());
}

// [PR-24]
TEST_F(Connections, HeartbeatsNameTheGroupAndTheLanguage) {
  sim.start({.group = "orders"});
  broker.react([](const protocol::Command& request) {
    EXPECT_EQ(request.language, protocol::Language::cpp);
    if (is_heartbeat(request)) {
      EXPECT_EQ(boost::json::parse(request.body).at_pointer("/producerDataSet/0/groupName"),
                "orders");
    }
    return Reaction{};
  });
  sim.warm_up();
  sim.environment.run_for(61000);
  EXPECT_EQ(broker.heartbeats(), 3U);
}

// [PR-7] The upload takes 16 s, and the allowance for it is 10 s + 32 s.
TEST(Uploads, ASlowUploadBehindAnotherRequestIsNotCutOff) {
  Workload w;
  w.route({1}, "OnlyB");
  w.sim.start();
  w.sim.environment.set_link_rate(200);
  w.sim.broker(1).slow_down(5);
  w.send({}, {"OnlyB", std::string(70000, 'x') + random_body(70000)});
  w.send({}, {"OnlyB", random_body(3200000)});
  EXPECT_EQ(w.failures(), "");
  EXPECT_EQ(brokers_tried(w.result(1)), "b");
}

// [PR-4]
TEST(Hosts, TheSecondAddressIsTriedIfTheFirstIsSilent) {
  Workload w;
  w.route({1}, "OnlyB");
  w.sim.start();
  w.sim.environment.set_host("host-b", {"silent", "host-b"});
  w.sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::silence}, "silent"));
  EXPECT_TRUE(w.sim.send({"OnlyB", "x"}).ok());
}

// [PR-4] The connect takes less than `connect_timeout`. Nobody listens at the second address.
TEST(Hosts, ASlowFirstAddressWorksIfTheSecondRefuses) {
  Workload w(1);
  w.sim.environment.set_host("host-a", {"host-a", "unused"});
  w.sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::late, 1800}, "host-a"));
  w.sim.start();
  w.send();
  EXPECT_EQ(w.failures(), "");
}

// [PR-4] [PR-7] The host is a load balancer in two zones.
TEST(Hosts, NoSendFailsWhenTheFirstAddressFallsSilent) {
  Workload w(1);
  const auto first = w.sim.environment.forward({"zone-1", 10911}, w.sim.broker(0).address());
  w.sim.environment.set_host("host-a", {"zone-1", "host-a"});
  w.start_warm();
  w.sim.environment.inject([](IoStep, std::size_t, const Address& peer) {
    return peer.host == "zone-1" ? IoFault{IoFault::Kind::silence} : IoFault{};
  });
  w.stream(500, 50);
  EXPECT_TRUE(w.sim.send_sync().ok());
  w.stream(5000, 50);
  EXPECT_EQ(w.failures(), "");
}

// [PR-4] Without a shorter delay, the last address would start after the timeout.
TEST(Hosts, EachAddressStartsWithinTheConnectTimeout) {
  SimCluster sim(1);
  sim.environment.set_host("host-a", {"silent", "silent", "host-a"});
  sim.environment.inject(fault_in(IoStep::connect, {IoFault::Kind::silence}, "silent"));
  sim.start({.connect_timeout = 300ms});
  EXPECT_EQ(sim.send_sync().duration, 200ms);
  EXPECT_EQ(sim.broker(0).count(), 1U);
}

// [PR-7] Ten messages a second; those of the first two seconds are lost.
TEST_F(Connections, AStreamOfOnewaySendsNoticesANatThatHasForgottenIt) {
  sim.environment.set_latency(1);
  sim.send_oneway();
  sim.environment.run_for(1000);
  sim.environment.inject(fault_in(IoStep::write, {IoFault::Kind::silence}, "host-a"));
  for (int i = 0; i < 100; ++i) {
    EXPECT_TRUE(sim.send_oneway().ok());
    sim.environment.inject({});
    sim.environment.run_for(100);
  }
  EXPECT_GE(broker.count(), 81U);
}

// [PR-144] After the pause, the timer of the send runs before the response is read.
TEST_F(Connections, AResponseCountsThatHasArrivedWhileTheThreadWasBlocked) {
  sim.warm_up();
  broker.slow_down(2000);
  const auto results = sim.stream(1, 1500, kMessage, {.timeout = 3s});
  sim.environment.pause(5000);
  finish(sim);
  EXPECT_TRUE(results->at(0).ok());
}

}  // namespace
}  // namespace sidestep::test
