// [TP-11] The transport's lookups of host names, with real sockets and scripted DNS.
#include <boost/asio/ip/tcp.hpp>
#include <future>

#include "scripted_dns.h"
#include "tcp_fixture.h"

#ifdef __GLIBC__
namespace sidestep::producer {
namespace {

class HostNames : public Tcp {
 protected:
  static constexpr const char* kListening = "127.0.0.1";
  static constexpr const char* kRefusing = "127.0.0.2";

  HostNames() { server_.host = "broker.test"; }

  AttemptOutcome connect(Duration limit = kAmple) { return call(limit, Transport::Reuse::no); }

  std::future<void> answer_after(Duration delay, std::vector<std::string> ips) {
    dns_.hang();
    return std::async(std::launch::async, [this, delay, ips = std::move(ips)] {
      std::this_thread::sleep_for(delay);
      dns_.set(ips);
    });
  }

  /// Whether calls come to have this outcome. An answer takes a moment to leave its thread.
  bool calls_end_with(AttemptOutcome outcome) {
    for (const Time end = transport_->now() + 10s; transport_->now() < end;) {
      if (call() == outcome) return true;
    }
    return false;
  }

  /// Waits for a lookup that no call has asked for, and for its answer to leave its thread.
  bool is_looked_up_within(Duration limit) {
    const int before = dns_.lookups();
    const Time end = transport_->now() + limit;
    while (dns_.lookups() == before && transport_->now() < end) std::this_thread::sleep_for(10ms);
    std::this_thread::sleep_for(1s);
    return dns_.lookups() > before;
  }

  test::ScriptedDns dns_{{kListening}};
};

TEST_F(HostNames, ALookupEndsAtTheDeadline) {
  dns_.hang();
  EXPECT_EQ(call(kShort), AttemptOutcome::name_not_resolved);
  EXPECT_EQ(reason_, "the host was not found in time");
}

TEST_F(HostNames, ConcurrentAndLaterConnectsShareALookupThatHangs) {
  dns_.hang();
  const auto connect_briefly = [this] {
    const Time deadline = transport_->now() + 4 * kShort;
    EXPECT_THROW(transport_->call(server_, request_, deadline, Transport::Reuse::no),
                 TransportError);
  };
  std::vector<std::future<void>> calls(16);
  for (auto& each : calls) each = std::async(std::launch::async, connect_briefly);
  calls.clear();
  ++server_.port;
  connect_briefly();
  EXPECT_EQ(dns_.lookups(), 1);
}

TEST_F(HostNames, ALateAnswerServesTheNextConnectWhichHardlyWaitsForItsOwn) {
  dns_.hang();
  EXPECT_EQ(call(2100ms), AttemptOutcome::name_not_resolved);
  dns_.set({kListening});
  dns_.hang();
  const Time start = transport_->now();
  EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_LT(transport_->now() - start, 1s);
}

TEST_F(HostNames, AKnownHostStaysUsableWhileDnsHangsOrFails) {
  EXPECT_EQ(connect(), AttemptOutcome::response);
  dns_.hang();
  EXPECT_EQ(connect(900ms), AttemptOutcome::response) << "a third of the time is left for it";
  EXPECT_EQ(connect(5s), AttemptOutcome::response);
  dns_.fail();
  for (int i = 0; i < 3; ++i) EXPECT_EQ(connect(), AttemptOutcome::response);
}

TEST_F(HostNames, TheNextConnectWaitsForAChangedAddress) {
  dns_.set({kRefusing});
  EXPECT_EQ(connect(), AttemptOutcome::connect_refused);
  const auto answer = answer_after(300ms, {kListening});
  EXPECT_EQ(connect(), AttemptOutcome::response);
  answer.wait();
}

TEST_F(HostNames, AWithdrawnAddressIsNotUsedIfDnsIsOnlySlow) {
  EXPECT_EQ(connect(), AttemptOutcome::response);
  const auto answer = answer_after(1200ms, {kRefusing});
  EXPECT_EQ(connect(), AttemptOutcome::connect_refused);
  answer.wait();
}

TEST_F(HostNames, IfTheRememberedAddressFailsTheConnectWaitsForTheNewOne) {
  dns_.set({kRefusing});
  EXPECT_EQ(connect(), AttemptOutcome::connect_refused);
  dns_.hang();
  EXPECT_EQ(connect(3s), AttemptOutcome::connect_refused);  // uses up the lookup's 2 s
  const auto answer = answer_after(300ms, {kListening});
  EXPECT_EQ(connect(), AttemptOutcome::response);
  answer.wait();
}

TEST_F(HostNames, ANameThatIsGoneIsForgotten) {
  EXPECT_EQ(connect(), AttemptOutcome::response);
  dns_.set({});
  EXPECT_EQ(connect(), AttemptOutcome::name_not_resolved);
  EXPECT_EQ(reason_, "the host was not found");
  dns_.fail();
  EXPECT_EQ(connect(), AttemptOutcome::name_not_resolved);
}

TEST_F(HostNames, ALateAnswerThatWithdrawsAnAddressEndsTheConnectionsThatRestOnIt) {
  react({.kind = Reaction::Kind::refuse, .code = core::kGoAway});  // so that none stays open
  EXPECT_EQ(call(), AttemptOutcome::response);
  react({});
  dns_.hang();
  EXPECT_EQ(call(), AttemptOutcome::response);
  dns_.set({kRefusing});
  EXPECT_TRUE(calls_end_with(AttemptOutcome::connect_refused));
}

// The connection was made during an outage, and is idle when DNS returns.
TEST_F(HostNames, AfterAtMost30SecondsNoRequestGoesToAFormerAddress) {
  EXPECT_EQ(call(), AttemptOutcome::response);
  dns_.fail();
  EXPECT_EQ(connect(), AttemptOutcome::response);
  dns_.set({kRefusing});
  ASSERT_TRUE(is_looked_up_within(29s));
  EXPECT_EQ(call(), AttemptOutcome::connect_refused);
}

TEST_F(HostNames, ACheckThatHangsOrFailsLeavesAConnectionAlone) {
  EXPECT_EQ(call(), AttemptOutcome::response);
  dns_.hang();
  ASSERT_TRUE(is_looked_up_within(29s));
  EXPECT_EQ(call(), AttemptOutcome::response);
  dns_.set({});
  EXPECT_EQ(connect(), AttemptOutcome::name_not_resolved);
  EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(1));
}

// Only IPv4 reaches the server, and the query for that family fails.
TEST_F(HostNames, ACheckThatFindsOnlyTheOtherFamilyLeavesAConnectionAlone) {
  dns_.set({kListening, "::1"});
  EXPECT_EQ(call(), AttemptOutcome::response);
  dns_.set({"::1"});
  ASSERT_TRUE(is_looked_up_within(29s));
  EXPECT_EQ(call(), AttemptOutcome::response);
}

TEST_F(HostNames, TheTransportEndsWhileALookupHangs) {
  dns_.hang();
  EXPECT_EQ(call(kShort), AttemptOutcome::name_not_resolved);
  const auto end = std::async(std::launch::async, [this] { transport_.reset(); });
  EXPECT_EQ(end.wait_for(3s), std::future_status::ready);
  dns_.fail();
}

TEST_F(HostNames, AnswersThatAlternateDoNotEndEachOthersConnections) {
  for (const char* other : {"127.0.0.3", "127.0.0.4"}) {
    dns_.set({kListening, other});
    EXPECT_EQ(connect(), AttemptOutcome::response);
  }
  dns_.set({kRefusing});
  EXPECT_EQ(connect(), AttemptOutcome::connect_refused);
  EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(2));
}

TEST_F(HostNames, AConnectTriesTheNextAddressIfOneRefuses) {
  dns_.set({kRefusing, kListening});
  EXPECT_EQ(call(), AttemptOutcome::response);
}

// Linux ignores connects to a socket whose backlog is full.
TEST_F(HostNames, AConnectTriesTheNextAddressIfOneIsSilent) {
  using boost::asio::ip::tcp;
  boost::asio::io_context io;
  tcp::acceptor silent(io, {boost::asio::ip::make_address("127.0.0.3"), server_.port});
  silent.listen(0);
  tcp::socket in_backlog(io);
  in_backlog.connect(silent.local_endpoint());
  dns_.set({"127.0.0.3", kListening});
  EXPECT_EQ(call(5s), AttemptOutcome::response);
  dns_.set({"127.0.0.3", kRefusing});
  EXPECT_EQ(connect(10 * kShort), AttemptOutcome::connect_timed_out);
}

// [TP-10] Otherwise each send to a large cluster would need a connect.
TEST_F(HostNames, EachOfManyServersKeepsAnIdleConnection) {
  for (int i = 0; i < 300; ++i) {
    server_.host = std::to_string(i) + ".test";
    call();
  }
  EXPECT_TRUE(has_connections(300));
}

}  // namespace
}  // namespace sidestep::producer
#endif
