// The producer's connections: opened on first use, shared, and closed when idle.
#include <gtest/gtest.h>

#include <set>

#include "producer/io/connections.h"
#include "protocol/frame.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

using producer::ConnectionOrError;
using producer::Connections;
using producer::OpenConnection;
using producer::RequestError;
using producer::ResponseOrError;

protocol::Command heartbeat() {
  return protocol::to_command(protocol::Heartbeat{"client", {"group"}});
}

/// Connections to a single broker, without a producer.
struct ConnectionsFixture {
  std::vector<ResponseOrError> replies;
  int written = 0, connects = 0;
  SimEnvironment::FaultInjector faults;
  SimCluster sim{1, 1};
  Connections connections{sim.environment, {.connect = 3000, .idle = 110000}};

  ConnectionsFixture() {
    sim.environment.inject([this](IoStep step, std::size_t number, const Address& peer) {
      connects += step == IoStep::connect ? 1 : 0;
      return faults ? faults(step, number, peer) : IoFault{};
    });
  }
  void request(bool oneway = false) {
    connections.get(sim.broker(0).address(), [this, oneway](const ConnectionOrError& result) {
      if (!std::holds_alternative<OpenConnection>(result)) return;
      protocol::Command command = heartbeat();
      command.opaque = connections.next_opaque();
      command.oneway = oneway;
      std::get<OpenConnection>(result).connection->send(
          command, nullptr,
          {[this] { ++written; },
           [this](ResponseOrError reply) { replies.push_back(std::move(reply)); }});
    });
    sim.environment.run_for(0);
  }
  bool failed_with(std::size_t i, RequestError error) const {
    return i < replies.size() && std::holds_alternative<RequestError>(replies[i]) &&
           std::get<RequestError>(replies[i]) == error;
  }
};

// [PR-3]
TEST(Connections, Report_1108_FiftyCallersShareOneConnect) {
  ConnectionsFixture fixture;
  fixture.sim.environment.set_latency(10);
  std::set<producer::Connection*> distinct;
  int fresh = 0;
  for (int i = 0; i < 50; ++i) {
    fixture.connections.get(fixture.sim.broker(0).address(), [&](const ConnectionOrError& result) {
      distinct.insert(std::get<OpenConnection>(result).connection.get());
      fresh += std::get<OpenConnection>(result).fresh ? 1 : 0;
    });
  }
  EXPECT_EQ(fixture.connections.pending(), 50U);
  fixture.sim.environment.run_for(20);
  EXPECT_EQ(fixture.connects, 1);
  EXPECT_EQ(distinct.size(), 1U);
  EXPECT_EQ(fresh, 50);
  EXPECT_EQ(fixture.connections.pending(), 0U);
}

TEST(Connections, ReportsAFailedConnectToAllCallers) {
  ConnectionsFixture fixture;
  fixture.sim.broker(0).stop();
  int refused = 0;
  for (int i = 0; i < 3; ++i) {
    fixture.connections.get(fixture.sim.broker(0).address(), [&](const ConnectionOrError& result) {
      refused += std::get<producer::IoError>(result) == producer::IoError::refused ? 1 : 0;
    });
  }
  fixture.sim.environment.run_for(10);
  EXPECT_EQ(refused, 3);
  fixture.sim.broker(0).start();
  fixture.request();  // connects again
  EXPECT_EQ(fixture.replies.size(), 1U);
}

TEST(Connections, Report_5866_ForgetsFailedAndClosedConnections) {
  ConnectionsFixture fixture;
  for (std::uint16_t port = 1; port <= 10000; ++port)
    fixture.connections.get({"nowhere", port}, [](const ConnectionOrError&) {});
  EXPECT_EQ(fixture.connections.pending(), 10000U);
  fixture.sim.environment.run_for(10);
  EXPECT_EQ(fixture.connections.pending(), 0U);
  for (int i = 0; i < 1000; ++i) {
    fixture.request();
    EXPECT_EQ(fixture.connections.open_addresses().size(), 1U);
    fixture.sim.environment.run_for(110000);
    fixture.connections.close_idle();
    EXPECT_TRUE(fixture.connections.open_addresses().empty());
  }
  EXPECT_EQ(fixture.replies.size(), 1000U);
}

// [PR-11]
TEST(Connections, KeepsAConnectionWithAPendingRequest) {
  ConnectionsFixture fixture;
  fixture.request();
  fixture.sim.environment.run_for(109999);
  fixture.connections.close_idle();
  EXPECT_EQ(fixture.connections.open_addresses().size(), 1U);
  fixture.sim.broker(0).freeze(true);
  fixture.request();
  fixture.sim.environment.run_for(200000);
  fixture.connections.close_idle();
  EXPECT_EQ(fixture.connections.open_addresses().size(), 1U) << "a request is still pending";
}

TEST(Connections, Report_7111_LeavesNoRequestPending) {
  ConnectionsFixture fixture;
  for (int i = 0; i < 2000; ++i) {
    fixture.faults =
        i % 5 == 1 ? SimEnvironment::FaultInjector(fault_in(IoStep::write, {IoFault::Kind::failed}))
                   : SimEnvironment::FaultInjector{};
    fixture.sim.broker(0).react([i](const protocol::Command&) {
      const auto kind = i % 5 == 2   ? Reaction::Kind::close
                        : i % 5 == 3 ? Reaction::Kind::garbage
                                     : Reaction::Kind::serve;
      return Reaction{.kind = kind};
    });
    fixture.request(i % 5 == 4);
    EXPECT_EQ(fixture.connections.pending(), 0U) << i;
  }
  EXPECT_EQ(fixture.replies.size(), 1600U) << "a successful oneway request has no reply";
  EXPECT_TRUE(fixture.failed_with(1, RequestError::send_failed));
  EXPECT_TRUE(fixture.failed_with(2, RequestError::closed));
  EXPECT_TRUE(fixture.failed_with(3, RequestError::undecodable));
  EXPECT_EQ(fixture.written, 1600) << "all requests except those that could not be written";
}

TEST(Connections, ReportsAOnewayRequestThatCouldNotBeWritten) {
  for (const auto kind : {IoFault::Kind::failed, IoFault::Kind::closed, IoFault::Kind::half}) {
    ConnectionsFixture fixture;
    fixture.faults = [kind](IoStep step, std::size_t, const Address&) {
      return step == IoStep::write ? IoFault{kind} : IoFault{};
    };
    fixture.request(true);
    EXPECT_EQ(fixture.written, 0);
    EXPECT_TRUE(fixture.failed_with(
        0, kind == IoFault::Kind::failed ? RequestError::send_failed : RequestError::closed));
  }
}

// [PR-6]
TEST(Connections, ReportsAFailedWriteOnlyForItsOwnRequest) {
  ConnectionsFixture fixture;
  fixture.sim.broker(0).freeze(true);
  fixture.request();
  fixture.faults = fault_in(IoStep::write, {IoFault::Kind::failed});
  fixture.request();
  ASSERT_EQ(fixture.replies.size(), 2U);
  EXPECT_EQ(fixture.written, 1);
  int closed = 0, failed = 0;
  for (std::size_t i = 0; i < 2; ++i) {
    closed += fixture.failed_with(i, RequestError::closed) ? 1 : 0;
    failed += fixture.failed_with(i, RequestError::send_failed) ? 1 : 0;
  }
  EXPECT_EQ(closed, 1);
  EXPECT_EQ(failed, 1);
}

TEST(Connections, Report_85_DropsALateResponse) {
  ConnectionsFixture fixture;
  fixture.sim.broker(0).react([](const protocol::Command& request) {
    return Reaction{.delay = request.opaque == 1 ? 500 : 0};
  });
  fixture.request();
  fixture.sim.environment.run_for(100);
  fixture.connections.get(fixture.sim.broker(0).address(), [](const ConnectionOrError& result) {
    std::get<OpenConnection>(result).connection->cancel(1);
  });
  EXPECT_EQ(fixture.connections.pending(), 0U);
  fixture.request();
  fixture.sim.environment.run_for(1000);
  ASSERT_EQ(fixture.replies.size(), 1U);
  EXPECT_EQ(std::get<protocol::Command>(fixture.replies[0]).opaque, 2);
}

/// A server that sends requests to its client. `connection` is the server's end of the connection,
/// `connections` has the client's end.
struct RequestingServer {
  explicit RequestingServer(SimEnvironment& environment)
      : listener(environment.listen({"broker", 1},
                                    [this, &environment](std::unique_ptr<producer::Stream> stream) {
                                      connection = std::make_shared<producer::Connection>(
                                          environment, Address{}, std::move(stream),
                                          producer::Connection::Callbacks{[](auto&) {},
                                                                          [](auto&, auto&) {}});
                                      connection->start();
                                    })),
        connections(environment, {}) {
    connections.get({"broker", 1}, [](const ConnectionOrError&) {});
    environment.run_for(10);
  }

  std::shared_ptr<producer::Connection> connection;
  std::unique_ptr<test_cluster::Listener> listener;
  Connections connections;
};

// [PR-10]
TEST(Connections, RespondsToRequestsOfTheServer) {
  SimEnvironment environment;
  RequestingServer server(environment);
  std::vector<ResponseOrError> replies;
  for (const bool oneway : {false, true}) {
    protocol::Command request{
        .code = protocol::to_int(protocol::RequestCode::check_transaction_state),
        .opaque = oneway ? 2 : 1,
        .oneway = oneway};
    server.connection->send(request, nullptr, {{}, [&](ResponseOrError reply) {
                                                 replies.push_back(std::move(reply));
                                               }});
    environment.run_for(10);
  }
  ASSERT_EQ(replies.size(), 1U);
  EXPECT_EQ(std::get<protocol::Command>(replies[0]).code,
            to_int(protocol::ResponseCode::request_code_not_supported));
  EXPECT_EQ(server.connections.open_addresses().size(), 1U);
}

TEST(Connections, FreesCancelledRequestsAndSendsTheOthers) {
  for (const int count : {3, 1000}) {
    ConnectionsFixture fixture;
    fixture.request();
    const std::size_t before = fixture.sim.broker(0).requests();
    fixture.faults = fault_in(IoStep::write, {IoFault::Kind::late, 1000});
    fixture.request();  // writing this request takes a second
    const auto body = std::make_shared<const std::string>(1000, 'x');
    std::size_t responded = 0;
    fixture.connections.get(fixture.sim.broker(0).address(), [&](const ConnectionOrError& result) {
      const auto& connection = std::get<OpenConnection>(result).connection;
      for (int i = 1; i <= count; ++i) {
        protocol::Command command = heartbeat();
        command.opaque = fixture.connections.next_opaque();
        connection->send(command, body, {{}, [&responded, i](const ResponseOrError&) {
                                           EXPECT_EQ(i % 10, 0) << "the request was cancelled";
                                           ++responded;
                                         }});
        if (i % 10 != 0) connection->cancel(command.opaque);
      }
    });
    EXPECT_LT(body.use_count(), 1 + 2 * (count / 10) + 2);
    fixture.sim.environment.run_for(5000);
    EXPECT_EQ(fixture.sim.broker(0).requests(), before + 1 + responded);
    EXPECT_EQ(fixture.connections.pending(), 0U);
    EXPECT_EQ(responded, static_cast<std::size_t>(count / 10));
    EXPECT_EQ(body.use_count(), 1);
  }
}

TEST(Connections, RespondsToTheServerEvenBehindManyOwnRequests) {
  std::size_t lost = 0;  // outlives the connection, whose end still counts here
  SimEnvironment environment;
  RequestingServer server(environment);
  environment.inject(fault_in(IoStep::write, {IoFault::Kind::silence}));
  server.connections.get({"broker", 1}, [&](const ConnectionOrError& result) {
    for (int i = 0; i < 20000; ++i) {
      protocol::Command command = heartbeat();
      command.opaque = server.connections.next_opaque();
      std::get<OpenConnection>(result).connection->send(
          command, nullptr, {{}, [&lost](const ResponseOrError&) { ++lost; }});
    }
  });
  environment.post([&] {
    server.connection->send(
        protocol::Command{.code = protocol::to_int(protocol::RequestCode::check_transaction_state),
                          .opaque = 1},
        nullptr, {});
  });
  environment.run_for(0);
  environment.run_for(10);
  EXPECT_EQ(server.connections.open_addresses().size(), 1U);
  EXPECT_EQ(lost, 0U);
}

TEST(Connections, DoesNotConfuseItsResponsesWithRequestsOfTheSameId) {
  SimEnvironment environment;
  RequestingServer server(environment);
  environment.inject(fault_in(IoStep::write, {IoFault::Kind::late, 1000}));
  protocol::Command command = heartbeat();
  command.opaque = server.connections.next_opaque();
  server.connection->send(
      protocol::Command{.code = protocol::to_int(protocol::RequestCode::check_transaction_state),
                        .opaque = command.opaque},
      nullptr, {});
  environment.run_for(10);  // the client is writing its response now
  Millis written = 0;
  const Millis began = environment.now();
  server.connections.get({"broker", 1}, [&](const ConnectionOrError& result) {
    std::get<OpenConnection>(result).connection->send(
        command, nullptr, {[&] { written = environment.now(); }, [](const ResponseOrError&) {}});
  });
  environment.run_for(5000);
  EXPECT_GT(written, began + 1500) << "only after the second write";
}

TEST(Connections, ReportsTheWriteBeforeAnEarlyResponse) {
  ConnectionsFixture fixture;
  fixture.sim.environment.delay_written(50);
  std::string order;
  fixture.connections.get(fixture.sim.broker(0).address(), [&](const ConnectionOrError& result) {
    protocol::Command command = heartbeat();
    command.opaque = fixture.connections.next_opaque();
    std::get<OpenConnection>(result).connection->send(
        command, nullptr,
        {[&order] { order += "handed "; },
         [&order](const ResponseOrError&) { order += "responded "; }});
  });
  fixture.sim.environment.run_for(20);
  EXPECT_EQ(order, "handed responded ");
  fixture.sim.environment.run_for(1000);
  EXPECT_EQ(order, "handed responded ");
}

TEST(Connections, DisconnectsAServerThatNeverReadsTheResponses) {
  SimEnvironment environment;
  environment.inject(fault_in(IoStep::write, {IoFault::Kind::silence}));
  RequestingServer server(environment);
  const protocol::Command request{
      .code = protocol::to_int(protocol::RequestCode::check_transaction_state), .opaque = 1};
  for (int i = 0; i < 1000; ++i) server.connection->send(request, nullptr, {});
  environment.run_for(10);
  EXPECT_EQ(server.connections.open_addresses().size(), 1U);
  for (int i = 0; i < 20000 && server.connection->is_open(); ++i)
    server.connection->send(request, nullptr, {});
  environment.run_for(10);
  EXPECT_EQ(server.connections.open_addresses().size(), 0U);
}

TEST(Connections, TestServerClosesIfItsResponseIsTooLarge) {
  ConnectionsFixture fixture;
  fixture.sim.broker(0).react(
      always(refusal(kSystemError, std::string(protocol::kFrameLimit, 'x'))));
  fixture.request();
  EXPECT_TRUE(fixture.failed_with(0, RequestError::closed));
}

// [PR-9]
TEST(Connections, Report_ClientCpp84_GivesEachRequestItsOwnId) {
  ConnectionsFixture fixture;
  std::set<std::int32_t> ids;
  for (int i = 0; i < 100000; ++i) ids.insert(fixture.connections.next_opaque());
  EXPECT_EQ(ids.size(), 100000U);
  EXPECT_GT(*ids.begin(), 0);
}

}  // namespace
}  // namespace sidestep::test
