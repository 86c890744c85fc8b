// The producer replaces and closes connections that went silent, and connections whose server asked
// the client to go away.
#include <gtest/gtest.h>

#include "tests/producer/watched_cluster.h"

namespace sidestep::test {
namespace {

using core::AttemptOutcome;

/// Makes the next connection to `peer` silent: no data arrives on it, and no end of the connection
/// either.
SimEnvironment::FaultInjector silence_next_connection(const WatchedCluster& fixture,
                                                      const Address& peer) {
  return [&fixture, peer, first = fixture.connects_to(peer) + 1](IoStep step, std::size_t,
                                                                 const Address& to) {
    return step == IoStep::read && to == peer && fixture.connects_to(peer) <= first
               ? IoFault{IoFault::Kind::silence}
               : IoFault{};
  };
}

// [PR-7]
TEST(DeadConnection, ToTheOnlyBrokerCostsOneAttempt) {
  WatchedCluster fixture({}, 1, 1);
  fixture.sim.warm_up();
  fixture.sim.environment.run_for(200);
  fixture.faults = [first = true](IoStep step, std::size_t, const Address&) mutable {
    return step == IoStep::write && std::exchange(first, false) ? IoFault{IoFault::Kind::silence}
                                                                : IoFault{};
  };
  const SendResult result = fixture.send();
  ASSERT_TRUE(result.ok());
  ASSERT_EQ(result.attempts.size(), 2U);
  EXPECT_EQ(result.attempts[0].outcome, AttemptOutcome::closed_reused);
  EXPECT_EQ(result.time.total, 1200ms) << "the limit of the attempt, and two steps of the check";
  EXPECT_EQ(fixture.connects_to(fixture.broker(0).address()), 3)
      << "the dead connection, that of the check, and a new one";
  fixture.sim.environment.run_for(10);
  EXPECT_EQ(fixture.broker(0).connections(), 1U);
}

// [PR-7]
TEST(DeadConnection, ThatTakesBytesGetsNoFurtherRequests) {
  WatchedCluster fixture({}, 1, 1);
  fixture.faults = silence_next_connection(fixture, fixture.broker(0).address());
  const SendResult result = fixture.send();
  EXPECT_EQ(result.error.value().kind, SendErrorKind::no_response);
  EXPECT_EQ(fixture.broker(0).count(), 1U) << "the response might still have come";
  EXPECT_EQ(fixture.send().time.total, 0ms);
  EXPECT_EQ(fixture.broker(0).connections(), 1U);
}

// [PR-7]
TEST(DeadConnection, IsNotAssumedWhileTheBrokerIsPaused) {
  for (const Millis pause : {2500, 20000}) {
    WatchedCluster fixture({}, 1, 1);
    fixture.sim.warm_up();
    fixture.broker(0).freeze(true);
    const Millis end = fixture.sim.environment.now() + pause;
    fixture.sim.environment.at(end, [&fixture] { fixture.broker(0).freeze(false); });
    std::size_t sends = 1;
    for (; fixture.sim.environment.now() < end; ++sends)
      EXPECT_EQ(fixture.send().attempts.size(), 1U);
    fixture.sim.environment.run_for(1000);
    const auto connects = fixture.connects_to(fixture.broker(0).address());
    EXPECT_EQ(fixture.broker(0).count(), sends);
    EXPECT_EQ(fixture.broker(0).connections(), 1U);
    EXPECT_TRUE(fixture.send().ok());
    EXPECT_EQ(fixture.connects_to(fixture.broker(0).address()), connects)
        << "the first connection is still in use";
  }
}

TEST(DeadConnection, ToTheOnlyNameServerCostsOneRouteQuery) {
  WatchedCluster fixture({.async_timeout = 3s}, 1, 1);
  fixture.faults = silence_next_connection(fixture, fixture.sim.name_server.address());
  EXPECT_EQ(fixture.send().error->kind, SendErrorKind::expired_unsent);
  fixture.sim.environment.run_for(100);
  EXPECT_TRUE(fixture.send().ok());
}

TEST(DeadConnection, IsNotAssumedWhileOtherRequestsGetResponses) {
  WatchedCluster fixture({}, 1, 1);
  ASSERT_TRUE(fixture.send().ok());
  fixture.broker(0).react([n = 0](const protocol::Command& request) mutable {
    const bool first = !request.oneway && n++ == 0;
    return Reaction{.kind = first ? Reaction::Kind::silence : Reaction::Kind::serve, .delay = 500};
  });
  for (int i = 0; i < 2; ++i)
    fixture.sim.producer->async_send({.topic = "T", .body = "x"}, {}, kIgnoreResult);
  fixture.sim.environment.run_for(5000);
  EXPECT_EQ(fixture.connects_to(fixture.broker(0).address()), 1);
}

TEST(DeadConnection, IsNotAssumedAfterAShortTimeout) {
  WatchedCluster fixture({.attempt_timeout = 1s}, 1, 1);
  ASSERT_TRUE(fixture.send().ok());
  fixture.sim.environment.set_latency(20);
  for (int i = 0; i < 3; ++i)
    EXPECT_FALSE(fixture.sim.send({.topic = "T", .body = "x"}, {.timeout = 30ms}).ok());
  EXPECT_TRUE(fixture.sim.send({.topic = "T", .body = "x"}, {.timeout = 45ms}).ok());
  EXPECT_EQ(fixture.connects_to(fixture.broker(0).address()), 1);
}

// [PR-8]
TEST(GoAway, LeavesNoOldConnectionsOpen) {
  WatchedCluster fixture({}, 1, 1);
  fixture.broker(0).react(always(refusal(kGoAway)));
  std::size_t max_connections = 0;
  for (int i = 0; i < 1000; ++i) {
    EXPECT_EQ(fixture.send().error->code, kGoAway);
    max_connections = std::max(max_connections, fixture.broker(0).connections());
  }
  EXPECT_EQ(fixture.connects_to(fixture.broker(0).address()), 6000)
      << "three attempts, each over two connections";
  EXPECT_LE(max_connections, 2U);
  fixture.sim.environment.run_for(10);
  EXPECT_EQ(fixture.broker(0).connections(), 0U);
}

// [PR-10]
TEST(DeadConnection, AClientThatLeavesManyBytesUnreadIsDisconnected) {
  SimCluster sim;
  RouteData large = sim.route_on({0});
  large.broker_datas->push_back({"b", {{{0, std::string(1000000, 'h')}}}});
  sim.name_server.set_route("T", large);
  std::string requests;
  for (int i = 0; i < 60; ++i)
    requests += *protocol::encode(protocol::to_command(protocol::RouteRequest{"T"}));
  std::unique_ptr<producer::Stream> stream;
  const auto connecting =
      sim.environment.connect(sim.name_server.address(), nullptr, 1000, [&](auto result) {
        stream = std::get<std::unique_ptr<producer::Stream>>(std::move(result));
        stream->write({std::make_shared<const std::string>(requests)}, [](auto) {});
      });
  sim.environment.run_for(100);
  EXPECT_NE(stream, nullptr);
  EXPECT_EQ(sim.name_server.connections(), 0U) << "60 responses have 60 MB";
  EXPECT_LT(sim.name_server.requests(), 40U);
}

// [PR-7]
TEST(DeadConnection, ThatBringsBytesButNoResponseIsReplaced) {
  WatchedCluster fixture({}, 1, 1);
  // The first response announces a megabyte. All later responses on that connection become a part
  // of it.
  fixture.broker(0).react([first = true](const protocol::Command&) mutable {
    return std::exchange(first, false)
               ? Reaction{.damage = [](std::string& frame) { frame[1] = 0x10; }}
               : Reaction{};
  });
  const auto stored = std::make_shared<int>(0);
  for (int i = 0; i < 100; ++i) {
    fixture.sim.producer->async_send(
        {.topic = "T", .body = "x"}, {},
        [stored](error_code, const SendResult& r) { *stored += r.ok() ? 1 : 0; });
    fixture.sim.environment.run_for(50);
  }
  EXPECT_GE(*stored, 75) << "the limit of an attempt, and two steps of the check";
}

// [PR-24] [PR-64]
TEST(DeadConnection, IsFoundByHeartbeatsAndSoonerByOnewaySends) {
  for (const bool sends : {false, true}) {
    WatchedCluster fixture({}, 1, 1);
    fixture.faults = silence_next_connection(fixture, fixture.broker(0).address());
    const auto send = [&] {
      fixture.sim.producer->async_send_oneway({.topic = "T", .body = "x"}, {}, kIgnoreResult);
    };
    fixture.sim.environment.run_for(2000);
    // the check after the first oneway send finds a paused broker
    fixture.broker(0).freeze(!sends);
    send();
    fixture.sim.environment.run_for(sends ? 1200 : 5000);
    fixture.broker(0).freeze(false);
    EXPECT_EQ(fixture.broker(0).connections(), sends ? 0U : 1U);
    fixture.sim.environment.run_for(30000);
    EXPECT_EQ(fixture.broker(0).connections(), 0U);
  }
}

// [PR-8]
TEST(GoAway, EachRequestHasAVersionThatBrokersSendItTo) {
  SimCluster sim(1, 1);
  std::set<std::pair<std::int32_t, bool>> seen;  // code, and whether the version is above 5.3.1
  sim.broker(0).react([&seen](const protocol::Command& request) {
    return seen.emplace(request.code, request.version > 475), Reaction{};
  });
  sim.start();
  sim.warm_up();
  sim.environment.run_for(2000);
  sim.producer->async_shutdown([] {});
  sim.environment.run_for(1000);
  EXPECT_EQ(seen, (std::set<std::pair<std::int32_t, bool>>{{34, true}, {35, true}, {310, true}}));
}

// [PR-7]
TEST(DeadConnection, SeveralAtOnceCostNoSend) {
  WatchedCluster fixture({}, 1, 3);
  fixture.sim.warm_up();
  fixture.sim.environment.run_for(1500);
  fixture.faults = [dead = std::set<Address>()](IoStep step, std::size_t,
                                                const Address& to) mutable {
    const bool is_first_write = step == IoStep::write && dead.insert(to).second;
    return is_first_write ? IoFault{IoFault::Kind::silence} : IoFault{};
  };
  for (int i = 0; i < 3; ++i) EXPECT_TRUE(fixture.send().ok());
}

// [PR-9]
TEST(DeadConnection, AResponseWithAWrongIdIsNoSignOfLife) {
  WatchedCluster fixture({}, 1, 1);
  fixture.sim.warm_up();
  fixture.sim.environment.run_for(1500);
  // The check sends its first heartbeat over the old connection, before it opens a second one.
  fixture.broker(0).react([&fixture](const protocol::Command&) {
    if (fixture.connects_to(fixture.broker(0).address()) > 1) return Reaction{};
    return Reaction{
        .damage = [](std::string& frame) { frame[frame.find("\"opaque\":") + 9] = '9'; }};
  });
  EXPECT_TRUE(fixture.send().ok());
}

// [PR-19]
TEST(DeadConnection, ASendFollowsABrokerThatMoves) {
  for (const bool is_connected : {true, false}) {
    WatchedCluster fixture({}, 1, 1);
    test_cluster::Broker moved(fixture.sim.environment, "a", {"new-host", 10911});
    fixture.faults = [is_connected](IoStep step, std::size_t, const Address& to) {
      const bool hangs =
          to.host == "host-a" && step == (is_connected ? IoStep::write : IoStep::connect);
      return hangs ? IoFault{IoFault::Kind::silence} : IoFault{};
    };
    const auto move = fixture.sim.environment.after(500, [&] {
      fixture.sim.name_server.set_route("T", test_cluster::make_route({{"a", moved.address()}}, 1));
    });
    const SendResult result = fixture.sim.send({.topic = "T", .body = "x"}, {.queue = {{"a", 0}}});
    EXPECT_EQ(result.time.total, 1s) << "the limit of the attempt brings a fresh route";
    EXPECT_EQ(moved.count(), 1U);
  }
}

}  // namespace
}  // namespace sidestep::test
