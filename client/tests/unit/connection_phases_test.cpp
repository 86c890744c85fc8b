// The phases of one connection, without a producer. client/docs/internals.md has the diagram.
#include <list>

#include "client/tests/unit/helpers.h"
#include "sidestep/client/pipeline/monitor.h"
#include "sidestep/client/sender/connection.h"
#include "sidestep/client/sender/registration.h"

namespace sidestep::test {
namespace {

struct ConnectionPhases : testing::Test {
  using Connection = client::Connection;
  using Phase = Connection::Phase;

  ConnectionPhases() { sim.environment.set_latency(10); }
  ~ConnectionPhases() override {
    for (const Connection::Ptr& each : {connection, successor}) {
      if (each) each->close("the test has ended");
    }
    sim.environment.run_for(1);
    EXPECT_EQ(sim.environment.open_streams(), 0U);
  }

  client::Exchange& send() {
    client::Exchange& exchange = exchanges.emplace_back(mailbox, /*tag=*/1);
    connection->send(exchange, context.encoder.head(request, connection->next_opaque()));
    return exchange;
  }
  Phase phase_after(Millis span) {
    sim.environment.run_for(span);
    return connection->phase();
  }

  SimCluster sim{1};
  const std::shared_ptr<client::Network> network = sim.environment.network();
  const client::Settings settings{};
  client::Monitor monitor{*network, settings};
  client::Context context{*network, settings, monitor};
  const protocol::Command request = to_command(client::UnregisterRequest{"client", "group"});
  Connection::Ptr successor;
  const Connection::Group group{
      .context = context,
      .ping = {.command = request, .is_heartbeat = true},
      .hand_over = [this](const auto&, Connection::Ptr next) { successor = std::move(next); }};
  Connection::Ptr connection = Connection::open(group, {sim.broker(0).address()}, Phase::ready);
  client::Mailbox mailbox{*network};
  std::list<client::Exchange> exchanges;
};

// [PR-3]
TEST_F(ConnectionPhases, ItIsReadyFromTheConnectUntilItIsIdle) {
  EXPECT_EQ(phase_after(9), Phase::connecting);
  EXPECT_EQ(phase_after(1), Phase::ready);
  EXPECT_EQ(connection->renew(), nullptr);
  EXPECT_EQ(phase_after(299'000), Phase::ready);
  EXPECT_EQ(phase_after(1000), Phase::closed);
}

// [PR-114]
TEST_F(ConnectionPhases, AFailedConnectIsRenewedAfterAPause) {
  sim.broker(0).stop();
  EXPECT_EQ(phase_after(10 + 99), Phase::closed);
  EXPECT_EQ(connection->renew(), nullptr);
  sim.environment.run_for(1);
  connection = connection->renew();
  EXPECT_NE(connection, nullptr);
}

// [PR-73]
TEST_F(ConnectionPhases, AfterALossTheNextOneAwaitsItsPing) {
  EXPECT_EQ(phase_after(100), Phase::ready);
  sim.broker(0).close_idle(0);
  ASSERT_EQ(phase_after(10), Phase::closed);
  connection = connection->renew();
  const client::Exchange& exchange = send();
  EXPECT_EQ(phase_after(29), Phase::awaiting_ping);
  EXPECT_FALSE(exchange.was_sent);
  EXPECT_EQ(phase_after(1), Phase::ready);
  EXPECT_TRUE(exchange.was_sent);
}

// [PR-73]
TEST_F(ConnectionPhases, AnUnansweredPingIsRepeatedOnTheNextOne) {
  EXPECT_EQ(phase_after(100), Phase::ready);
  sim.broker(0).close_idle(0);
  sim.broker(0).freeze(true);
  for (int i = 0; i < 2; ++i) {
    ASSERT_EQ(phase_after(4000), Phase::closed);
    connection = connection->renew();
    EXPECT_EQ(phase_after(100), Phase::awaiting_ping);
  }
}

// [PR-7]
TEST_F(ConnectionPhases, ASilentOneHandsOverAndDrainsItsRequests) {
  EXPECT_EQ(phase_after(100), Phase::ready);
  sim.broker(0).react(always(kSilence));
  send();
  EXPECT_EQ(phase_after(700), Phase::ready);
  sim.broker(0).react({});
  ASSERT_EQ(phase_after(300), Phase::draining);
  EXPECT_EQ(successor->phase(), Phase::ready);
  exchanges.clear();
  EXPECT_EQ(connection->phase(), Phase::closed);
}

}  // namespace
}  // namespace sidestep::test
