// The transport over real sockets on the loopback interface.
#include <gtest/gtest.h>
#ifdef __GLIBC__
#include <dlfcn.h>
#include <fcntl.h>
#include <netdb.h>
#include <sys/resource.h>
#include <unistd.h>
#endif

#include <boost/asio/ip/tcp.hpp>
#include <filesystem>
#include <thread>

#include "scripted_servers.h"
#include "sidestep/producer/producer.h"
#include "sidestep/protocol/frame.h"
#include "tools/test_cluster/cluster.h"
#include "without_threads.h"

#ifdef __GLIBC__
/// Replaces the system's resolver in this program, to add a host with two addresses. No test server
/// listens at the first.
extern "C" int getaddrinfo(const char* host, const char* port, const addrinfo* hints,
                           addrinfo** found) {
  const auto look_up = reinterpret_cast<decltype(&getaddrinfo)>(dlsym(RTLD_NEXT, "getaddrinfo"));
  if (host == nullptr || host != std::string_view("two-addresses.test"))
    return look_up(host, port, hints, found);
  const int error = look_up("127.0.0.2", port, hints, found);
  return error != 0 ? error : look_up("127.0.0.1", port, hints, &(*found)->ai_next);
}

/// The connects that this thread has begun on a socket with the flag close-on-exec.
static thread_local int connects_with_close_on_exec = 0;

/// Replaces the system's function in this program, to look at a socket before its connect.
extern "C" int connect(int descriptor, const sockaddr* address, socklen_t size) {
  if (fcntl(descriptor, F_GETFD) == FD_CLOEXEC) ++connects_with_close_on_exec;
  const auto original = reinterpret_cast<decltype(&connect)>(dlsym(RTLD_NEXT, "connect"));
  return original(descriptor, address, size);
}
#endif

namespace sidestep::producer {
namespace {

using namespace std::chrono_literals;
using boost::asio::ip::tcp;
using test_cluster::Cluster;
using test_cluster::Reaction;
using Kind = Reaction::Kind;

constexpr Duration kAmple = 60s;  ///< for calls that end by themselves
constexpr Duration kShort = 50ms;

/// A server that never accepts a connection, so that only the kernel takes a few bytes.
struct DeafServer {
  boost::asio::io_context io;
  tcp::acceptor acceptor{io, {boost::asio::ip::address_v4::loopback(), 0}};
  protocol::Address address{"127.0.0.1", acceptor.local_endpoint().port()};
};

class Tcp : public testing::Test {
 protected:
  Tcp() {
    cluster_.with([this](Cluster& servers) { server_ = servers.broker(0).address(); });
  }

  void react(const Reaction& reaction) {
    cluster_.with([&](Cluster& servers) {
      servers.broker(0).react([reaction](const protocol::Command&) { return reaction; });
    });
  }

  /// Makes one call. Any response counts as `response`.
  AttemptOutcome call(Duration limit = kAmple, Transport::Reuse reuse = Transport::Reuse::yes) {
    ++request_.opaque;
    try {
      const auto response = transport_->call(server_, request_, transport_->now() + limit, reuse);
      EXPECT_EQ(response.opaque, request_.opaque);
      EXPECT_TRUE(response.response);
      return AttemptOutcome::response;
    } catch (const TransportError& error) {
      reason_ = error.what();
      return error.outcome;
    }
  }

  /// Whether the server comes to have this number of connections. It notices a close a bit later.
  bool has_connections(std::size_t expected) {
    for (const Time end = transport_->now() + 10s; transport_->now() < end;) {
      std::size_t found = 0;
      cluster_.with([&](Cluster& servers) { found = servers.broker(0).connections(); });
      if (found == expected) return true;
      std::this_thread::sleep_for(1ms);
    }
    return false;
  }

  Cluster cluster_{1};
  protocol::Address server_;
  std::string reason_;  ///< of the latest failed call
  protocol::Command request_{.code = to_int(protocol::RequestCode::heart_beat)};
  std::shared_ptr<Transport> transport_ = make_tcp_transport({.connect_timeout = kAmple});
};

// [TP-10]
TEST_F(Tcp, CallsInARowShareAConnectionUnlessTheCallerForbidsIt) {
  EXPECT_TRUE(has_connections(0));
  for (int i = 0; i < 3; ++i) EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(1));
  EXPECT_EQ(call(kAmple, Transport::Reuse::no), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(2));
  transport_ = make_tcp_transport();
  EXPECT_TRUE(has_connections(0));
}

// [TP-10] In a usual cluster, all brokers have the same port.
TEST_F(Tcp, AConnectionDoesNotServeAnotherHostWithTheSamePort) {
  EXPECT_EQ(call(), AttemptOutcome::response);
  server_.host = "127.0.0.2";  // no server listens there
  const AttemptOutcome outcome = call(kShort);
  EXPECT_TRUE(connect_failed(outcome)) << outcome;
}

// [TP-10]
TEST_F(Tcp, AConnectionThatTheServerHasClosedFailsNoCall) {
  call();
  call(kAmple, Transport::Reuse::no);
  cluster_.with([](Cluster& servers) { servers.broker(0).close_idle(0); });
  cluster_.with([](Cluster&) {});  // by now the sockets are closed
  EXPECT_EQ(call(), AttemptOutcome::response);
}

// [TP-10]
TEST_F(Tcp, ALaterCallClosesTheConnectionsThatWereIdleForTooLong) {
  transport_ = make_tcp_transport({.max_idle_time = 1ms});
  call();
  call(kAmple, Transport::Reuse::no);
  std::this_thread::sleep_for(2ms);
  EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(1));
}

// [TP-10] [TP-12]
TEST_F(Tcp, ATimeoutAndGoAwayCloseTheConnection) {
  call();
  react({Kind::silence});
  EXPECT_EQ(call(kShort), AttemptOutcome::timed_out);
  EXPECT_TRUE(has_connections(0));
  react({.kind = Kind::refuse, .code = core::kGoAway});
  EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_TRUE(has_connections(0));
}

// [TP-10]
TEST_F(Tcp, AFailedConnectionTakesTheIdleOnesOfItsServerWithIt) {
  Cluster other(1);
  protocol::Address other_server;
  other.with([&](Cluster& servers) { other_server = servers.broker(0).address(); });
  transport_->call(other_server, request_, transport_->now() + kAmple, Transport::Reuse::yes);
  for (int i = 0; i < 4; ++i) call(kAmple, Transport::Reuse::no);

  cluster_.with([](Cluster& servers) { servers.broker(0).drop_traffic_of_open_connections(); });
  EXPECT_EQ(call(kShort), AttemptOutcome::timed_out);
  ASSERT_TRUE(has_connections(0));
  EXPECT_EQ(call(), AttemptOutcome::response);
  other.with([](Cluster& servers) { EXPECT_EQ(servers.broker(0).connections(), 1U); });
}

// [SL-60]
TEST_F(Tcp, EachEventHasItsOutcome) {
  for (const Kind kind : {Kind::close, Kind::garbage, Kind::half}) {
    react({kind});
    EXPECT_EQ(call(), AttemptOutcome::send_failed) << static_cast<int>(kind);
  }
  request_.remark = "\xff";
  EXPECT_EQ(call(), AttemptOutcome::bad_argument);
  cluster_.with([](Cluster& servers) { servers.broker(0).stop(); });
  EXPECT_EQ(call(), AttemptOutcome::connect_refused);
  EXPECT_EQ(call(0s), AttemptOutcome::connect_timed_out);
}

TEST_F(Tcp, OtherFramesAreSkipped) {
  const std::string others = *protocol::encode({.opaque = 1}) +  // a request with the same id
                             *protocol::encode({.opaque = 77, .response = true});
  react({.damage = [others](std::string& frame) { frame = others + frame; }});
  EXPECT_EQ(call(), AttemptOutcome::response);
}

// [TP-17]
TEST_F(Tcp, AFrameThatIsLargerThanAnyRouteIsRefusedByItsLength) {
  react({.damage = [](std::string& frame) { frame.replace(0, 4, "\x00\x50\x00\x00", 4); }});
  EXPECT_EQ(call(), AttemptOutcome::send_failed);
}

// [TP-11]
TEST_F(Tcp, AServerThatDoesNotReadCannotBlockAWrite) {
  const DeafServer deaf;
  server_ = deaf.address;
  request_.body.assign(15 << 20, 'x');
  EXPECT_EQ(call(10 * kShort), AttemptOutcome::timed_out);
}

// The sanitizers need file descriptors of their own.
#if defined(__GLIBC__) && !defined(SIDESTEP_SANITIZED)
// [TP-10]
TEST_F(Tcp, AConnectionTakesFourFileDescriptors) {
  const auto count = [] {
    return std::ranges::distance(std::filesystem::directory_iterator("/proc/self/fd"));
  };
  const auto before = count();
  call();
  EXPECT_EQ(count() - before, 4 + 1) << "with the server's end";
}

// [TP-10]
TEST_F(Tcp, ALackOfFileDescriptorsIsALocalError) {
  const int first_free = dup(STDERR_FILENO);
  close(first_free);
  rlimit usual{};
  getrlimit(RLIMIT_NOFILE, &usual);
  // None is free for the event loop, for the socket, and for the lookup.
  for (const auto& [free, host] : {std::pair{0, "127.0.0.1"}, {3, "127.0.0.1"}, {3, "localhost"}}) {
    server_.host = host;
    const rlimit low{static_cast<rlim_t>(first_free + free), usual.rlim_max};
    setrlimit(RLIMIT_NOFILE, &low);
    const AttemptOutcome outcome = call();
    setrlimit(RLIMIT_NOFILE, &usual);
    EXPECT_EQ(outcome, AttemptOutcome::bad_argument) << free << " " << host;
    EXPECT_EQ(reason_, "Too many open files");
  }
}

// [TP-10]
TEST_F(Tcp, ALackOfThreadsIsALocalError) {
  const test::WithoutThreads without_threads;
  server_.host = "localhost";
  EXPECT_EQ(call(), AttemptOutcome::bad_argument);
  EXPECT_TRUE(reason_.starts_with("no thread for the lookup: ")) << reason_;
}
#endif

#ifdef __GLIBC__
// [TP-11]
TEST_F(Tcp, AConnectTriesTheNextAddressOfAHost) {
  server_.host = "two-addresses.test";
  EXPECT_EQ(call(), AttemptOutcome::response);
}

// [TP-19]
TEST_F(Tcp, EachSocketIsCloseOnExecBeforeItsConnect) {
  server_.host = "two-addresses.test";
  connects_with_close_on_exec = 0;
  EXPECT_EQ(call(), AttemptOutcome::response);
  EXPECT_EQ(connects_with_close_on_exec, 2);
}
#endif

// [TP-15]
TEST_F(Tcp, AnErrorNamesAnUnknownHostOnce) {
  cluster_.with([](Cluster& servers) {  // the resolver refuses this name without a query
    servers.name_server().set_route("T", test_cluster::make_route({{"a", {"a..b", 10911}}}, 1));
  });
  DefaultMQProducer<Modern> producer(
      {.namesrv_addr = cluster_.name_servers(), .send_msg_timeout = kAmple}, transport_);
  EXPECT_STREQ(test::error_of(producer, test::kMessage, MessageQueue{"a", 0}).what(),
               "a/0: a..b:10911: the host was not found");
}

// [TP-11] This comes after the tests of file descriptors, because an abandoned lookup outlives it,
// and opens files.
TEST_F(Tcp, AHostNameIsLookedUpWithinTheDeadline) {
  server_.host = "localhost";
  EXPECT_EQ(call(), AttemptOutcome::response);
  // The lookup's thread may be faster than its caller.
  AttemptOutcome outcome{};
  for (int i = 0; i < 1000 && outcome != AttemptOutcome::name_not_resolved; ++i)
    outcome = call(0s, Transport::Reuse::no);
  EXPECT_EQ(outcome, AttemptOutcome::name_not_resolved);
  server_.host = "a..b";  // the resolver refuses it without a query
  EXPECT_EQ(call(), AttemptOutcome::name_not_resolved);
}

}  // namespace
}  // namespace sidestep::producer
